import { lazyModule } from '../../../base/lazy-module.ts';

export const reviewQueries = lazyModule(() => import('./index.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const browserQueries = lazyModule(() => import('./index.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const releaseQueries = lazyModule(() => import('./index.ts'));

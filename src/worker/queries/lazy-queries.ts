import { lazyModule } from '../../base/lazy-module.ts';

export const deferredQueries = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../base/lazy-module.ts';

export const deferredSyncs = lazyModule(() => import('./deferred.ts'));

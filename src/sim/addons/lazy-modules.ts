import { lazyModule } from '../../base/lazy-module.ts';

export const deferredAddons = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../base/lazy-module.ts';

export const deferredScheduling = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredKubelet = lazyModule(() => import('./deferred.ts'));

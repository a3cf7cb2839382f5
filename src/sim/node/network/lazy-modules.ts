import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredNetwork = lazyModule(() => import('./deferred.ts'));

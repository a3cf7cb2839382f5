import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredRuntime = lazyModule(() => import('./deferred.ts'));

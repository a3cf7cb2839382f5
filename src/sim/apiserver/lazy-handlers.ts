import { lazyModule } from '../../base/lazy-module.ts';

export const deferredHandlers = lazyModule(() => import('./deferred.ts'));

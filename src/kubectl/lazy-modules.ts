import { lazyModule } from '../base/lazy-module.ts';

export const deferredOutput = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredRules = lazyModule(() => import('./deferred.ts'));

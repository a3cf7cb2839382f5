import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredOutcomes = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredApply = lazyModule(() => import('./deferred.ts'));

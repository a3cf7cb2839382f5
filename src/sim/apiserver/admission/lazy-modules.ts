import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredAdmission = lazyModule(() => import('./deferred.ts'));

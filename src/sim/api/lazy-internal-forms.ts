import { lazyModule } from '../../base/lazy-module.ts';

export const internalForms = lazyModule(() => import('./deferred.ts'));

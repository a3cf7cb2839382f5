import { lazyModule } from '../../../base/lazy-module.ts';

export const signals = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../base/lazy-module.ts';

export const httpApi = lazyModule(() => import('./deferred.ts'));

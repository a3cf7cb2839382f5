import { lazyModule } from '../../../base/lazy-module.ts';

export const customResources = lazyModule(() => import('./deferred.ts'));

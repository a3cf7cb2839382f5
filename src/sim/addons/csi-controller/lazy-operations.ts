import { lazyModule } from '../../../base/lazy-module.ts';

export const volumeOperations = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../base/lazy-module.ts';

export const kernelEntries = lazyModule(() => import('./deferred.ts'));

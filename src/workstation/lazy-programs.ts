import { lazyModule } from '../base/lazy-module.ts';

export const otherPrograms = lazyModule(() => import('./deferred.ts'));

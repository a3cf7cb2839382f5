import { lazyModule } from '../../base/lazy-module.ts';

export const otherCommands = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '../../base/lazy-module.ts';

export const raftMember = lazyModule(() => import('./deferred.ts'));

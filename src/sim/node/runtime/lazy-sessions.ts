import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredSessions = lazyModule(() => import('./deferred-sessions.ts'));

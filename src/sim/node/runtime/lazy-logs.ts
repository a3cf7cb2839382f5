import { lazyModule } from '../../../base/lazy-module.ts';

export const deferredLogs = lazyModule(() => import('./deferred-logs.ts'));

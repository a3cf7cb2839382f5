import { lazyModule } from '../../../base/lazy-module.ts';

export const kubeletReports = lazyModule(() => import('./deferred-reports.ts'));

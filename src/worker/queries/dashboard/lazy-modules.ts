import { lazyModule } from '../../../base/lazy-module.ts';

export const dashboardQueries = await lazyModule(/"type":"dashboard[A-Z]/, () => import('./index.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const loggingQueries = await lazyModule(/"logPipeline"|"logSearch"/, () => import('./answers.ts'));

import { lazyModule } from '../../../base/lazy-module.ts';

export const trialQueries = lazyModule(() => import('./index.ts'));

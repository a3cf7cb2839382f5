import { lazyModule } from '../../../../base/lazy-module.ts';

export const configuredNginx = lazyModule(() => import('./deferred.ts'));

import { lazyModule } from '#lib/base/lazy-module.ts';

export const clusterMotion = lazyModule(() => import('./cluster.ts'));

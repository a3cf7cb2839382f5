import { lazyModule } from '#lib/base/lazy-module.ts';

export const customResources = lazyModule(() => import('./index.ts'));

import { lazyModule } from '#lib/base/lazy-module.ts';

export const furtherRules = lazyModule(() => import('./further-rules.ts'));

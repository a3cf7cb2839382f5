import { lazyModule } from '../../base/lazy-module.ts';

export const olderShells = lazyModule(() => import('./interpreters.ts'));

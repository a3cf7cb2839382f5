import { lazyModule } from '../../base/lazy-module.ts';

export const stories = lazyModule(() => import('./storyteller.ts'));

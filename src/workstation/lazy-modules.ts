import { lazyModule } from '../base/lazy-module.ts';

export const commands = lazyModule(() => import('./run.ts'));

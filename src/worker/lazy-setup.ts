// The facts and captions of a cluster that started as bare machines. Other clusters do not load them.
import { lazyModule } from '../base/lazy-module.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import { SETUP } from '../sim/wire/setup.ts';

const setup = await lazyModule(/machine\.bare/, () => import('./setup/index.ts'));

export const setupOf = (kernel: Kernel): ReturnType<typeof setup.get> | undefined => (kernel.isRunning(SETUP) ? setup.get() : undefined);

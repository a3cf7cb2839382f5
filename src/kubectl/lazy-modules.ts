import { ON_FIRST_USE, lazyModule } from '../base/lazy-module.ts';

export const commands = await lazyModule(ON_FIRST_USE, () => import('./run.ts'));

import { ON_FIRST_USE, lazyModule } from '../base/lazy-module.ts';

export const queries = await lazyModule(ON_FIRST_USE, () => import('./queries/entry.ts'));

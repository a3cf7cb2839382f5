import { ON_FIRST_USE, lazyModule } from '../base/lazy-module.ts';

export const re2 = await lazyModule(ON_FIRST_USE, () => import('re2js'));

import { lazyModule } from '../../base/lazy-module.ts';

export const browserModule = lazyModule(() => import('./browser.ts'));

import { lazyModule } from '../../base/lazy-module.ts';

export const federationModule = await lazyModule(/federation\.members/, () => import('./index.ts'));

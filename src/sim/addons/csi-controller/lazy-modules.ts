import { lazyModule } from '../../../base/lazy-module.ts';

export const addonDrivers = await lazyModule(/\.csi\.wheelhouse\.dev/, () => import('./addon-drivers.ts'));

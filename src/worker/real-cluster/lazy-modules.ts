import { lazyModule } from '../../base/lazy-module.ts';

export const snapshotReader = await lazyModule(/"type":"snapshot"/, () => import('./snapshot.ts'));
export const snapshotLoader = await lazyModule(/"snapshot":\{/, () => import('./load-snapshot.ts'));
export const kindExport = await lazyModule(/"kindExport"/, () => import('./kind-export.ts'));

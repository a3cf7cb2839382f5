import { lazyModule } from '#lib/base/lazy-module.ts';

export const cel = lazyModule(() => import('./cel/index.ts'));
export const zoneDatabase = lazyModule(() => import('./zone-database.ts'));

import { lazyModule } from '#lib/base/lazy-module.ts';

export const seatQueries = lazyModule(() => import('./index.ts'));

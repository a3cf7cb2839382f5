import { lazyModule } from '#lib/base/lazy-module.ts';

export const attemptQueries = lazyModule(() => import('./attempts.ts'));
export const editQueries = lazyModule(() => import('./edited-attempt.ts'));

import { lazyModule } from '#lib/base/lazy-module.ts';

export const queries = lazyModule(() => import('./queries.ts'));
export const federationModule = lazyModule(() => import('./federation.ts'));
export const reruns = lazyModule(() => import('./rerun.ts'));
export const snapshotLoader = lazyModule(() => import('./load-snapshot.ts'));
export const openApiDocuments = lazyModule(() => import('#sim/apiserver/openapi/index.ts'));

import { type LazyModule, lazyModule } from '#lib/base/lazy-module.ts';

export const accessRules = lazyModule(() => import('./access/access-rules.ts'));
export const autoscalerRules = lazyModule(() => import('./workloads/autoscaler-findings.ts'));
export const networkRules = lazyModule(() => import('./network/network-rules.ts'));
export const placementRules = lazyModule(() => import('./scheduling/placement-rules.ts'));
export const storageRules = lazyModule(() => import('./storage/storage-findings.ts'));

export const LAZY_RULES: readonly LazyModule[] = [accessRules, autoscalerRules, networkRules, placementRules, storageRules];

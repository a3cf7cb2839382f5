// The syncs that a new cluster and its first Deployment do not need. Their controllers run from the start.
export { onWritten, syncPair } from './attachdetach/sync.ts';
export { scheduleOf, timeToNextScheduleUs } from './cronjob/scheduled-times.ts';
export { explainCronJob, syncCronJob } from './cronjob/sync.ts';
export { expectedCounts, goSelector, groupOf, uncachedOwners } from './disruption/health.ts';
export { computeStatus, failedStatus } from './disruption/status.ts';
export { proceed as proceedWithGarbage, reconcile as reconcileGarbage } from './garbagecollector/sync.ts';
export { explainJob, syncJob } from './job/sync.ts';
export { proceed as proceedWithNamespace, reconcile as reconcileNamespace } from './namespace/sync.ts';
export { continueRecycling, recycledVolumeName } from './persistentvolume/recycle.ts';
export { syncClaim } from './persistentvolume/sync-claim.ts';
export { reconcileVolume } from './persistentvolume/sync-volume.ts';
export { EMPTY_HISTORY, seedHistory } from './podautoscaler/behavior.ts';
export { explainAutoscaler, syncAutoscaler } from './podautoscaler/sync.ts';
export { isDone, syncClaim as syncResourceClaim } from './resourceclaim/claims.ts';
export { hasClaimTasks, preparePodClaims } from './resourceclaim/pods.ts';
export { explainStatefulSet, syncStatefulSet } from './statefulset/sync.ts';

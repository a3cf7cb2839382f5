// The operations on volumes, which a cluster without claims does not need.
export { attach, canRemoveFinalizer, detach, needsWork, releaseVolume } from './attacher.ts';
export { driverOf, hasTask, runTask } from './provisioner.ts';
export { requestsMoreStorage, resize, shouldResize } from './resizer.ts';

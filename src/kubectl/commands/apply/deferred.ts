// The parts of apply that creating an object does not need.
export { prune, prunedKinds } from './prune.ts';
export { patchLive } from './recovery.ts';
export { applyOnServer } from './server-requests.ts';

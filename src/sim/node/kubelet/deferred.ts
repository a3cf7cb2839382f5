// The parts of the kubelet that starting an ordinary pod does not need.
export { onAccessReviewed, onConnection, onTokenReviewed } from './auth.ts';
export { onDiskLow, onImageFsInfo } from './disk-eviction.ts';
export { listManifests, onManifestsFound, onMirrorChange, onMirrorWritten, runHousekeeping, syncStaticPods } from './static-pods.ts';

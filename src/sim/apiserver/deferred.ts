// The requests that a new cluster and its first Deployment do not send.
export { componentStatuses, isComponentStatus } from './component-statuses.ts';
export { apiGroup } from './discovery.ts';
export { documentAt, isGetOnly } from './documents.ts';
export { onHealthTimeout, onHealthy, startEtcdCheck } from './health.ts';
export { metricsAt } from './metrics.ts';
export { isReview, serveReview } from './reviews.ts';
export { evict, onEvictionStep } from './storage/eviction.ts';
export { closeStreams, onKubeletStream, onKubeletTimeout, onStreamSent, podStream } from './storage/pod-streams.ts';
export { onProxied, proxy } from './storage/proxy.ts';

// The kubelet's metrics and configuration, as its HTTP endpoints report them.
export { kubeletConfiguration } from './configz.ts';
export { cadvisorMetrics, kubeletMetrics, resourceMetrics } from './metrics.ts';

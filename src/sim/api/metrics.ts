// The objects of the metrics.k8s.io API.
import type { ObjectMeta } from './generated/types.ts';

export interface Usage {
  readonly cpu: string;
  readonly memory: string;
}
export interface MetricsSample {
  readonly metadata: ObjectMeta;
  readonly timestamp: string;
  readonly window: string;
}
export interface NodeMetrics extends MetricsSample {
  readonly usage: Usage;
}
export interface PodMetrics extends MetricsSample {
  readonly containers: readonly { readonly name: string; readonly usage: Usage }[];
}

/** On an APIService, names the simulated component that runs while the APIService exists. */
export const BACKEND_ANNOTATION = 'wheelhouse.dev/backend';

export const METRICS_GROUP = 'metrics.k8s.io';
export const API_VERSION = `${METRICS_GROUP}/v1beta1`;

// The objects of the metrics.k8s.io API.
import type { ObjectMeta } from './generated/types.ts';

export interface Usage {
  readonly cpu: string;
  readonly memory: string;
}
export interface Measured {
  readonly metadata: ObjectMeta;
  readonly timestamp: string;
  readonly window: string;
}
export interface NodeMetrics extends Measured {
  readonly usage: Usage;
}
export interface PodMetrics extends Measured {
  readonly containers: readonly { readonly name: string; readonly usage: Usage }[];
}

export const METRICS_GROUP = 'metrics.k8s.io';
export const API_VERSION = `${METRICS_GROUP}/v1beta1`;

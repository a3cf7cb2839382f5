// Calls from the cloud controller manager to the cloud's load balancer API.
import type { ApiResponse } from './api.ts';

interface Call<T extends string> {
  readonly type: T;
  /** The load balancer's name. */
  readonly name: string;
}
/** Responds with 404 if the load balancer does not exist. */
export type GetLoadBalancer = Call<'get-load-balancer'>;
/** Creates or updates the load balancer. The response body is a `LoadBalancerStatusResult`. */
export interface EnsureLoadBalancer extends Call<'ensure-load-balancer'> {
  /** `namespace/name` */
  readonly service: string;
  readonly ports: readonly number[];
  readonly nodes: readonly string[];
  /** Only nodes with a pod of the Service receive connections, as determined by the health check. */
  readonly onlyLocal: boolean;
}
export interface UpdateLoadBalancer extends Call<'update-load-balancer'> {
  readonly nodes: readonly string[];
}
export type DeleteLoadBalancer = Call<'delete-load-balancer'>;
export type LoadBalancerCall = GetLoadBalancer | EnsureLoadBalancer | UpdateLoadBalancer | DeleteLoadBalancer;

export interface LoadBalancerStatusResult {
  readonly address: string;
}

/**
 * A health check for a Service with traffic policy Local. Real load balancers poll every node's healthCheckNodePort. Here one node responds
 * for all of them, and only when a client connects, so the other nodes need no view of the cluster.
 */
export interface HealthCheck {
  readonly type: 'health-check';
  readonly requestId: number;
  readonly service: string;
}
export interface HealthCheckResponse {
  readonly type: 'health-check-response';
  readonly requestId: number;
  readonly healthy: readonly string[];
}

export interface CloudRequest {
  readonly type: 'cloud-request';
  /** Identifies the controller's write, and is repeated in the response. */
  readonly tag: { readonly kind: 'write'; readonly controller: string; readonly key: string; readonly index: number };
  readonly call: LoadBalancerCall;
}
export interface CloudResponse extends Pick<ApiResponse, 'code' | 'body'> {
  readonly type: 'cloud-response';
  readonly tag: CloudRequest['tag'];
}

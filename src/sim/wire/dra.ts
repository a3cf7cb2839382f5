// DRA calls from the kubelet to device drivers. A driver that has published ResourceSlices is assumed to run on each of
// their nodes, and the runtime actor answers for it.
import type { DeviceRequestAllocationResult } from '../api/generated/types.ts';
import type { Request, Response } from './rpc.ts';

/** The example driver from the Kubernetes documentation, which users can install. */
export const EXAMPLE_DRIVER = 'gpu.example.com';

export interface DeviceClaimReference {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /** The allocated devices. Real drivers read them from the claim. */
  readonly devices: readonly DeviceRequestAllocationResult[];
}
interface ClaimsRequest<T extends string> extends Request<T> {
  readonly driver: string;
  readonly claims: readonly DeviceClaimReference[];
}
export type NodePrepareResourcesRequest = ClaimsRequest<'dra-node-prepare-resources'>;
export type NodePrepareResourcesResponse = Response<'dra-node-prepare-resources-response'>;
export type NodeUnprepareResourcesRequest = ClaimsRequest<'dra-node-unprepare-resources'>;
export type NodeUnprepareResourcesResponse = Response<'dra-node-unprepare-resources-response'>;

/** A driver has connected to the kubelet, or its last process on the node has exited. */
export interface DriverConnection {
  readonly type: 'dra-driver-connection';
  readonly driver: string;
  readonly isConnected: boolean;
}

export type DraRequest = NodePrepareResourcesRequest | NodeUnprepareResourcesRequest;
export type DraResponse = NodePrepareResourcesResponse | NodeUnprepareResourcesResponse;

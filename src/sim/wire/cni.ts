// CNI calls from the container runtime to the network plugin.
import type { Request, Response } from './rpc.ts';

export interface CniConfigRequest extends Request<'cni-config'> {
  readonly podCidr: string;
}
export type CniConfigResponse = Response<'cni-config-response'>;
export interface CniAddRequest extends Request<'cni-add'> {
  /** The sandbox's id. */
  readonly containerId: string;
  readonly netns: string;
  readonly ifName: string;
  readonly podNamespace: string;
  readonly podName: string;
}
export interface CniRoute {
  readonly dst: string;
  readonly gw: string;
}
/** The result of ADD: the interfaces, address and routes created for the pod, in its network namespace and on the node. */
export interface CniResult {
  /** With prefix length: `10.244.1.5/24`. */
  readonly address: string;
  readonly gateway: string;
  readonly bridge: string;
  readonly hostVeth: string;
  readonly containerVeth: string;
  readonly mac: string;
  readonly routes: readonly CniRoute[];
}
export interface CniAddResponse extends Response<'cni-add-response'> {
  readonly result: CniResult | undefined;
}
export interface CniDelRequest extends Request<'cni-del'> {
  readonly containerId: string;
  readonly netns: string;
  readonly ifName: string;
}
export type CniDelResponse = Response<'cni-del-response'>;

export type CniRequest = CniConfigRequest | CniAddRequest | CniDelRequest;
export type CniResponse = CniConfigResponse | CniAddResponse | CniDelResponse;

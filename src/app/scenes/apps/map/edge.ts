// An edge of the map: a route, a reference or a call.
import type { CallFault } from '#protocol/calls.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppLink, Call } from '#protocol/index.ts';

export type EdgeMark =
  | { readonly code: Exclude<CallFault, 'noAnswer'> }
  /** `isDoubt`: the pods declare another port, but nobody knows where their program listens. */
  | { readonly code: 'targetPort'; readonly port: string | number; readonly isDoubt: boolean };

/** A line of a card, at which edges start. */
export interface Outlet {
  readonly id: string;
  /** The call, and any others that differ from it only in their setting. Empty for an entrance. */
  readonly calls: readonly Call[];
  /** Names an entrance, such as `NodePort 30080`. */
  readonly entrance?: string;
  /** A load balancer's address, if there are several. */
  readonly address?: string | undefined;
  readonly finding?: Finding | undefined;
  /** The finding is about the workload or Service that is called, whose card explains it. */
  readonly isTargetAtFault?: boolean;
}

export interface MapEdge {
  readonly id: string;
  /** The ids of two cards. */
  readonly from: string;
  readonly to: string;
  /** Without an outlet, the edge starts at the card's side. */
  readonly outlet?: Outlet;
  /** The key of the Service, in a workload's card, at which the edge ends. */
  readonly service?: string | undefined;
  readonly type: AppLink['type'];
  readonly state: AppLink['state'];
  /** Only a setting names the call. No pod has been seen to make it. */
  readonly isStated?: boolean;
  /** The address may be meant for another workload that loads the same settings. */
  readonly isPossible?: boolean;
  /** Of several ways in, the one that the visitor's window opens. */
  readonly isMainWayIn?: boolean;
  readonly mark?: EdgeMark;
}

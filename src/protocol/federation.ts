// A federation as the page sees it: the path of each template from the host to the members, and the members themselves.
import type { PodSummary } from './picture.ts';
import type { VisitorsTraffic } from './traffic.ts';

/** An object on the host. `key` is the page's key, which the inspector accepts. */
interface HostObject {
  readonly key: string;
  readonly name: string;
}

export interface PolicyCard extends HostObject {
  readonly mode: 'Duplicated' | 'Divided';
  /** The members that the policy allows, with their weights if it divides. */
  readonly targets: readonly { readonly member: string; readonly weight: number }[];
}

export interface WorkCard extends HostObject {
  readonly replicas: number | undefined;
  readonly state: 'pending' | 'applied' | 'failed' | 'evicting' | 'deleting';
  readonly error: string;
}

export interface PropagationPath {
  readonly template: HostObject & { readonly kind: string; readonly namespace: string; readonly replicas: number | undefined };
  readonly policy: PolicyCard | undefined;
  readonly binding:
    | (HostObject & {
        readonly state: 'pending' | 'scheduled' | 'noFit';
        readonly targets: readonly { readonly name: string; readonly replicas?: number }[];
      })
    | undefined;
  /** By member. */
  readonly works: Readonly<Record<string, WorkCard | undefined>>;
}

export interface MemberCard {
  readonly name: string;
  readonly zone: string;
  /** The Ready condition of the Cluster object, which lags behind a cut. */
  readonly isReady: boolean;
  readonly isCut: boolean;
  /** The member has a NoExecute taint. */
  readonly isEvicting: boolean;
  readonly pods: readonly PodSummary[];
  /** The number of pods that do not fit in the list. */
  readonly morePods: number;
  /** Undefined while the load balancer has sent the member nothing. */
  readonly traffic: { readonly answered: number; readonly isDown: boolean } | undefined;
}

export interface FederationAnswer {
  readonly type: 'federation';
  /** Workloads come first. */
  readonly paths: readonly PropagationPath[];
  readonly policies: readonly PolicyCard[];
  readonly members: readonly MemberCard[];
  /** The names of the ClusterTaintPolicies that add a NoExecute taint. Failover is off without one. */
  readonly failoverPolicies: readonly string[];
  /** The target of the visitors, or else the first Service that could get some. */
  readonly entrance: { readonly kind: 'Service' | 'Ingress'; readonly namespace: string; readonly name: string } | undefined;
  readonly visitors: VisitorsTraffic | undefined;
}

export type FederationCaptionCode =
  | 'clusterCut'
  | 'clusterRestore'
  | `federation${
      | 'Boot'
      | 'Template'
      | 'Policy'
      | 'FailoverOn'
      | 'FailoverOff'
      | 'Change'
      | 'Delete'
      | 'Bind'
      | 'Divide'
      | 'Duplicate'
      | 'Place'
      | 'Work'
      | 'Apply'
      | 'Remove'
      | 'PodsReady'
      | 'Reroute'
      | 'RerouteBack'
      | 'WaitDown'
      | 'WaitUp'
      | 'NotReady'
      | 'Ready'
      | 'Taint'
      | 'Evict'
      | 'WorkRemoved'
      | 'Idle'
      | 'NoPolicy'
      | 'NoFit'
      | 'ApplyFailed'
      | 'Stranded'
      | 'Unready'
      | 'Gone'
      | 'Placed'
      | 'Done'
      | 'DoneServing'}`;

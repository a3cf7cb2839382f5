// The user's objects and their connections, for the Apps view.
import type { DataPlace } from './databases.ts';
import type { ProbePart } from './pod-parts.ts';
import type { AutoscalerFacts } from './traffic.ts';

/** An object's role in an application, which determines where its card is placed. */
export type AppRole =
  | 'entry'
  | 'service'
  | 'pod'
  | 'owner'
  | 'policy'
  | 'config'
  | 'claim'
  | 'volume'
  | 'account'
  | 'binding'
  | 'role'
  | 'quota'
  | 'other';

type PhraseCode =
  | 'text'
  | 'ready'
  | 'updating'
  | 'paused'
  | 'partitioned'
  | 'nodesReady'
  | 'completions'
  | 'jobFailed'
  | 'suspended'
  | 'endpoints'
  | 'ports'
  | 'keys'
  | 'autoscaleRange'
  | 'metric'
  | 'disruptions'
  | 'missing'
  | 'missingKey'
  | 'noMatch'
  | 'nearest'
  | 'closedPort'
  | 'wrongPort'
  | 'alsoSelects'
  | 'mayNot'
  | 'waitsForHost'
  | 'waitsForInit'
  | 'noVolume'
  | 'loopbackPort'
  | 'untaken'
  | 'noController'
  | 'throughController'
  | 'unknownPortName'
  | 'unknownServicePort';

/** A short text as a code with parameters. `text` holds words that need no translation. */
export interface Phrase {
  readonly code: PhraseCode;
  readonly params: Readonly<Record<string, string | number>>;
}

export interface Gauge {
  readonly name: string;
  readonly used: string;
  readonly limit: string;
  readonly fraction: number;
}

/** The details of an object that runs pods. Each kind sets the fields that apply to it. */
export interface Controller {
  /** The number of pods to reserve space for: the desired replicas plus the surge of a rollout. */
  readonly plannedPods: number;
  /** Set if `kubectl scale` applies. */
  readonly replicas?: number;
  /** Set if `kubectl set image` applies. */
  readonly containers?: readonly { readonly name: string; readonly image: string }[];
  /** Set if `kubectl rollout` applies. */
  readonly rollout?: { readonly canUndo: boolean; readonly paused: boolean; readonly updating: boolean };
  /** Set for a ReplicaSet that a Deployment owns. */
  readonly revision?: { readonly number: number; readonly version: string };
  readonly ordinals?: { readonly start: number; readonly partition: number | undefined; readonly claimTemplates: readonly string[] };
  /** Every node, and whether the DaemonSet wants a pod there. */
  readonly nodes?: readonly { readonly name: string; readonly eligible: boolean }[];
  /** Times are virtual. `isManual`: the user started it from a CronJob. */
  readonly job?: {
    readonly completions: number;
    readonly succeeded: number;
    readonly active: number;
    readonly createdUs: number;
    readonly isManual: boolean;
  };
  readonly cron?: {
    readonly schedule: string;
    readonly comingUs: readonly number[];
    readonly suspended: boolean;
    readonly concurrencyPolicy: string;
  };
}

/** The containers and probes of a pod that has several containers or any probe. */
export interface PodContents {
  /** Empty if there is only one. Sidecars count, as in kubectl's READY column. */
  readonly containers: readonly { readonly name: string; readonly isReady: boolean }[];
  /** One for each type. Of several containers' probes, it is the one that does worst. */
  readonly probes: readonly Omit<ProbePart, 'answer'>[];
}

export interface AppObject {
  /** `deployments.apps/default/web` */
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly role: AppRole;
  /** From `workloadOf`. */
  readonly workload: string;
  /** The etcd revision that created it. */
  readonly order: number;
  readonly facts: readonly Phrase[];
  /** Further facts, for a scene that has room for them. */
  readonly details?: readonly Phrase[];
  readonly problem?: Phrase;
  /** The object is referenced but does not exist. */
  readonly missing?: boolean;
  /** It belongs to an earlier revision of its workload. */
  readonly outdated?: boolean;
  readonly terminating?: boolean;
  /** The first finalizer that holds up its deletion. */
  readonly finalizer?: string | undefined;
  /** The object is in a real cluster, so its card has no controls. */
  readonly isReadOnly?: boolean;
  /** The node that a pod runs on or is meant for. */
  readonly node?: string;
  readonly contents?: PodContents | undefined;
  /** The selector of a Service, or of a ReplicaSet or ReplicationController that the user wrote, one requirement each. */
  readonly selector?: readonly string[];
  /** Set for a Service: its ports, such as `80, 443`, and how it is reached from outside, such as `NodePort 30080`. */
  readonly address?: { readonly ports: string; readonly entrance?: string };
  /** The host and port that a visitor would type, for a Service or an Ingress that has an address outside the cluster. */
  readonly outsideAddress?: string | undefined;
  /** The pod port of a Service's first port. */
  readonly targetPort?: string | number | undefined;
  readonly controller?: Controller;
  /** Set for a database that is not only a cache. */
  readonly dataPlace?: DataPlace;
  /** Set for a database, a cache or a message broker. `place` is set if none of its volumes outlives a pod. */
  readonly store?: { readonly place: DataPlace | undefined };
  readonly gauges?: readonly Gauge[];
  readonly autoscaler?: AutoscalerFacts;
  /** True for a Service or an Ingress that has no visitors yet. */
  readonly acceptsVisitors?: boolean;
  /** Set on a Visitors card, which is not an API object. It has the namespace and name of its target. */
  readonly visitors?: { readonly target: string; readonly kind: 'Service' | 'Ingress'; readonly rate: number };
}

export interface AppLink {
  readonly from: string;
  readonly to: string;
  /**
   * `owns`: an owner reference. `routes`: traffic from an entry to a Service, or from a Service to a pod. `uses`: a reference from a pod or
   * pod template, or a further reference to a volume or role. `governs`: an autoscaler or budget applies to the target. `calls`: a pod
   * recently sent requests to the target.
   */
  readonly type: 'owns' | 'routes' | 'uses' | 'governs' | 'calls';
  /** `idle` means that the link is not in use yet, such as a link to a pod that is not ready. */
  readonly state: 'ok' | 'idle' | 'broken';
}

export interface AppsAnswer {
  readonly type: 'apps';
  /** The namespaces that the user created, which are drawn even when empty. */
  readonly namespaces: readonly { readonly name: string; readonly order: number }[];
  /** In order of creation. */
  readonly objects: readonly AppObject[];
  readonly links: readonly AppLink[];
}

/** The pod counts of a Deployment after one change. Terminating pods are excluded, as in the Deployment controller. */
export interface RolloutSample {
  /** One number for each entry of `RolloutAnswer.revisions`. */
  readonly ready: readonly number[];
  readonly starting: readonly number[];
  readonly maxPods: number;
  readonly minAvailable: number;
}

export interface RolloutAnswer {
  readonly type: 'rollout';
  /** Oldest first. */
  readonly revisions: readonly { readonly number: number; readonly version: string }[];
  readonly samples: readonly RolloutSample[];
}

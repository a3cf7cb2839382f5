// The state of a control plane that has three machines.

/** The kinds of component of which only one instance works at a time. */
export type ElectedKind = 'kube-controller-manager' | 'kube-scheduler';

export interface LeaseFacts {
  readonly kind: ElectedKind;
  /** The machine that the Lease names; '' if there is no Lease yet. */
  readonly holder: string;
  /** Whether the holder still acts as the leader. */
  readonly isHeld: boolean;
  /** The virtual time at which the Lease expires unless it is renewed. */
  readonly expiresUs: number;
  readonly durationUs: number;
}

export interface ServerFacts {
  readonly id: string;
  /** Whether the load balancer sends connections to this API server. */
  readonly isHealthy: boolean;
  /** The number of clients that the load balancer has connected to it. */
  readonly clients: number;
}

export interface ControlPlaneFacts {
  readonly servers: readonly ServerFacts[];
  readonly leases: readonly LeaseFacts[];
  /** The ids of the instances that act as leaders. */
  readonly leaders: readonly string[];
}

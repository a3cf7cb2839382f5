// The objects that a command has written or read, taken from its requests.

/**
 * A part of an object that has a picture or a layer of its own. `containers` means that a pod has several, and `unscheduled` that it fits
 * on no node.
 */
export type ObjectAspect = 'labels' | 'selector' | 'settings' | 'storage' | 'placement' | 'resources' | 'containers' | 'unscheduled';

export interface TouchedObject {
  /** Such as `pods/default/web-1` or `nodes//node-1`. */
  readonly key: string;
  readonly kind: string;
  /** The aspects that a pod, or the pods of a workload, make use of. */
  readonly uses: readonly ObjectAspect[];
}

export interface ListedObject extends TouchedObject {
  /** A pod's workload, as `namespace/name`. */
  readonly workload?: string;
}

export interface WrittenObject extends TouchedObject {
  readonly change: 'created' | 'changed' | 'deleted';
  /** The aspects that differ from the version before. Empty unless `change` is `changed`. */
  readonly changed: readonly ObjectAspect[];
}

export interface CommandEffect {
  readonly written: readonly WrittenObject[];
  /** The first is of the kind that the command asked for. A long list is cut. */
  readonly listed: readonly ListedObject[];
  /** It acted as another user, asked what a user may do, or was refused for lack of a permission. */
  readonly testsAccess: boolean;
  /** It sent a request over the network, as curl does. */
  readonly sendsRequest: boolean;
}

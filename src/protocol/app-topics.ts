// The Apps view's pictures of one topic: settings, labels and roles.

export type AppTopicQuery =
  /** The answer has the values of Secrets only if `reveal` is set. */
  | { readonly type: 'appSettings'; readonly showSystem: boolean; readonly reveal: boolean }
  | { readonly type: 'appLabels'; readonly showSystem: boolean }
  | { readonly type: 'appRoles'; readonly showSystem: boolean };

export type AppTopicAnswer = SettingsAnswer | LabelsAnswer | RolesAnswer;

/** An API object, or something that is drawn like one. */
export interface Named {
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** It is referred to but does not exist. */
  readonly missing?: boolean;
}

/** A ConfigMap or a Secret. Values are shortened to one line, and absent if they are masked. */
export interface SettingsSource extends Named {
  readonly entries: readonly { readonly name: string; readonly value?: string }[];
  readonly moreEntries: number;
}

/** A variable or a file that holds one key of a source. */
export interface SettingCopy {
  readonly name: string;
  readonly source: string;
  readonly entry: string;
  readonly value?: string;
  /** `updated`: the kubelet has rewritten the file. `unknown`: the container is not running, or is in a real cluster. */
  readonly state: 'current' | 'updated' | 'stale' | 'missing' | 'unknown';
}

/** The variables of one container, or the files of one of its mounts. */
export interface CopyGroup {
  readonly form: 'variables' | 'files' | 'subPath';
  /** Empty if the pod has only one container. */
  readonly container: string;
  readonly path: string;
  readonly copies: readonly SettingCopy[];
}

export interface SettingsAnswer {
  readonly type: 'appSettings';
  readonly sources: readonly SettingsSource[];
  /** One pod stands for the `count` pods of its workload whose copies are in the same state. `keys` names the first of them. */
  readonly pods: readonly {
    readonly key: string;
    readonly keys: readonly string[];
    readonly count: number;
    readonly groups: readonly CopyGroup[];
  }[];
  /** The number of sources and pods that are left out. */
  readonly more: number;
}

/** An object with a pod selector, or the user's latest `kubectl … -l`, whose kind is empty. */
export interface LabelSelectorFacts extends Named {
  readonly requirements: readonly { readonly key: string; readonly text: string }[];
  /** The keys of the listed pods that it selects. */
  readonly pods: readonly string[];
  readonly count: number;
}

export interface LabelsAnswer {
  readonly type: 'appLabels';
  /** Oldest first. */
  readonly selectors: readonly LabelSelectorFacts[];
  /** In a large cluster, one pod stands for the `count` pods with the same labels and owner. */
  readonly pods: readonly { readonly key: string; readonly count: number; readonly labels: readonly (readonly [string, string])[] }[];
  readonly more: number;
}

export interface AccessSubject extends Named {
  /** The keys of the first pods that run as this ServiceAccount. */
  readonly pods: readonly string[];
}

export interface AccessBinding extends Named {
  readonly subjects: readonly string[];
  readonly role: string;
  /** The latest request needs this binding, but it is missing or applies to another namespace. */
  readonly isRefusing?: boolean;
}

/** `some`: only for the objects that the rule names. `refused` and `used` mark the cell of the latest request. */
export type AccessCell = 'no' | 'yes' | 'some' | 'refused' | 'used';

export interface AccessRole extends Named {
  readonly verbs: readonly string[];
  readonly rows: readonly { readonly resource: string; readonly cells: readonly AccessCell[] }[];
  readonly moreRows: number;
}

export interface RolesAnswer {
  readonly type: 'appRoles';
  readonly subjects: readonly AccessSubject[];
  /** A refused request may add a missing binding and a missing role, which have no name. */
  readonly bindings: readonly AccessBinding[];
  readonly roles: readonly AccessRole[];
  /** The latest request of a subject. `allowedNow`: it was refused, but a binding has granted it since. */
  readonly request?: {
    readonly subject: string;
    readonly action: string;
    readonly result: 'allowed' | 'refused' | 'allowedNow';
    /** The key of the binding that grants it. */
    readonly binding?: string | undefined;
  };
  readonly more: number;
}

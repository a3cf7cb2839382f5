// The query for the calls between the user's workloads, and its result.
import type { FieldName, ObjectName } from './diagnosis.ts';

export interface CallsQuery {
  readonly type: 'calls';
}

export type CallFault = 'unresolved' | 'wrongPort' | 'blocked' | 'denied' | 'noAnswer';

/** A workload's call to a Service or a pod of the cluster. Calls to outside hosts and to the caller's own pod are not listed. */
export interface Call {
  /** Stays the same while the setting exists, also when its address is edited or pods come and go. */
  readonly id: string;
  /** A workload that no other controls, such as a Deployment, or a pod without a controller. */
  readonly caller: ObjectName;
  readonly container: string;
  /** The name of the setting, such as `DB_HOST`, `proxy_pass` or `command`. Undefined if the call was made but no setting names it. */
  readonly setting: string | undefined;
  /** The field that has the address. It is in the caller, or in a ConfigMap or Secret that the caller reads. */
  readonly field: FieldName | undefined;
  /** The host, and the port if the setting has one, such as `mysql:3306`. It is empty if it comes from a Secret. */
  readonly address: string;
  /** Where the address is written: in the cluster's objects, in a file of the project, or in the annotation for calls. */
  readonly source: 'manifest' | 'project' | 'annotation';
  /** The visitor's browser makes the call, with an address that the caller's page gives it. */
  readonly isFromBrowser: boolean;
  /** A pod has really made this call. Otherwise it is only inferred from the settings. */
  readonly isMade: boolean;
  /** The address is in a ConfigMap or Secret that several workloads load whole, so it may be meant for another of them. */
  readonly isPossible?: boolean;
  /** The Service that the call reaches, or was probably meant to reach. */
  readonly service: ObjectName | undefined;
  /** The workloads behind that Service. Empty if it selects none, or if nothing shows what the address was meant to be. */
  readonly targets: readonly ObjectName[];
  /** The call would fail. It may have no finding, for example while its target is still starting. */
  readonly isBroken: boolean;
  /** Why it would fail, if that is known. */
  readonly fault?: CallFault | undefined;
  /** A stand-in has made the call, and a failure of it fails no request. */
  readonly isOnlyLogged?: boolean;
  /** The id of the problem or note that explains why the call fails. */
  readonly finding: string | undefined;
}

/** The result of reading the source of a workload that runs a program of the user's own. */
export interface Reading {
  /** The metadata of its pod template, which has the annotations. */
  readonly metadata: FieldName;
  readonly image: string;
  /** The folder that the image is built from. Undefined if no source was read. */
  readonly folder: string | undefined;
  readonly fileCount: number;
  /** The settings whose addresses were not understood. */
  readonly unread: readonly string[];
  /** The folders to choose from. Empty unless the folder is a guess or was not found. */
  readonly candidates: readonly string[];
  /** The files have changed since its pods were created. */
  readonly isOutdated: boolean;
  /** The value of its annotation for calls. */
  readonly annotation: string;
}

export interface CallsAnswer {
  readonly type: 'calls';
  /** A caller may have several calls to one Service, one for each setting. */
  readonly calls: readonly Call[];
  readonly readings: readonly Reading[];
  /** The number of the user's workloads that are behind a Service. */
  readonly tierCount: number;
}

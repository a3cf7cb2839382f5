// The queries for the cluster's findings and an object's logs, and their results.
import type { SourceLine } from '#lib/calls/image-facts.ts';
import type { Unsimulated } from '#lib/kubernetes/unsimulated.ts';
import type { CommandLine } from '#workstation/kubectl/messages.ts';
import type { ReleaseOrigin } from './releases.ts';
import type { Cause } from './root-causes.ts';
import type { Symptom } from './symptoms.ts';

interface Moment {
  /** The cluster has not come to rest, so a pod that is still starting is a finding only after a long wait. */
  readonly isUnderWay?: boolean;
}

export interface LogChoice {
  readonly pod: string;
  readonly container: string;
  /** `failed` is the instance whose log a finding quotes: the previous one just after a restart, and otherwise the current one. */
  readonly instance: 'current' | 'previous' | 'failed';
}

export type DiagnosisQuery =
  /** An object's findings and images. */
  | ({ readonly type: 'diagnosis'; readonly key: string } & Moment)
  /** The findings of the whole cluster. */
  | ({ readonly type: 'findings' } & Moment)
  /**
   * Whether applying this file would remove a finding or, without a `text`, whether the finding's `guessedCommand` would. `command` applies
   * the edited file as a part of a kustomization, which may rename, move or patch its objects.
   */
  | { readonly type: 'checkFix'; readonly finding: string; readonly text?: string; readonly command?: Pick<CommandLine, 'args' | 'files'> }
  /** Requests the log of a pod, or of one of a workload's pods. Uses the default pod or container if the named one does not exist. */
  | ({ readonly type: 'logs'; readonly key: string } & LogChoice);

export interface ObjectName {
  /** The page's key, such as `deployments.apps/default/web`. */
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** The kind of a subject that is a component and no API object. Its name is the component's id, such as `kube-proxy/node-1`. */
export const COMPONENT_KIND = 'Component';

export interface FieldName extends ObjectName {
  readonly path: string;
  /** For a value of several lines, such as a file in a ConfigMap: the line within the value, counted from 0. */
  readonly line?: number;
  /** For an entry of a Secret's `data`: a fix moves it to `stringData`, and keeps its value. */
  readonly movesToStringData?: boolean;
  /** For a container's image: the line of the project's file that has the value. */
  readonly source?: SourceLine;
}

/** A `note` is legal, and may be intended. `notSimulated` is a limit of Wheelhouse, and not the user's mistake. */
export type Verdict = 'problem' | 'note' | 'notSimulated';

/** How a finding shows in an object that depends on its subject, such as a Deployment whose pods wait for a claim. */
export interface Effect {
  readonly object: ObjectName;
  readonly symptom: Symptom;
}

/** One fault, followed from its symptom to the fields that cause it. It has a symptom, a cause, or both. */
export interface Finding {
  /** Stays the same for as long as the fault lasts. */
  readonly id: string;
  readonly verdict: Verdict;
  /**
   * The problem is an image or a StorageClass that the author's own cluster may well have, so the file may be right. It still stops its
   * pods here, until `remedyCommand` has provided a stand-in.
   */
  readonly isLackOfCluster?: boolean;
  /** The object or component at fault. */
  readonly subject: ObjectName;
  /** The other objects that fail because of it. */
  readonly affected: readonly ObjectName[];
  /** The observed failure, with its evidence. */
  readonly symptom?: Symptom | undefined;
  /** The failures that follow from it, in the order of the dependencies. */
  readonly effects: readonly Effect[];
  /** The keys of the pods that show it. */
  readonly pods: readonly string[];
  readonly cause?: Cause | undefined;
  /** No rule knows the cause, and the symptom does not give it. */
  readonly isUnexplained: boolean;
  /** The field at fault, then the other end of the mismatch. */
  readonly fields: readonly FieldName[];
  /** For the objects of a Helm release, the values or lines of templates that the fields came from. */
  readonly origins?: readonly ReleaseOrigin[];
  /** A likely value for the first field. It is offered only after a `checkFix` query has confirmed it. */
  readonly fix?: string | number | undefined;
  /** A command that removes the fault, or is the first step to that. The page offers to run it. */
  readonly remedyCommand?: string;
  /** The arguments of a kubectl command that may remove the fault. It is offered only after a `checkFix` query has confirmed it. */
  readonly guessedCommand?: readonly string[];
  /** The workload, as `namespace/name`, whose tried remedies are the finding's advice. An `experiment` query plays them. */
  readonly triedWorkload?: string | undefined;
  /** The commands that reveal the cause on a real cluster. */
  readonly commands: readonly string[];
}

/** Returns the verdict that the page shows. A lack of this cluster blames nobody, so it looks like a note. */
export function shownVerdict({ verdict, isLackOfCluster }: Finding): Verdict {
  return verdict === 'problem' && isLackOfCluster ? 'note' : verdict;
}

/** Whether a finding is the note on an Ingress that may be right, although its requests fail in this cluster. */
export const lacksIngressController = ({ verdict, symptom }: Finding): boolean => verdict === 'note' && symptom?.code === 'ingressUntaken';

export interface ImageUse {
  readonly image: string;
  readonly standIn: boolean;
  /** The user has chosen to treat the image as missing. */
  readonly missing: boolean;
}

export interface DiagnosisAnswer {
  readonly type: 'diagnosis';
  /** The findings that touch the object, with problems first. */
  readonly findings: readonly Finding[];
  readonly images: readonly ImageUse[];
  readonly unsimulated: readonly Unsimulated[];
}

export interface LogsAnswer {
  readonly type: 'logs';
  readonly pods: readonly string[];
  readonly pod: string;
  readonly containers: readonly string[];
  readonly container: string;
  readonly hasPrevious: boolean;
  /** The lines are those of the previous instance. */
  readonly isPrevious: boolean;
  readonly lines: readonly string[];
  /** Older lines were left out. */
  readonly truncated: boolean;
  /** Why there is no log to read. */
  readonly unavailable?: 'noPod' | 'notStarted' | 'nodeOff' | 'removed';
}

export interface FindingsAnswer {
  readonly type: 'findings';
  /** Problems come before notes. */
  readonly findings: readonly Finding[];
}

/** An object that has to be deleted before a changed file is applied. */
export interface Deletion {
  readonly object: ObjectName;
  /** The arguments of kubectl. */
  readonly args: readonly string[];
  readonly loss: 'data' | 'noData' | 'pods' | 'address' | 'settings';
}

export interface CheckFixAnswer {
  readonly type: 'checkFix';
  readonly works: boolean;
  /** Set if the field is immutable or an old pod holds a volume. */
  readonly deletion?: Deletion;
  readonly isVolumeHeld?: boolean;
}

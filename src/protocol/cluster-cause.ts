// The cause that the Cluster picture draws: who acted, on what, and the codes of the words that say so.
import type { ProbeKind } from '#sim/wire/facts.ts';

/** The kinds of event, as explainers and demos name them. */
export const CAUSE_KINDS = [
  'create',
  'refuse',
  'schedule',
  'pull',
  'start',
  'run',
  'probe',
  'restart',
  'outOfMemory',
  'throttle',
  'signal',
  'evict',
  'delete',
  'scale',
  'measure',
  'autoscale',
  'operate',
  'job',
  'node',
] as const;
export type CauseKind = (typeof CAUSE_KINDS)[number];

/** The kinds of event in which the application's own things move: a value, a file, an address, a disk, a permission or a figure. */
type ApplicationKind =
  | 'copy'
  | 'write'
  | 'select'
  | 'adopt'
  | 'endpoint'
  | 'provision'
  | 'mount'
  | 'isolate'
  | 'grant'
  | 'reading'
  | 'sum'
  | 'grow'
  | 'answer'
  | 'heartbeat';

/** The event that a stop is about. `of` is the name of a pod, a workload or a node. The kind `none` asks for no arrow. */
export interface NamedCause {
  readonly kind: string;
  readonly of?: string | undefined;
}

/** Says which of the action's events is wanted. Without any of these, it is the one that best explains the state of the cluster. */
export interface CauseChoice {
  readonly named?: NamedCause | undefined;
  /** Set in the middle of an action, where the latest event is wanted. One of these kinds, or on these object keys, comes first. */
  readonly step?: { readonly kinds: readonly CauseKind[]; readonly focus: readonly string[] } | undefined;
}

export type CauseActor =
  | { readonly type: 'kubelet'; readonly probe?: ProbeKind | undefined }
  | {
      readonly type:
        | 'kernel'
        | 'runtime'
        | 'docker'
        | 'scheduler'
        | 'autoscaler'
        | 'budget'
        | 'podSecurity'
        | 'apiServer'
        | 'user'
        | 'others'
        | 'program'
        | 'metrics';
    }
  /** A controller is named by the kind that it looks after, a client or an operator by its program, and a quota by its object. */
  | { readonly type: 'controller' | 'client' | 'operator' | 'quota'; readonly name: string }
  /** An object that the words are about, such as `Service web`. */
  | { readonly type: 'object'; readonly name: string };

export type CauseTarget =
  | { readonly type: 'pod'; readonly uid: string; readonly key: string; readonly workload: string }
  | { readonly type: 'workload'; readonly workload: string }
  | { readonly type: 'node'; readonly name: string }
  /** A container that Docker runs. */
  | { readonly type: 'container'; readonly node: string; readonly name: string }
  /** A pod without a workload that was never stored. */
  | { readonly type: 'refusedPod'; readonly name: string }
  /** Anything else that a command or a fault names. */
  | { readonly type: 'other'; readonly name: string };

/** A place inside a pod. `ownFiles` are those of a container that lie in no volume. `path` is empty for a variable. */
export type PlaceInPod =
  | { readonly type: 'container' | 'ownFiles' | 'volume'; readonly name: string }
  | { readonly type: 'copy'; readonly name: string; readonly container: string; readonly path: string };

/** A place that the messages of a cause pass: the home of an actor, or what a part of a node acts on. */
export type CauseStop =
  | { readonly type: 'client' | 'apiServer' | 'controllers' | 'scheduler' }
  | { readonly type: 'kubelet' | 'kernel' | 'runtime'; readonly node: string }
  | { readonly type: 'pod'; readonly uid: string; readonly place?: PlaceInPod | undefined }
  | { readonly type: 'container'; readonly node: string; readonly name: string }
  /** A machine, a Service or an object below the machines, by its key. */
  | { readonly type: 'object'; readonly key: string }
  /** The image registry that a node asks, and the storage that makes a claim's disk. They are drawn only while they take part. */
  | { readonly type: 'registry'; readonly node: string }
  | { readonly type: 'storage' }
  /** The barrier at which the API server judges a request. */
  | { readonly type: 'gate' };

export type DeedCode =
  | 'create'
  | 'createNamed'
  | 'createDeployment'
  | 'createAgain'
  | 'createNew'
  | 'replace'
  | 'refusePod'
  | 'refuseEviction'
  | 'delayEviction'
  | 'place'
  | 'findNoNode'
  | 'mountVolumes'
  | 'createSandbox'
  | 'reportStatus'
  | 'pull'
  | 'failToPull'
  | 'start'
  | 'run'
  | 'failToStart'
  | 'probePasses'
  | 'probeFails'
  | 'probeAnswered'
  | 'probeUnanswered'
  | 'probeRefused'
  | 'restart'
  | 'backOff'
  | 'throttle'
  | 'killAtLimit'
  | 'killWithoutLimit'
  | 'preStop'
  | 'stopSignal'
  | 'killSignal'
  | 'evict'
  | 'reject'
  | 'delete'
  | 'deleteSpare'
  | 'deleteOld'
  | 'scale'
  | 'keepSize'
  | 'startJob'
  | 'skipJob'
  | 'completeJob'
  | 'failJob'
  | 'cordon'
  | 'uncordon'
  | 'markNotReady'
  | 'evictSeveral'
  | 'placeSeveral'
  | 'probeAsks'
  | 'exit'
  | 'finish'
  | 'createObject'
  | 'changeObject'
  | 'deleteObject'
  | 'sendObjects'
  | 'read'
  | 'exec'
  | 'runCommand'
  | FaultDeed
  | ApplicationDeed;

type ApplicationDeed =
  | 'setVariable'
  | 'copyValues'
  | 'rewriteFiles'
  | 'writeFile'
  | 'createFile'
  | 'findLabel'
  | 'adopt'
  | 'findNoPod'
  | 'gainEndpoint'
  | 'loseEndpoint'
  | 'getNewDisk'
  | 'getVolume'
  | 'mount'
  | 'failToMount'
  | 'allowNone'
  | 'allowSome'
  | 'grant'
  | 'revoke'
  | 'reading'
  | 'sum'
  | 'wholeSum'
  | 'nearSum'
  | 'takeMemory'
  | 'answer'
  | 'heartbeat';

export type FaultDeed =
  | 'nodeStop'
  | 'nodeStart'
  | 'nodeRemove'
  | 'nodeAdd'
  | 'kubeletStop'
  | 'kubeletStart'
  | 'componentStop'
  | 'componentStart'
  | 'containerKill'
  | 'link'
  | 'linkRestore'
  | 'imageRemove'
  | 'imageRestore'
  | 'visitors'
  | 'visitorsStop';

export type DetailCode =
  | 'wanted'
  | 'cpuQuota'
  | 'perNode'
  | 'perNodeUntainted'
  | 'perSelectedNode'
  | 'forOwner'
  | 'quotaUsed'
  | 'quotaNeeds'
  | 'budget'
  | 'budgetMet'
  | 'fitting'
  | 'onlyFitting'
  | 'retry'
  | 'askedByKubelet'
  | 'verbatim'
  | 'probeCount'
  | 'probeRestarts'
  | 'probeNotReady'
  | 'probeNotYet'
  | 'probeReady'
  | 'exited'
  | 'killed'
  | 'grace'
  | 'graceOver'
  | 'lowMemory'
  | 'lowDisk'
  | 'tolerated'
  | 'preempted'
  | 'ownerGone'
  | 'nodeGone'
  | 'noSuchNode'
  | 'namespaceGone'
  | 'measured'
  | 'measuredBefore'
  | 'measuredEarlier'
  | 'asInFile'
  | 'window'
  | 'stillRunning'
  | 'succeeded'
  | 'failed'
  | 'noHeartbeat'
  | 'refused'
  | 'copiedAtStart'
  | 'onlyFolder'
  | 'onDisk'
  | 'inVolume'
  | 'inContainer'
  | 'readyWithLabel'
  | 'podEnds'
  | 'podNotReady'
  | 'labelGone'
  | 'diskHeld'
  | 'roundedUp'
  | 'withinTolerance'
  | 'atMost'
  | 'atLeast'
  | 'silentNode';

/** A parameter whose name ends in `Us` is a length of time. */
export interface CauseWords<Code> {
  readonly code: Code;
  readonly params?: Readonly<Record<string, string | number>>;
}

/** A count against its limit, which is drawn as places, or an amount against its target, which is drawn as a level. */
export interface CauseAmount {
  readonly type: 'failures' | 'used' | 'level';
  readonly value: number;
  readonly limit: number;
}

export interface ClusterCause {
  /** A command, a fault, an exit and the application's events are played, but never stay in the resting picture. */
  readonly kind: CauseKind | ApplicationKind | 'command' | 'fault' | 'exit';
  readonly actor: CauseActor;
  readonly target: CauseTarget;
  readonly deed: CauseWords<DeedCode>;
  /** The reason for the deed, or what follows from it. */
  readonly detail?: CauseWords<DetailCode> | undefined;
  readonly amount?: CauseAmount | undefined;
  /** The calculation behind an autoscaler's decision. */
  readonly sum?: CauseWords<'sum' | 'wholeSum' | 'nearSum'> | undefined;
  /** The content of its token, such as a value, an address or a line of a file. */
  readonly carries?: string | undefined;
  readonly tone: 'now' | 'good' | 'warn' | 'bad';
  /** The messages that it stands for, the earliest first. */
  readonly messageIds: readonly number[];
  /** From the sender of its first message, as far as its messages have come. */
  readonly route: readonly CauseStop[];
}

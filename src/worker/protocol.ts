// The only language between the page and the worker that holds the world. Everything is plain data; one Update answers
// each command that moves the world, so at most one batch of changes crosses per frame.
import type { ApiObject } from '../sim/api/meta.ts';
import type { StreamChunk } from '../sim/apiserver/messages.ts';
import type { HttpRequest } from '../sim/apiserver/http/request.ts';
import type { HttpResponse } from '../sim/apiserver/http/present.ts';
import type { MachineSpec } from '../sim/cluster.ts';
import type { Sent } from '../sim/node/stream-messages.ts';
import type { NodeInspection } from '../sim/node/inspect.ts';
import type { CommandLine, FileText, RunOutput } from '../kubectl/messages.ts';
import type { ExplainAnswer } from './protocol-causes.ts';
import type {
  AttemptAnswer,
  AttemptsAnswer,
  ConfigurationAnswer,
  NodeObjectAnswer,
  WhatIfAnswer,
  WhatIfEdits,
} from './protocol-scheduling.ts';
import type { Divergence, SavedSession, SessionInput } from './protocol-session.ts';

export type { HttpRequest } from '../sim/apiserver/http/request.ts';
export type { Sent } from '../sim/node/stream-messages.ts';
export type { HttpResponse } from '../sim/apiserver/http/present.ts';
export type { CommandLine, FieldProblem, FileText, ObjectDiff, Progress, RunOutput } from '../kubectl/messages.ts';

export type * from './protocol-causes.ts';
export type * from './protocol-scheduling.ts';
export type * from './protocol-session.ts';

export const PROTOCOL_VERSION = 1;

// ---------------------------------------------------------------- session

/** What a world is made of before the first input. */
export interface WorldConfig {
  readonly seed: number;
  readonly nodes: readonly MachineSpec[];
  /** Real flags by their real names: {'controller-manager.node-monitor-grace-period': '6s'}. */
  readonly options: Readonly<Record<string, string>>;
  /** What runs besides a bare cluster; sessions that were saved before there was a choice have nothing. */
  readonly addons?: readonly ('metrics-server' | 'cloud-controller-manager')[];
}

/** What a person does to the world. The session keeps these, not what follows from them. */
export type UserInput =
  /** `looks`: it only reads, so that undo passes over it. */
  | ({ readonly type: 'kubectl'; readonly looks?: boolean } & CommandLine)
  /** Control-C for a command, by its index in Update.inputs. */
  | { readonly type: 'kubectlStop'; readonly inputIndex: number }
  /** Somebody types into a command that reads: a shell in a container. */
  | { readonly type: 'kubectlType'; readonly inputIndex: number; readonly sent: Sent }
  | { readonly type: 'nodeStop' | 'nodeStart' | 'nodeRemove' | 'kubeletStop' | 'kubeletStart'; readonly node: string }
  | { readonly type: 'nodeAdd'; readonly node: MachineSpec }
  | { readonly type: 'componentStop' | 'componentStart'; readonly component: string }
  | { readonly type: 'containerKill'; readonly namespace: string; readonly pod: string; readonly container: string }
  | {
      readonly type: 'link';
      readonly a: string;
      readonly b: string;
      readonly cut: boolean;
      readonly factor: number;
      readonly extraUs: number;
    }
  | { readonly type: 'linkRestore'; readonly a: string; readonly b: string }
  /** A KubeSchedulerConfiguration that takes effect with the next attempt; an invalid one is refused and changes nothing. */
  | { readonly type: 'schedulerConfigure'; readonly yaml: string }
  /** A client outside of the page asks something of the API server; or has gone, by the number of the message that brought its request. */
  | { readonly type: 'request'; readonly http: HttpRequest }
  | { readonly type: 'requestSend'; readonly messageId: number; readonly sent: Sent }
  | { readonly type: 'requestEnd'; readonly messageId: number };

/** What only reads, and what follows on a request: nothing that undo would be asked for. */
export function isQuiet(input: UserInput): boolean {
  switch (input.type) {
    case 'kubectl':
      return input.looks === true;
    case 'request':
      return input.http.method === 'GET' || input.http.method === 'HEAD';
    case 'kubectlStop':
    case 'kubectlType':
    case 'requestEnd':
    case 'requestSend':
      return true;
    default:
      return false;
  }
}

// ---------------------------------------------------------------- what the page sees

/** How a message is drawn. Refused messages and lost ones carry a flag beside it. */
export type MessageKind = 'write' | 'read' | 'watch' | 'node';

/**
 * Messages that were delivered, as columns, in delivery order. Only foreground ones unless background was asked for.
 * `from` and `to` index Update.actors; `label` indexes `labels`.
 */
export interface Marks {
  readonly count: number;
  readonly id: Float64Array;
  readonly cause: Float64Array;
  /** Deliveries before and including this one: where to seek to see the world just after it. */
  readonly position: Float64Array;
  readonly sentUs: Float64Array;
  readonly deliverUs: Float64Array;
  readonly from: Uint16Array;
  readonly to: Uint16Array;
  /** Index into MESSAGE_KINDS. */
  readonly kind: Uint8Array;
  /** Bits of FLAG. */
  readonly flags: Uint8Array;
  readonly label: Uint16Array;
  readonly labels: readonly string[];
}
export const MESSAGE_KINDS: readonly MessageKind[] = ['write', 'read', 'watch', 'node'];
export const FLAG = { response: 1, refused: 2, lost: 4, background: 8, input: 16, milestone: 32 } as const;

/** The phase a pod is drawn in (kubectl's STATUS column reduced to eight). */
export type PodPhase = 'Pending' | 'Creating' | 'Running' | 'NotReady' | 'Succeeded' | 'Failed' | 'Terminating' | 'Unknown';

export interface PodSummary {
  readonly key: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly node: string;
  readonly phase: PodPhase;
  /** What kubectl get pods says: Running, ContainerCreating, CrashLoopBackOff, Init:0/1, … */
  readonly status: string;
  readonly ready: number;
  readonly containers: number;
  readonly restarts: number;
  readonly owner: string;
  readonly ip: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** It runs, but not yet with the resources that it asks for. */
  readonly awaitsResize: boolean;
}

export interface NodeSummary {
  readonly name: string;
  /** Ready=True, False or Unknown. */
  readonly ready: 'True' | 'False' | 'Unknown';
  /** Powered; a stopped node may still be called Ready for a while, and that is worth seeing. */
  readonly up: boolean;
  /** Services that somebody has stopped there. */
  readonly stopped: readonly ('kubelet' | 'container-runtime')[];
  readonly unschedulable: boolean;
  readonly taints: readonly string[];
  readonly zone: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly maxPods: number;
  readonly images: number;
}

/** Any other object, one line of it. */
export interface ObjectSummary {
  /** `deployments.apps/default/web`, as `resource.group/namespace/name`. */
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly owner: string;
  /** `3/3`, `Bound`, … what its table shows first. */
  readonly brief: string;
}

/** One of several members of etcd. */
export interface MemberFacts {
  /** `etcd/etcd-0` */
  readonly id: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'stopped';
  readonly term: number;
  /** How many committed entries it has yet to carry out. */
  readonly behind: number;
  /** Whether the API server speaks to it. */
  readonly serves: boolean;
}

/** What is known about the components at a glance. */
export interface ComponentFacts {
  /** The parts of the control plane that can be stopped. */
  readonly parts: readonly { readonly id: string; readonly stopped: boolean }[];
  readonly etcd: {
    readonly revision: number;
    readonly keys: number;
    readonly recent: readonly { readonly key: string; readonly revision: number; readonly type: 'PUT' | 'DELETE' }[];
    /** Empty if there is only one. */
    readonly members: readonly MemberFacts[];
  };
  readonly scheduler: {
    readonly active: readonly string[];
    readonly backoff: readonly string[];
    readonly unschedulable: readonly string[];
    readonly gated: readonly string[];
    readonly leading: boolean;
  };
  readonly controllers: readonly {
    readonly name: string;
    readonly waiting: number;
    readonly working: readonly string[];
    readonly failures: number;
  }[];
  readonly faults: readonly {
    readonly a: string;
    readonly b: string;
    readonly cut: boolean;
    readonly factor: number;
    readonly extraUs: number;
  }[];
}

/** One sentence in codes: `t('narrator.' + code, params)`. */
export interface Narration {
  readonly messageId: number;
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
}

/** What a kubectl command said; exitCode is undefined while it runs. `inputIndex` is the index in Update.inputs. */
export interface CommandOutput extends RunOutput {
  readonly inputIndex: number;
}

/** For a client outside of the page, by its connection: an answer, or parts of a stream and at last its end. */
export type TerminalAnswer =
  | { readonly connection: string; readonly type: 'answer'; readonly response: HttpResponse }
  | { readonly connection: string; readonly type: 'line'; readonly text: string; readonly contentType: string }
  | { readonly connection: string; readonly type: 'chunk'; readonly chunk: StreamChunk }
  | { readonly connection: string; readonly type: 'end'; readonly exitCode: number };

/** The answer to every command that moves the world. */
/** What changed in the picture of the cluster since the last report. */
export interface PictureChange {
  /** True after opening, seeking and forking: replace the picture instead of changing it. */
  readonly full: boolean;
  readonly revision: number;
  readonly pods: readonly PodSummary[];
  readonly nodes: readonly NodeSummary[];
  readonly objects: readonly ObjectSummary[];
  /** Keys of pods (`namespace/name`), nodes (`name`) and objects that are gone. */
  readonly removedPods: readonly string[];
  readonly removedNodes: readonly string[];
  readonly removedObjects: readonly string[];
}

export interface Update extends PictureChange {
  readonly type: 'update';
  readonly version: typeof PROTOCOL_VERSION;
  /** Deliveries so far at the playhead, and the furthest known. */
  readonly position: number;
  readonly endPosition: number;
  readonly nowUs: number;
  readonly endUs: number;
  /** Microseconds since 1970 at virtual time 0. */
  readonly epochUs: number;
  /** Everything known after this position is void (a fork); undefined: nothing is. */
  readonly truncateAfter: number | undefined;
  readonly actors: readonly string[];
  /** Messages not reported before. */
  readonly marks: Marks;
  /** Ids of the foreground messages that this command delivered (to be animated); empty if there were too many. */
  readonly beat: readonly number[];
  readonly beatCount: number;
  readonly narration: Narration | undefined;
  readonly facts: ComponentFacts;
  /** All of them; undefined while they are those of the last report, because files may be long. */
  readonly inputs: readonly SessionInput[] | undefined;
  /** What commands have said, of those only that said more or ended since the last report; all of them where `full`. */
  readonly outputs: readonly CommandOutput[];
  /** Nothing foreground is under way. */
  readonly quiet: boolean;
  /** Only where clients outside of the page have asked something. */
  readonly answers?: readonly TerminalAnswer[];
  /** Only where a saved session has just been opened and went another way. */
  readonly divergence?: Divergence;
}

// ---------------------------------------------------------------- commands

export type Granularity = 'message' | 'request' | 'phase' | 'quiet';

export type Command =
  | { readonly type: 'open'; readonly config: WorldConfig; readonly session: SavedSession | undefined }
  | { readonly type: 'input'; readonly input: UserInput }
  /** A request of a client outside of the page, at the newest moment; its answer comes with an update. */
  | { readonly type: 'request'; readonly connection: string; readonly http: HttpRequest }
  /** More on a stream that such a request has opened. */
  | { readonly type: 'send'; readonly connection: string; readonly sent: Sent }
  | { readonly type: 'hangUp'; readonly connection: string }
  /** Forgets the last input and everything after it. */
  | { readonly type: 'undo' }
  /** One step; `background` counts heartbeats too. Gives up after `horizonUs` without anything shown (`quiet`). */
  | { readonly type: 'step'; readonly granularity: Granularity; readonly background: boolean; readonly horizonUs: number }
  | { readonly type: 'stepBack'; readonly granularity: Granularity; readonly background: boolean }
  /** Real-time playing: lets this much virtual time pass, but stops after `maxMessages` foreground messages. */
  | { readonly type: 'advance'; readonly us: number; readonly maxMessages: number }
  | { readonly type: 'seek'; readonly to: { readonly position: number } | { readonly timeUs: number } | { readonly messageId: number } }
  /** Cuts off the known future here, so that another can begin. */
  | { readonly type: 'fork' }
  | { readonly type: 'save' }
  | { readonly type: 'query'; readonly query: Query };

export type Query =
  | { readonly type: 'object'; readonly key: string }
  | { readonly type: 'objectHistory'; readonly key: string }
  /** `detail`: what each admission plugin made of the object too, for which the message is received once more. */
  | { readonly type: 'explain'; readonly messageId: number; readonly detail?: boolean }
  | { readonly type: 'component'; readonly actor: string }
  /** Everything on one node: sandboxes, containers, volumes, addresses. */
  | { readonly type: 'node'; readonly node: string }
  /** What kube-proxy would write on a node for a Service (`namespace/name`), for the newest if none is named, for all of them if it is ''. */
  | { readonly type: 'proxyRules'; readonly node: string; readonly service: string | undefined; readonly mode: ProxyMode }
  | { readonly type: 'find'; readonly text: string; readonly limit: number }
  /** Runs a kubectl command in a copy of the world from this moment (diff, dry run): the session does not notice. */
  | { readonly type: 'tryOut'; readonly args: readonly string[]; readonly files: readonly FileText[] }
  /** The same of a command that only reads; one that would write, or follow what happens, is left off there. */
  | ({ readonly type: 'look' } & CommandLine)
  /** Scheduling attempts of a pod (`namespace/name`), or of all pods when empty, newest first. */
  | { readonly type: 'attempts'; readonly pod: string; readonly limit: number }
  /** The whole table of an attempt. */
  | { readonly type: 'attempt'; readonly messageId: number }
  /** A node as the scheduler knew it when it made that attempt. */
  | { readonly type: 'nodeObject'; readonly messageId: number; readonly node: string }
  /** That attempt again, from the same moment, with something changed: the session does not notice. */
  | { readonly type: 'whatIf'; readonly messageId: number; readonly edits: WhatIfEdits }
  /** Whether a KubeSchedulerConfiguration could be applied. */
  | { readonly type: 'configuration'; readonly yaml: string };

/** `messageId`: how the API server learned of the revision from etcd; `requestId`: the request that wrote it. 0 where the trace no longer has them. */
export interface ObjectVersion {
  readonly revision: number;
  readonly atUs: number;
  readonly object: ApiObject | undefined;
  readonly messageId: number;
  readonly requestId: number;
}
export interface RelatedEvent {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly count: number;
  readonly source: string;
  readonly lastUs: number;
}

export interface ObjectAnswer {
  readonly type: 'object';
  readonly key: string;
  readonly object: ApiObject | undefined;
  /** What \`kubectl get\` shows of it beside its name and age: Ready, Up-to-date …, or the columns of its definition. */
  readonly cells: readonly { readonly name: string; readonly value: string }[];
  /** From the object up: Pod → ReplicaSet → Deployment. */
  readonly owners: readonly { readonly key: string; readonly kind: string; readonly name: string }[];
  readonly dependents: readonly { readonly key: string; readonly kind: string; readonly name: string }[];
  readonly events: readonly RelatedEvent[];
}
export interface HistoryAnswer {
  readonly type: 'objectHistory';
  readonly key: string;
  readonly versions: readonly ObjectVersion[];
  readonly compacted: boolean;
}

/** What a component knows: sizes of caches, queues, own facts as titled lists. */
export interface ComponentAnswer {
  readonly type: 'component';
  readonly actor: string;
  readonly running: boolean;
  readonly informers: readonly {
    readonly name: string;
    readonly phase: string;
    readonly objects: number;
    readonly resourceVersion: string;
    readonly keys: readonly string[];
  }[];
  readonly queues: readonly { readonly name: string; readonly waiting: readonly string[]; readonly working: readonly string[] }[];
  readonly facts: readonly {
    readonly title: string;
    readonly columns?: readonly ('level' | 'seats' | 'waiting' | 'rejected')[];
    readonly rows: readonly (readonly string[])[];
  }[];
}
export interface NodeAnswer {
  readonly type: 'node';
  readonly node: string;
  readonly inspection: NodeInspection;
}
export type ProxyMode = 'iptables' | 'nftables' | 'ipvs';
/** A chain of rules; a map or a set with its elements; or a virtual server with its endpoints. */
export interface ProxyChain {
  readonly table: string;
  readonly name: string;
  readonly rules: readonly string[];
}
export interface ProxyRulesAnswer {
  readonly type: 'proxyRules';
  /** All there are, the newest first. */
  readonly services: readonly string[];
  readonly service: string;
  /** As the tools of Linux print it. */
  readonly text: string;
  /** What a connection to the Service meets, in this order. */
  readonly chains: readonly ProxyChain[];
}
export interface FindAnswer {
  readonly type: 'find';
  readonly matches: readonly { readonly key: string; readonly kind: string; readonly name: string; readonly namespace: string }[];
}
export interface TryOutAnswer extends RunOutput {
  readonly type: 'tryOut';
  /** When the command ended in its copy of the world: what it says may be ahead of the visitor's. */
  readonly endUs: number;
}
export interface LookAnswer {
  readonly type: 'look';
  /** undefined for a command that does more than ask and be answered. */
  readonly output: RunOutput | undefined;
  /** It waits for what happens, perhaps for ever. */
  readonly follows: boolean;
  /** It does, or may do, something to the cluster or to the kubeconfig. */
  readonly changes: boolean;
}

export type Answer =
  | ObjectAnswer
  | HistoryAnswer
  | ExplainAnswer
  | ComponentAnswer
  | NodeAnswer
  | ProxyRulesAnswer
  | FindAnswer
  | TryOutAnswer
  | LookAnswer
  | AttemptsAnswer
  | AttemptAnswer
  | NodeObjectAnswer
  | WhatIfAnswer
  | ConfigurationAnswer;

export interface SavedAnswer {
  readonly type: 'saved';
  readonly session: SavedSession;
}
/** The world could not do it. `what` is a code for i18n. */
export interface Failure {
  readonly type: 'failure';
  readonly what: string;
  readonly detail: string;
}

export type Reply = Update | Answer | SavedAnswer | Failure;

/** Sent before anybody listens: the world that will most likely be opened may come up already. It has no answer. */
export interface Prepare {
  readonly type: 'prepare';
  readonly config: WorldConfig;
}
export interface CommandEnvelope {
  readonly id: number;
  readonly command: Command;
}
export interface ReplyEnvelope {
  readonly id: number;
  readonly reply: Reply;
}
export type FromPage = CommandEnvelope | Prepare;
/** The worker's first word: it holds this lock for as long as it lives. */
export interface LifeSign {
  readonly type: 'alive';
  readonly lock: string;
}
export type FromWorker = ReplyEnvelope | LifeSign;

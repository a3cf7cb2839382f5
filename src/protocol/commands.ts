// Commands from the page, and the envelopes in which commands and replies travel.
import type { HttpRequest } from '#sim/rest/request.ts';
import type { ClientData } from '#sim/wire/streams.ts';
import type { UserInput, WorldConfig } from './inputs.ts';
import type { Answer, Query } from './queries.ts';
import type { SavedSession } from './session.ts';
import type { StoryMove } from './story.ts';
import type { TrialReport } from './trials.ts';
import type { Update } from './update.ts';

/**
 * The size of a step. `request` ends with the API server's response. `call`, used by the Requests level, ends with the next request or call
 * on a node.
 */
export type Granularity = 'message' | 'call' | 'request' | 'phase' | 'quiet';

export type Command =
  | { readonly type: 'open'; readonly config: WorldConfig; readonly session: SavedSession | undefined }
  /** `beforeInput` is the index of an input that waits at the playhead. It is discarded with the rest of the future. */
  | { readonly type: 'input'; readonly input: UserInput; readonly beforeInput?: number | undefined }
  /** An external client's request, handled at the latest moment. The response arrives in an update. */
  | { readonly type: 'request'; readonly connection: string; readonly http: HttpRequest }
  /** Data sent on a stream that such a request opened. */
  | { readonly type: 'send'; readonly connection: string; readonly sent: ClientData }
  | { readonly type: 'hangUp'; readonly connection: string }
  /** Discards the last input and everything after it. */
  | { readonly type: 'undo' }
  /** Takes one step. `background` includes heartbeats. Stops with `quiet` after `horizonUs` without a shown message. */
  | { readonly type: 'step'; readonly granularity: Granularity; readonly background: boolean; readonly horizonUs: number }
  | { readonly type: 'stepBack'; readonly granularity: Granularity; readonly background: boolean }
  /** Moves by story steps. While `playing`, commands in the terminal run ahead of the playhead. */
  | { readonly type: 'story'; readonly move: StoryMove; readonly playing: boolean }
  /** Runs until the newest command has answered, and for `afterUs` more. The next command then finds its work under way. */
  | { readonly type: 'runToAnswer'; readonly afterUs: number }
  /** Without moving, shows the cluster as the story has told it so far, or exactly. A `story` command implies the first, other moves the second. */
  | { readonly type: 'show'; readonly state: 'told' | 'exact' }
  /** Plays in real time: advances virtual time by `us`, but stops after `maxMessages` foreground messages. */
  | { readonly type: 'advance'; readonly us: number; readonly maxMessages: number }
  | {
      readonly type: 'seek';
      readonly to:
        | { readonly position: number }
        | { readonly timeUs: number }
        | { readonly messageId: number }
        | { readonly beforeInput: number };
    }
  /** Discards the history after the playhead, so that a different one can follow. */
  | { readonly type: 'fork' }
  /** Continue after a pause at the memory budget. */
  | { readonly type: 'raiseMemoryBudget' }
  /** In a federation: makes updates, queries and inputs apply to this cluster. Undefined stands for the overview. */
  | { readonly type: 'enter'; readonly cluster: string | undefined }
  /** Gives a trial's inputs from the playhead on. From then on the session takes no input, and plays only from the failure to the trial's end. */
  | { readonly type: 'watchTrial'; readonly report: TrialReport }
  | { readonly type: 'save' }
  | { readonly type: 'query'; readonly query: Query };

export interface SavedAnswer {
  readonly type: 'saved';
  readonly session: SavedSession;
}
/** A command failed. `what` is an i18n code. */
export interface Failure {
  readonly type: 'failure';
  readonly what: string;
  readonly detail: string;
  /** Set if the command threw and the worker has recovered. `update` is absent if the page's copy of the cluster is still valid. */
  readonly recovery?: { readonly error: InternalError; readonly update?: Update };
}

/** An unexpected exception, with what is needed to reproduce it. */
export interface InternalError {
  /** The message and the stack. */
  readonly detail: string;
  readonly command: Command | { readonly type: 'open' };
  /** The session before the command. */
  readonly session: SavedSession;
  /** The inputs that were given up so that the cluster can go on. */
  readonly removed: readonly UserInput[];
}

export type Reply = Update | Answer | SavedAnswer | Failure;

/** Inputs and queries that will soon be sent. */
export interface ExpectedCommands {
  readonly inputs: readonly UserInput[];
  readonly queries: readonly Query['type'][];
}

/** Has the worker download the code of expected commands, or that which most visits come to need. It gets no reply. */
export type PreloadRequest = ExpectedCommands | 'commonModules';

export interface CommandEnvelope {
  readonly id: number;
  readonly command: Command;
}
export interface ReplyEnvelope {
  readonly id: number;
  readonly reply: Reply;
}
/** Precedes the worker's first reply. It names the lock that the worker holds for as long as it lives. */
export interface LivenessMessage {
  readonly type: 'alive';
  readonly lock: string;
}
/** Sent while `open` replays a session, and while a seek replays from a checkpoint. */
export interface ReplayProgressReport {
  readonly type: 'replayProgress';
  /** From 0 to 1. */
  readonly fraction: number;
}
/** Whether commands are waiting for the worker's code. The first report says that its own script has arrived. */
export interface DownloadReport {
  readonly type: 'download';
  readonly isDownloading: boolean;
}
export type FromWorker = ReplyEnvelope | DownloadReport | LivenessMessage | ReplayProgressReport;

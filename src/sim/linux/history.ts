// A process's network history and its checkpoint for re-evaluation. Without checkpoints, a process that polls in a loop would be replayed
// from the start for every response.
import type { Dial, DialResult } from '../wire/network.ts';
import type { SavedFrame } from '#lib/shell/frames.ts';
import type { Unsimulated } from '#lib/kubernetes/unsimulated.ts';
import type { Guesses } from './guesses.ts';
import type { DialSample } from './repeated-dials.ts';
import type { StageStreams } from './sinks.ts';
import type { InputPosition } from './input.ts';
import type { ProcessLoad } from './load.ts';
import type { ShellNode } from '#lib/shell/syntax.ts';
import type { VariablesPoint } from '#lib/shell/variables.ts';
import type { ServerSetup } from '../wire/servers.ts';

/** Times count from the start of the container's process. */
export interface DialRecord extends DialResult {
  readonly atUs: number;
}
/** A connection that a process is waiting for. `index` numbers its connections, as `firstCallOf` describes. */
export interface PendingDial {
  readonly index: number;
  readonly atUs: number;
  readonly dial: Dial;
  /** The process whose network namespace it uses, if that is not the session's own. */
  readonly pid?: number;
}

/** A server started in the foreground or background. `root` is its document root, if it serves files. */
export interface RunningServer {
  readonly atUs: number;
  readonly ports: readonly number[];
  readonly root?: string | undefined;
  readonly setup?: ServerSetup | undefined;
}

/** The state that a process carries from one round of a loop to the next. */
export interface LoopPace {
  readonly turnUs: number;
  readonly flushedUs: number;
  readonly paidUntilUs: number;
  readonly isFast: boolean;
  readonly buffered: readonly { readonly text: string; readonly to: 'out' | 'err' }[];
  readonly samples: readonly DialSample[];
}

/** A background job, as its shell has started it. */
export interface StartedJob {
  readonly node: Extract<ShellNode, { kind: 'command' }>;
  readonly task: ShellJob | undefined;
  readonly streams: Omit<StageStreams, 'input'>;
  /** Set if it writes to a pipe: the depth of the pipeline among those that are running, and the stage that has started the job. */
  readonly pipe: { readonly depth: number; readonly stage: number } | undefined;
  /** The time at which a `timeout` around it ends. */
  readonly limitUs: number;
}

/** A checkpoint: the shell's state before a round of a loop, during a wait, or at the start of a job. */
export interface ShellCheckpoint {
  /** The place in the script. Undefined at the start of a job. */
  readonly frames: readonly SavedFrame[] | undefined;
  readonly pace: LoopPace;
  readonly hostname: string;
  readonly unsimulated: readonly Unsimulated[];
  readonly guesses: Guesses;
  /** The number of background jobs so far that number their own connections. */
  readonly jobCount: number;
  readonly atUs: number;
  readonly folder: string;
  readonly lastCode: number;
  readonly calls: number;
  readonly load: ProcessLoad;
  /** The server that it left in the background. */
  readonly serving: RunningServer | undefined;
  readonly variables: VariablesPoint;
  readonly functions: ReadonlyMap<string, ShellNode>;
  readonly trap: string | undefined;
  readonly input: InputPosition;
  /** Number of output parts since the previous checkpoint. */
  readonly parts: number;
  /** Background jobs, each with its own checkpoint, which is no later than this one. */
  readonly jobs: readonly (StartedJob & { readonly at: ShellCheckpoint })[];
}

const CALLS_OF_JOB = 2 ** 32;

/** Returns the index of a job's first connection. The shell is job 0, and each job counts on by itself. */
export const firstCallOf = (job: number): number => job * CALLS_OF_JOB;

const jobOfCall = (index: number): number => Math.floor(index / CALLS_OF_JOB);

/** A process's network history. */
export interface ProcessHistory {
  /** Connection results by index. Those before the checkpoint are dropped. */
  readonly heard: ReadonlyMap<number, DialRecord>;
  readonly point: ShellCheckpoint | undefined;
  /** The indexes of the connections that have been opened and have no result yet. */
  readonly pending: readonly number[];
}
export const EMPTY_HISTORY: ProcessHistory = { heard: new Map(), point: undefined, pending: [] };

export function withDialRecord(past: ProcessHistory, index: number, heard: DialRecord): ProcessHistory {
  return { ...past, heard: new Map(past.heard).set(index, heard), pending: past.pending.filter((each) => each !== index) };
}

function isAfter(point: ShellCheckpoint, index: number): boolean {
  const job = jobOfCall(index);
  const own = job === 0 ? point : point.jobs.find(({ at }) => jobOfCall(at.calls) === job)?.at;
  return own ? index >= own.calls : job > point.jobCount;
}

/** Moves to a newer checkpoint and drops the results before it. */
export function withCheckpoint(past: ProcessHistory, point: ShellCheckpoint | undefined): ProcessHistory {
  if (!point || point === past.point) return past;
  return { ...past, point, heard: new Map([...past.heard].filter(([index]) => isAfter(point, index))) };
}

/** A background job of a session, which has a process of its own. */
export interface ShellJob {
  readonly number: number;
  /** The PID on the host. */
  readonly pid: number;
  readonly command: string;
  readonly endsUs: number;
}

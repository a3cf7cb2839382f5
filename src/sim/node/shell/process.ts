// The process interface that simulated tools and programs are written against.
import type { HttpAsked } from '../../wire/http.ts';
import type { Dial, Dialled } from '../../wire/network.ts';
import type { RuntimeContainer, RuntimeImage, RuntimeSandbox } from '../../wire/cri.ts';
import type { ServiceName } from '../../wire/machine.ts';
import type { UserView } from '../../wire/files.ts';
import type { Files } from './files.ts';

/** What a program finds: its files and streams, and where it runs. */
export interface ToolProcess {
  readonly nowUs: number;
  readonly files: Files;
  readonly folder: string;
  readonly hostname: string;
  /** When the container started, in microseconds since 1970. */
  readonly startedUnixUs: number;
  readonly hasTar: boolean;
  /** The name of the container's image, with its tag; '' if nobody knows. */
  readonly image: string;
  /** Nothing it does counts any more: it waits, was interrupted or has to end. */
  readonly over: boolean;
  emit(text: string, to?: 'out' | 'err'): void;
  /** The next part of what can be read; undefined at the end, or when `over`. */
  chunk(): string | undefined;
  /** Time passes, unless it is interrupted. */
  pass(us: number): void;
  /** Runs until it is stopped. */
  goOn(): void;
  /** Takes ever more memory, until it is ended for that. */
  hoard(): void;
  /** What was handed down to it, by name. */
  readonly environment: ReadonlyMap<string, string>;
  /** Whom it runs as. */
  readonly user: UserView;
  isCapable(of: string): boolean;
  hasProgram(name: string): boolean;
  /** The machine and the container's processes, as of now. */
  readonly machine: MachineView;
}

export type Tool = (args: readonly string[], process: ToolProcess, name: string) => number;

/** What such a program finds, more than the small ones. */
export interface ProgramProcess extends ToolProcess, Connections {
  /** The name of its image, with the tag. */
  readonly image: string;
  /** What its shell says of a program that is not there. */
  missing(name: string): string;
  /** Tells the container's own program to end. */
  stopMain(): void;
  /** The last program of which nothing is known. */
  guessed: Guessed | undefined;
}

/** A process of a container as it sees it itself; its own command is number 1. */
export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  readonly uid: number;
  readonly command: string;
  readonly cpuUs: number;
  readonly memoryBytes: number;
}
/** What programs can find out about their machine. */
export interface MachineView {
  readonly cores: number;
  readonly memoryBytes: number;
  readonly usedBytes: number;
  readonly diskBytes: number;
  readonly diskUsedBytes: number;
  readonly bootUnixUs: number;
  readonly processes: readonly ProcessEntry[];
  /** Its services; absent in containers. */
  readonly node?: ServicesView;
}

/** A program of which nothing is known is taken to have done its work and ended. */
export interface Guessed {
  readonly untilUs: number;
  readonly args: readonly string[];
}

/** Asks a port of the pod: the answer as it comes over the line, undefined where nothing listens. */
export type Ask = (port: number, asked: HttpAsked | undefined) => string | undefined;

/** How a process reaches others, and is reached. */
export interface Connections {
  /** Absent: servers of the pod are reached as all others are. */
  readonly ask: Ask | undefined;
  /** Whether the container's own program answers now. */
  readonly answers: boolean;
  /** It stands still until something more is known. */
  readonly waiting: boolean;
  /** What came of a connection; undefined while nothing has, and when somebody has interrupted it. */
  dial(dial: Dial): Dialled | undefined;
  /** Time passes, unless it is interrupted. */
  pass(us: number): void;
  /** Takes the foreground, or goes into the background, and listens; with the files of a folder, if it serves any. */
  serve(ports: readonly number[], root?: string, inBackground?: boolean): void;
}

/** How a service is doing. Of one that has ended, `pid` is the process that it had. */
export interface ServiceState {
  readonly isActive: boolean;
  /** It starts with the machine. */
  readonly isEnabled: boolean;
  readonly sinceUnixUs: number;
  readonly pid: number;
}
export type ServiceStates = Readonly<Record<ServiceName, ServiceState>>;

export interface ServicesView {
  readonly services: ServiceStates;
  readonly journal: readonly JournalLine[];
  readonly sandboxes: readonly RuntimeSandbox[];
  readonly containers: readonly RuntimeContainer[];
  readonly images: readonly RuntimeImage[];
}

/** A line of the machine's journal. */
export interface JournalLine {
  /** The service that it is about. */
  readonly unit: string;
  readonly unixUs: number;
  /** Who has said it, with the number of the process: `kubelet[812]`. */
  readonly by: string;
  readonly text: string;
}

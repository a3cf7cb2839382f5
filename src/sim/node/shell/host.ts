// What a command is given to run, and what is known of it afterwards.
import { USUAL_CAPABILITIES, hasCapability } from '../capabilities.ts';
import { Files } from './files.ts';
import { NO_FILES } from '../../wire/files.ts';
import type { FileView } from './files.ts';
import type { FileEvent, Mount, UserView } from '../../wire/files.ts';
import type { ProcessInput } from './input.ts';
import type { MemoryStep } from '../process/memory.ts';
import type { BusySpan } from './load.ts';
import type { Heard, Serving, ShellPoint, Wanted } from './past.ts';
import { ROOT_USER } from './access.ts';
import { INSTALLED_IN } from './packages.ts';
import { NO_MACHINE } from './system.ts';
import type { Ask, MachineView } from './process.ts';
import type { Variable } from '../../wire/cri.ts';
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';

/** What commands can find out about their container. */
export interface ShellHost {
  /** When the command starts, counted from the start of the container's process. */
  readonly startUs: number;
  /** Where its files are, its container's own layer first; absent: there is only that, and nothing happened to it. */
  readonly mounts?: readonly Mount[];
  readonly volumes?: FileView['volumes'];
  /** Whether the container's own program answers at that time. */
  readonly listening: (atUs: number) => boolean;
  /** What listens in the pod answers; absent: it is dialled as all others are. */
  readonly ask?: (atUs: number) => Ask;
  /** What came of connections, by their number; absent: nobody can wait, and all that is asked succeeds. */
  readonly heard?: ReadonlyMap<number, Heard>;
  /** Where to go on instead of at the beginning. */
  readonly from?: ShellPoint | undefined;
  /** Points are noted up to now; of what is printed later only the first part is told. */
  readonly nowUs?: number;
  /** When the container's process started, in microseconds since 1970; what `date` prints follows from it. */
  readonly startedUnixUs?: number;
  /** To be told everything that is printed until then: what a log holds, what somebody sees who waits for it. */
  readonly record?: { readonly untilUs: number };
  /** Absent: nothing can be read. */
  readonly input?: ProcessInput;
  /** Under which name it changes files; absent: there is no other. */
  readonly by?: string;
  /** Somebody waits for what the command says: neither a script of the container's nor a probe. */
  readonly isWatched?: boolean;
  /** A terminal is at the other end: shells print their prompt. */
  readonly prompt?: string;
  readonly hostname?: string;
  /** Where it begins; absent: `/`. */
  readonly folder?: string;
  readonly env?: readonly Variable[];
  /** False where the image has no tar. */
  readonly hasTar?: boolean;
  /** What programs there are; absent: all that are known. */
  readonly userland?: Userland;
  readonly user?: UserView;
  /** What root may do; absent: as usual. */
  readonly capabilities?: number;
  /** The machine at a moment, counted from the start of the container's process. */
  readonly machine?: (atUs: number) => MachineView;
}

/** Something that a process printed, counted from its start. */
export interface PrintedPart {
  readonly atUs: number;
  readonly text: string;
  readonly to: 'out' | 'err';
}

export interface ShellRun {
  /** Undefined: it runs until it is stopped, or until more can be read. */
  readonly end: { readonly atUs: number; readonly exitCode: number } | undefined;
  /** The arguments of the program that it ran last, if nothing is known of that. */
  readonly guessedArgs: readonly string[] | undefined;
  /** What it did to files, from the point on where it began. */
  readonly files: readonly FileEvent[];
  /** Volumes in which it looked for something: it may do something else when they change. */
  readonly reads: readonly string[];
  /** Until when that is known, if it goes on writing. */
  readonly knownUntilUs: number | undefined;
  readonly output: string;
  /** What of that came on the error stream. */
  readonly errors: string;
  readonly serving: Serving | undefined;
  readonly memory: readonly MemoryStep[];
  readonly busy: readonly BusySpan[];
  /** When it told the container's process to end (`nginx -s quit`, `kill 1`). */
  readonly stopsMainUs: number | undefined;
  /** With `record`: the commands that were under way at its end. */
  readonly doing: readonly (readonly string[])[];
  /** The script that it runs when it gets SIGTERM; undefined if it has not said so. */
  readonly trap: string | undefined;
  /** Only with `record`; from the point on where it began. */
  readonly parts: readonly PrintedPart[];
  /** The connection that it waits for. */
  readonly wanted: Wanted | undefined;
  /** From where it can be taken up again. */
  readonly point: ShellPoint | undefined;
  /** There are such points, or will be. */
  readonly hasTurns: boolean;
}

const LAYER: readonly Mount[] = [{ containerPath: '/', volume: '', subPath: '', readOnly: false, files: NO_FILES }];
const NO_VOLUMES = new Map<string, never>();

/** A process, as far as it only knows where it is. */
export class HostedProcess {
  readonly files: Files;
  nowUs: number;
  folder: string;
  protected readonly host: ShellHost;

  /** `files`: those of the process beside which it runs. */
  constructor(host: ShellHost, files?: Files) {
    const { startUs, mounts = LAYER, volumes = NO_VOLUMES, by = '', startedUnixUs = 0, nowUs = startUs, from, user = ROOT_USER } = host;
    this.host = host;
    this.folder = host.folder ?? '/';
    this.nowUs = startUs;
    const sinceUs = from?.atUs ?? startUs;
    this.files = files ?? new Files({ mounts, volumes, by, user, folder: this.folder, startedUnixUs, nowUs, sinceUs });
  }

  get hostname(): string {
    return this.host.hostname ?? 'localhost';
  }

  /** As the pod names it. */
  get image(): string {
    return this.host.userland?.name ?? '';
  }

  get startedUnixUs(): number {
    return this.host.startedUnixUs ?? 0;
  }

  get hasTar(): boolean {
    return this.host.hasTar ?? true;
  }

  get user(): UserView {
    return this.host.user ?? ROOT_USER;
  }

  /** Whether it may do what the kernel keeps for root (`CHOWN`). */
  isCapable(of: string): boolean {
    return this.user.uid === 0 && hasCapability(this.host.capabilities ?? USUAL_CAPABILITIES, of);
  }

  /** Whether somebody has installed a program here. */
  isAdded(name: string): boolean {
    return this.files.isBrought(`${INSTALLED_IN}/${name}`, this.nowUs);
  }

  get machine(): MachineView {
    return this.host.machine?.(this.nowUs) ?? NO_MACHINE;
  }

  get ask(): Ask | undefined {
    return this.host.ask?.(this.nowUs);
  }

  get answers(): boolean {
    return this.host.listening(this.nowUs);
  }
}

/** What a program's name alone tells. `image` is the name that the pod gives, with its tag. */
export interface Userland {
  readonly image: CatalogueImage;
  readonly name: string;
  /** A whole machine, with the programs that a node has. */
  readonly isMachine?: boolean;
}

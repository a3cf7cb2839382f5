// The runtime's interface to the software that an image's catalogue entry names. src/sim/software/servers supplies it.
import type { CatalogueImage } from '#lib/catalog/images/entry.ts';
import type { Files } from '../../linux/files.ts';
import type { ServerProcess } from '../../linux/process.ts';
import type { HttpAnswer } from '../../net/http-text.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import type { FileEvent, Mount } from '../../wire/files.ts';
import type { Header, RawHttpRequest } from '../../wire/http.ts';
import type { NginxSite } from '../../wire/servers.ts';
import { Slot } from '../software.ts';

type Words = readonly string[];

/** The parts that a stand-in shares with the image that it is named after. */
interface Contents {
  /** The few files of the image that users read and change. */
  readonly files?: (config: ContainerConfig) => readonly FileEvent[];
  /** The files that users commonly mount a directory over by mistake. */
  readonly mountedOver?: readonly string[];
  /** Set if its directories are so well known that a path can be known not to exist. */
  readonly layout?: Mount['image'];
  /** The shell's prompt, if it is not `# `. */
  readonly prompt?: string;
  /** The title of its default process, and the program that receives a container's args. Both default to the image's name. */
  readonly title?: string;
  readonly entrypoint?: string;
  /** Lists the processes of a server that has workers, the main one first. In shell form, `words` start a shell that runs the server. */
  readonly processes?: (words: Words, isShellForm: boolean, cores: number) => readonly string[];
  /** Returns a shell script that takes the place of its program, or undefined if this command line needs none. */
  readonly script?: (words: Words, config: ContainerConfig) => string | undefined;
  /** Reads an instruction from a request's path, as test servers do. */
  readonly directive?: (path: string) => RequestDirective | undefined;
  /** Set for an application that is simulated in full, although the rest of its image is unknown. */
  readonly application?: Application;
}

interface Application {
  /** Returns how many requests it answers before it starts to fail, or undefined if it never does. */
  readonly healthyRequests: (image: string) => number | undefined;
  readonly respond: (status: number, config: ContainerConfig) => HttpAnswer;
}

/** The parts that only the image itself has. The functions that start something return an exit code, or undefined to go on. */
export interface Server {
  /** Replaces the whole start-up, for a server that reads its configuration files. */
  readonly run?: (process: ServerProcess, config: ContainerConfig, image: CatalogueImage) => number;
  /** Acts on its command line and files. `argv` begins with the entrypoint, unless a command has replaced that. */
  readonly readSettings?: (argv: Words, process: ServerProcess) => StartMode;
  /** Whether its entrypoint passes a first argument to it, although that is no option. */
  readonly takesArgument?: (word: string) => boolean;
  /** Runs before it binds its ports. */
  readonly prepare?: (process: ServerProcess) => number | undefined;
  /** Returns the ports that it binds if no flag names one, or undefined if they are unknown. Defaults to the entry's first port. */
  readonly boundPorts?: (words: Words) => readonly number[] | undefined;
  /** Defaults to the error of a Go program. */
  readonly bindError?: BindError;
  /** The files that it must write to start. Data directories are omitted, because the images declare them as volumes. */
  readonly writes?: readonly ServerFile[];
  /** It only listens, but its start script says so itself. */
  readonly onlyListens?: boolean;
  /** The output of a program that prints and exits. */
  readonly output?: string;
  readonly readyLines?: (start: ServerStart) => readonly string[];
  readonly shutdownLines?: (unixUs: number) => readonly string[];
  /** The only ports on which it speaks HTTP. If absent, it does on all. */
  readonly httpPorts?: readonly number[];
  /** It closes a connection that brings an HTTP request, without an answer. */
  readonly closesOnHttp?: boolean;
  /** Its response to a request that succeeds and that no file answers. */
  readonly page?: (asked: RawHttpRequest, from: ServerContext) => Omit<HttpAnswer, 'status'>;
  /** The title of its directory listings, if it shows any, and its status for a directory without a trailing slash (302 by default). */
  readonly listingTitle?: string;
  readonly redirectStatus?: number;
}

/** How a server starts, or the error with which it exits. */
export type StartMode = 'foreground' | 'background' | { readonly lines: readonly string[]; readonly exitCode: number };

export type ImageSoftware = Contents & Server;

/** An instruction in a request. */
export interface RequestDirective {
  readonly status?: number;
  /** If set, the process exits with this code. */
  readonly exitCode?: number;
}

export interface BindError {
  readonly text: (failure: { readonly address: string; readonly port: number; readonly reason: string; readonly errno: number }) => string;
  /** Defaults to 1. */
  readonly exitCode?: number;
  /** Set if it tries again while the port is in use. */
  readonly retries?: { readonly count: number; readonly delayUs: number; readonly lastText: string };
}

export interface ServerFile {
  readonly path: string;
  /** The image lets every user write to the file's directory. */
  readonly isOpen: boolean;
  readonly content?: string;
  /** The server's error if it cannot write the file. */
  readonly text: (path: string, reason: string, errno: number) => string;
}

export interface ServerStart {
  readonly image: CatalogueImage;
  readonly config: ContainerConfig;
  readonly unixUs: number;
}

/** A server's environment and content at the time of a request. */
export interface ServerContext extends ServerStart {
  /** The document root of a small file server. */
  readonly root: string | undefined;
  /** The pod's IP. */
  readonly ip: string;
  /** The client's address. */
  readonly client: string;
  readonly files: Files;
  /** Time of the request, relative to the server's start. */
  readonly atUs: number;
}

/** Stands for the container's log where a path is expected. */
export const CONTAINER_LOG = '/dev/stdout';

export interface LogLine {
  readonly path: string;
  readonly line: string;
}

/** How a configured nginx handles a request. */
export interface SiteDecision {
  /** For a proxied request, the response to send if no upstream is tried. */
  readonly answer: HttpAnswer;
  readonly upstream?: { readonly asked: RawHttpRequest; readonly addresses: readonly string[] };
  readonly addedHeaders: readonly Header[];
  /** Returns the lines that the request adds to its logs, given the response that was sent. */
  readonly logLines: (status: number, bytes: number) => readonly LogLine[];
}

export interface ServerRegistry {
  find(name: string): ImageSoftware | undefined;
  /** Whether the path is in the `mountedOver` of any image. */
  isMountedOver(path: string): boolean;
  applySite(site: NginxSite, port: number, asked: RawHttpRequest, from: ServerContext): SiteDecision;
}

export const installedServers = new Slot<ServerRegistry>();

const NO_SOFTWARE: ImageSoftware = {};

function softwareOf({ software }: CatalogueImage): ImageSoftware {
  return (software === undefined ? undefined : installedServers.get().find(software)) ?? NO_SOFTWARE;
}

export const contentsOf: (image: CatalogueImage) => Contents = softwareOf;

/** A stand-in runs no known server, whatever it is called. */
export const serverOf = (image: CatalogueImage): Server => (image.isStandIn ? NO_SOFTWARE : softwareOf(image));

/** Whether the catalogue has only rough figures for an image, and none of its program's work is simulated. */
export const isApproximate = (image: CatalogueImage): boolean => image.bringsPrograms === true && !contentsOf(image).application;

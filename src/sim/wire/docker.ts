// Images that users build, the registry that they push them to, and the calls from the docker CLI to the daemon on its node.
import type { ContainerLimits, Variable } from './cri.ts';
import type { BuiltImage, ImageLayer } from './built-image.ts';
import type { LogOptions, TerminalOptions } from './streams.ts';

/** An image name that a user has built, tagged or pushed. Its repository no longer resolves to a stand-in. */
export interface UserImage {
  /** The full name: `docker.io/student/hello:v1`. */
  readonly name: string;
  /** The node on which this name was last built or tagged, and the resulting image. */
  readonly node: string;
  readonly local: BuiltImage;
  /** The image that the registry serves under this name. */
  readonly pushed?: BuiltImage;
}

/** From a node to the cluster actor, which holds the registry. */
export interface RegisterImage {
  readonly type: 'register-image';
  readonly image: UserImage;
}
/** From the cluster actor to every node. */
export interface SetUserImages {
  readonly type: 'set-user-images';
  readonly images: readonly UserImage[];
}
export type RegistryMessage = RegisterImage | SetUserImages;

/** The machine name that the terminal's docker client uses to select the first running machine. */
export const DEFAULT_MACHINE = '(default)';

/** A file in a build context or a copy. `content` is undefined if it is not known. */
export interface PackedFile {
  readonly path: string;
  readonly content: string | undefined;
  readonly mode: number;
}

export interface BuildSpec {
  readonly dockerfile: string;
  readonly context: readonly PackedFile[];
  readonly tags: readonly string[];
  readonly buildArgs: readonly Variable[];
  /** The stage to stop at; '' for the last. */
  readonly target: string;
  readonly noCache: boolean;
}

export interface PortBinding {
  /** '0.0.0.0' for every address of the node. */
  readonly hostIp: string;
  /** 0 lets the daemon choose. */
  readonly hostPort: number;
  readonly containerPort: number;
}

export interface VolumeBinding {
  /** An absolute path on the node, or the name of a volume. */
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
}

/** The flags of `docker run`. An empty string means the default. */
export interface ContainerSpec extends ContainerLimits, TerminalOptions {
  readonly image: string;
  readonly name: string;
  readonly entrypoint: string;
  readonly args: readonly string[];
  readonly env: readonly Variable[];
  readonly ports: readonly PortBinding[];
  readonly volumes: readonly VolumeBinding[];
  readonly workingDir: string;
  readonly user: string;
  readonly hostname: string;
  readonly hostNetwork: boolean;
  readonly autoRemove: boolean;
}

/** How the CLI connects to a process. `piped` is its whole input, if that does not come from a terminal. */
export interface AttachOptions {
  readonly stdin: boolean;
  readonly piped?: string;
}

/** `container` and `image` are names or ID prefixes, as the user typed them. */
export type DockerRequest =
  | { readonly call: 'list-images' | 'list-containers' }
  | { readonly call: 'build'; readonly spec: BuildSpec }
  | { readonly call: 'tag'; readonly image: string; readonly target: string }
  | { readonly call: 'push' | 'pull'; readonly image: string }
  | { readonly call: 'remove-image'; readonly image: string; readonly force: boolean }
  | { readonly call: 'create'; readonly spec: ContainerSpec }
  | { readonly call: 'start'; readonly container: string; readonly attach?: AttachOptions }
  | { readonly call: 'stop'; readonly container: string; readonly timeoutSeconds: number }
  | { readonly call: 'kill'; readonly container: string }
  | { readonly call: 'remove'; readonly container: string; readonly force: boolean }
  | { readonly call: 'read-files'; readonly container: string; readonly path: string }
  | { readonly call: 'write-files'; readonly container: string; readonly path: string; readonly source: CopySource }
  /** These open a session, whose output the CLI fetches with `read` until it has an exit code. */
  | { readonly call: 'attach'; readonly container: string; readonly attach: AttachOptions }
  | { readonly call: 'logs'; readonly container: string; readonly options: LogOptions }
  | {
      readonly call: 'exec';
      readonly container: string;
      readonly command: readonly string[];
      readonly tty: boolean;
      readonly attach: AttachOptions;
    }
  | { readonly call: 'read' | 'interrupt' };

/** The files that `docker cp` copies. A single file has the path ''. */
export interface CopySource {
  /** The last part of the source path; '.' copies a directory's contents. */
  readonly name: string;
  readonly files: readonly PackedFile[];
}

/** The response to `read`, as JSON. */
export interface SessionOutput {
  readonly parts: readonly { readonly text: string; readonly to: 'out' | 'err' }[];
  readonly exitCode?: number;
}

export type PortMap = Readonly<Record<string, readonly { readonly HostIp: string; readonly HostPort: string }[] | null>>;

/** An item of the response to `list-containers`. */
export interface ContainerDetails {
  readonly name: string;
  readonly image: string;
  readonly command: string;
  readonly status: 'created' | 'running' | 'exited';
  readonly exitCode: number;
  readonly createdUnixUs: number;
  /** The time at which the container exited, or else the time at which it started. */
  readonly changedUnixUs: number;
  readonly ports: PortMap;
  readonly inspect: { readonly Id: string };
}

/** An item of the response to `list-images`. */
export interface ImageDetails {
  /** Short names with their tags. */
  readonly names: readonly string[];
  readonly sizeBytes: number;
  /** 0 for a public image, whose age is not simulated. */
  readonly createdUnixUs: number;
  readonly history: readonly Omit<ImageLayer, 'files'>[];
  readonly inspect: { readonly Id: string };
}

// The state of a node's Docker daemon. It is immutable, and all nodes that never run docker share one empty value.
import type { RuntimeImage } from '../../wire/cri.ts';
import type { ContainerSpec, DockerRequest, EndpointSpec, Labels, NetworkSpec, SessionOutput, UserImage } from '../../wire/docker.ts';
import type { BuiltImage, ImageLayer } from '../../wire/built-image.ts';
import type { NetDial } from '../../wire/network.ts';
import type { FileEvent } from '../../wire/files.ts';

/** The subnet and gateway are '' for the networks host and none. */
export interface DockerNetwork extends NetworkSpec {
  readonly id: string;
  readonly isBuiltIn: boolean;
  /** The user chose the subnet. */
  readonly hasOwnSubnet?: boolean;
  readonly createdUnixUs: number;
}

interface DockerVolume {
  readonly name: string;
  readonly labels: Labels;
  readonly isAnonymous: boolean;
  readonly createdUnixUs: number;
}

export interface Endpoint extends EndpointSpec {
  /** The address that the container got when it last started, or ''. */
  readonly ip: string;
}

/** Docker's additional data about a container. The runtime's record has the same id. */
export interface DockerContainer {
  readonly id: string;
  /** The spec, including the name and host ports that the daemon assigned. */
  readonly spec: ContainerSpec;
  readonly image: BuiltImage;
  readonly endpoints: readonly Endpoint[];
  /** The output of its earlier runs, with timestamps. */
  readonly earlierLog: string;
  /** The restarts by its policy since the user last started it, and the latest delay before one. */
  readonly restarts: number;
  readonly backoffUs: number;
  /** When its policy will start it again, or 0. */
  readonly restartUnixUs: number;
  readonly isStoppedByUser: boolean;
}

/** Connects a docker command to a stream of the runtime: an attach, an exec or a followed log. */
export interface DockerSession {
  /** The stream of the login in which the command runs. */
  readonly client: number;
  readonly stream: number;
  readonly containerId: string;
  readonly kind: 'main' | 'exec' | 'log' | 'wait';
  /** Whether the login's input goes to the container, and whether the container has a TTY. */
  readonly stdin: boolean;
  readonly tty: boolean;
  /** The line that is being typed, if only the login has a TTY. */
  readonly typed: string;
  /** Output that the CLI has not fetched yet. */
  readonly parts: SessionOutput['parts'];
  /** The `read` call that waits for output, or 0. */
  readonly reader: number;
  readonly exitCode: number;
  readonly isDone: boolean;
}

export interface DockerState {
  readonly containers: readonly DockerContainer[];
  readonly sessions: readonly DockerSession[];
  /** The user-defined networks, and the volumes. Only current sessions have any. */
  readonly networks: readonly DockerNetwork[];
  readonly volumes: readonly DockerVolume[];
  /** The build cache, by layer id. */
  readonly layers: ReadonlyMap<string, ImageLayer>;
  /** The files of the builds' cache mounts, by volume. */
  readonly caches?: ReadonlyMap<string, readonly FileEvent[]>;
  /** This node's copy of the cluster-wide list of user images. */
  readonly userImages: readonly UserImage[];
  /** The editor's files that were last copied to this node. */
  readonly workspace: readonly string[];
}

export const UNUSED_DOCKER: DockerState = {
  containers: [],
  sessions: [],
  networks: [],
  volumes: [],
  layers: new Map(),
  userImages: [],
  workspace: [],
};

export function updateDocker(state: { docker: DockerState }, change: Partial<DockerState>): void {
  state.docker = { ...state.docker, ...change };
}

/** Whether a container or sandbox belongs to a pod. Docker's containers do not, so the kubelet and crictl never see them. */
export const isInPod = ({ podUid }: { readonly podUid: string }): boolean => podUid !== '';

/** A call's result. It takes effect when the call ends, after `afterUs`. */
export interface DockerResult {
  readonly text: string;
  readonly isError?: boolean;
  readonly afterUs?: number;
  /** Images to put in the node's store. */
  readonly stored?: readonly RuntimeImage[];
  /** Names to report to the registry. */
  readonly registered?: readonly UserImage[];
}

/** A call that has arrived on the daemon's socket. */
export interface DockerCalled {
  readonly type: 'docker-called';
  readonly requestId: number;
  readonly request: DockerRequest;
}

export interface DockerDone {
  readonly type: 'docker-done';
  readonly requestId: number;
  readonly result: DockerResult;
}

/** A connection that starts in a container, or goes to one. The sandbox is '' for the node. */
export interface DockerDial {
  readonly type: 'docker-dial';
  readonly sandboxId: string;
  readonly request: NetDial;
}

/** A container's restart delay is over. */
export interface DockerRestart {
  readonly type: 'docker-restart';
  readonly containerId: string;
}

export type DockerTimer = DockerCalled | DockerDone | DockerDial | DockerRestart;

/** Ends a call with a message for the user. */
export class DockerError extends Error {}

export const daemonError = (message: string): DockerError => new DockerError(`Error response from daemon: ${message}`);

export interface UserImageLookup {
  /** The entry with this name. Undefined if only other tags of the repository are known. */
  readonly entry: UserImage | undefined;
  readonly pushed: BuiltImage | undefined;
  /** Whether any tag of the repository has been pushed. */
  readonly hasRepository: boolean;
}

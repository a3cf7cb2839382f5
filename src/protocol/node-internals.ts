// The processes, pods and cgroups of one node, for the Node view. Times are virtual microseconds since the cluster started.
import type { ContainerKind, ProbeType, VolumePhase } from '#sim/node/kubelet/state.ts';
import type { LinuxSnapshot } from '#sim/linux/model.ts';

export type { LinuxCgroup, LinuxProcess, LinuxSnapshot } from '#sim/linux/model.ts';
export type { NamespaceType } from '#sim/wire/kernel.ts';

export interface TimeSpan {
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface NodeProbe {
  readonly type: ProbeType;
  /** The last attempt's result, or '' before the first. */
  readonly lastResult: 'success' | 'failure' | '';
  /** Consecutive failures, and how many of them make the probe fail. */
  readonly failures: number;
  readonly failureThreshold: number;
  /** The wait for the next attempt, if one is scheduled. */
  readonly next: TimeSpan | undefined;
}

export interface NodeContainer {
  /** '' until the runtime has created it. */
  readonly id: string;
  readonly name: string;
  readonly kind: ContainerKind;
  readonly image: string;
  /** `exited` is Docker's word for `completed`, and only its containers stay `created`. */
  readonly state: 'created' | 'waiting' | 'pulling' | 'starting' | 'running' | 'stopping' | 'completed' | 'exited' | 'failed';
  /** Why it failed, such as `OOMKilled` or `ImagePullBackOff`. */
  readonly reason: string;
  readonly exitCode: number | undefined;
  readonly restarts: number;
  readonly mounts: readonly { readonly volume: string; readonly path: string; readonly readOnly: boolean }[];
  readonly hasReadOnlyRoot?: boolean;
  /** The limit in its spec; 0 if it has none. */
  readonly memoryLimitBytes?: number;
  /** The user that its security context names. */
  readonly runAsUser?: number | undefined;
  readonly probes: readonly NodeProbe[];
  readonly backoff: (TimeSpan & { readonly of: 'restart' | 'pull' | 'policy' }) | undefined;
}

export interface NodeVolume {
  readonly name: string;
  /** The volume source's field name, such as `emptyDir`. For Docker, `volume`, `bind` or `tmpfs`. */
  readonly type: string;
  /** The name of the claim, ConfigMap or Secret that it comes from. */
  readonly source?: string | undefined;
  readonly phase: VolumePhase;
  readonly files: readonly { readonly path: string; readonly sizeBytes: number }[];
}

/** The flags of `docker run` that a pod does not have. */
export interface DockerSettings {
  /** The address is '' unless it runs on a bridge. */
  readonly endpoints: readonly { readonly network: string; readonly ip: string }[];
  readonly ports: readonly { readonly hostPort: number; readonly containerPort: number }[];
  /** As given to `--restart`; '' for none. */
  readonly restartPolicy: string;
  /** The files that the container has written outside its volumes, newest first. They last until it is removed. */
  readonly layerFiles: NodeVolume['files'];
}

export interface NodeNetwork {
  readonly name: string;
  /** '' for the networks host and none. */
  readonly subnet: string;
  readonly bridge: string;
  readonly kind: 'bridge' | 'host' | 'none' | 'custom' | 'internal';
}

/** A pod, or a container started with `docker run`. */
export interface NodeWorkload {
  readonly id: string;
  readonly kind: 'pod' | 'docker';
  /** '' for a Docker container. */
  readonly namespace: string;
  readonly name: string;
  /** '' unless a sandbox is ready. */
  readonly sandboxId: string;
  readonly isCreatingSandbox: boolean;
  readonly hostNetwork: boolean;
  readonly network: { readonly ip: string; readonly bridge: string; readonly hostVeth: string } | undefined;
  /** In the order in which they start. */
  readonly containers: readonly NodeContainer[];
  readonly volumes: readonly NodeVolume[];
  /** How long the running containers took to start. Undefined if none is running. */
  readonly startUs: number | undefined;
  readonly docker?: DockerSettings;
}

export interface CachedImage {
  readonly name: string;
  readonly sizeBytes: number;
  /** The layers, bottom first. Shared layers have the same id. */
  readonly layers: readonly { readonly id: string; readonly sizeBytes: number; readonly createdBy: string }[];
}

export interface NodeInternalsAnswer {
  readonly type: 'nodeInternals';
  readonly node: string;
  /** Undefined while the node is off. */
  readonly linux: LinuxSnapshot | undefined;
  readonly workloads: readonly NodeWorkload[];
  readonly images: readonly CachedImage[];
  /** Images that the kubelet is pulling. */
  readonly pulls: readonly string[];
  /** Docker's networks and volumes, whether or not a container uses them. */
  readonly networks: readonly NodeNetwork[];
  readonly volumes: readonly NodeVolume[];
}

export interface ImagesQuery {
  readonly type: 'images';
  /** The image to follow; '' lets the worker choose. */
  readonly name: string;
  readonly nodes: readonly string[];
}

export interface FollowedLayer {
  readonly id: string;
  readonly createdBy: string;
  readonly sizeBytes: number;
  /** False for an instruction that only changes the configuration, such as ENV. */
  readonly hasFiles: boolean;
  readonly isBase: boolean;
  /** `docker commit` made it from a container's writable layer. */
  readonly isCommitted: boolean;
  /** An earlier build made it. */
  readonly isCached: boolean;
  /** The other images that contain it. */
  readonly sharedWith: readonly string[];
  readonly isInRegistry: boolean;
  readonly onNodes: readonly string[];
}

/** One image on its way from a Dockerfile through the registry to the nodes. */
export interface FollowedImage {
  readonly name: string;
  /** The node that built it and the image that it starts from. Undefined for a public image. */
  readonly build: { readonly node: string; readonly base: string } | undefined;
  readonly isInRegistry: boolean;
  readonly onNodes: readonly string[];
  /** The nodes that have an earlier image of the same name, each with the layers that only that one has. */
  readonly earlierCopies: readonly { readonly node: string; readonly layers: readonly Pick<FollowedLayer, 'id' | 'createdBy'>[] }[];
  /** Bottom first. */
  readonly layers: readonly FollowedLayer[];
}

export interface ImagesAnswer {
  readonly type: 'images';
  readonly names: readonly string[];
  readonly image: FollowedImage | undefined;
  /** The pods on the nodes that use the image, as `namespace/name`. */
  readonly pods: readonly string[];
  /** The command that the last of those pods runs in place of the image's ENTRYPOINT and CMD. */
  readonly overrides: { readonly command?: readonly string[] | undefined; readonly args?: readonly string[] | undefined };
}

// Signals between a machine and its kubelet outside CRI, and faults applied to the machine.

/** What the kubelet reads in the machine's control groups: less memory is left than its eviction threshold. */
export interface MemoryLow {
  readonly type: 'memory-low';
  readonly availableBytes: number;
  readonly containers: readonly { readonly podUid: string; readonly name: string; readonly memoryBytes: number }[];
}

/** Less of the disk is left than the kubelet's eviction threshold. */
export interface DiskLow {
  readonly type: 'disk-low';
}

/** What the kubelet measures of a pod with limits on local storage. */
export interface StorageUsed extends PodStorage {
  readonly type: 'storage-used';
}

/** What a pod has on the disk: bytes in its volumes and in the layers of its containers, by name. */
export interface PodStorage {
  readonly podUid: string;
  readonly volumes: Readonly<Record<string, number>>;
  readonly containers: Readonly<Record<string, number>>;
}

/** The power fails: processes and namespaces are gone, the disk (images, records of containers) stays. */
export interface PowerOff {
  readonly type: 'power-off';
}
export interface PowerOn {
  readonly type: 'power-on';
}
/** `kill -9` on the machine: the process of a container ends with 137. */
export interface KillContainer {
  readonly type: 'kill-container';
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}
/** What the kubelet finds in the folder for static pods, when it starts and with each change (inotify): texts by the names of the files. */
export interface ManifestsFound {
  readonly type: 'manifests-found';
  readonly files: Readonly<Record<string, string>>;
}
/** A service of the machine says something: the text of one line of its journal. */
export interface JournalEntry {
  readonly type: 'journal-entry';
  readonly unit: string;
  readonly text: string;
}
/** Somebody stops or starts a service of the machine from outside. */
export interface SwitchService {
  readonly type: 'switch-service';
  readonly service: ServiceName;
  readonly verb: 'stop' | 'start';
}
/** The full names of all images that the user treats as missing. */
export interface SetMissingImages {
  readonly type: 'set-missing-images';
  readonly images: readonly string[];
}
export type MachineMessage = PowerOff | PowerOn | KillContainer | SetMissingImages | JournalEntry | SwitchService;

export type ServiceName = 'containerd' | 'kubelet';

/** containerd tells the kubelet, by the end of their connection, that it is stopped. */
export interface RuntimeLost {
  readonly type: 'runtime-lost';
}

/** A machine that becomes a node. Quantities as in a Node's status. */
export interface MachineSpec {
  readonly name: string;
  readonly cpu: string;
  readonly memory: string;
  readonly pods: number;
  readonly zone: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly {
    readonly key: string;
    readonly value?: string;
    readonly effect: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';
  }[];
}

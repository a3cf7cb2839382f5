// A node as the scheduler sees it: its allocatable resources, and its pods with their requests, host ports and claims.
import type { Node } from '../api/generated/types.ts';
import { value } from '../api/quantity.ts';
import { Resources } from '../api/resource-amounts.ts';
import type { Labels } from '../api/selectors.ts';
import type { HostPort, PodInfo } from './pod-info.ts';

/** Marks the cache that may change an info in place. */
export interface Owner {
  readonly owner: true;
}

const NO_AMOUNTS = new Resources();
const NO_LABELS: Labels = {};
const NO_IMAGES: ReadonlySet<string> = new Set();
const NONE: readonly never[] = [];
const ANY_ADDRESS = '0.0.0.0';

/** By the list in a node's status, which most updates leave as it is. */
const imageNames = new WeakMap<object, ReadonlySet<string>>();

function imagesOf({ status }: Node): ReadonlySet<string> {
  if (!status?.images) return NO_IMAGES;
  let found = imageNames.get(status.images);
  if (!found) imageNames.set(status.images, (found = new Set(status.images.flatMap(({ names }) => names ?? []))));
  return found;
}

const sameNumber = (a: HostPort, b: HostPort): boolean => a.port === b.port && a.protocol === b.protocol;
const withoutPorts = (held: readonly HostPort[], freed: readonly HostPort[]): readonly HostPort[] =>
  held.filter((port) => !freed.some((each) => sameNumber(each, port) && each.ip === port.ip));

/** Only `pods` and `used` change in place. Everything else is replaced as a whole, so copies share it. */
export class NodeInfo {
  readonly pods: PodInfo[] = [];
  /** The sum of the pods' requests. */
  readonly used = new Resources();
  /** The node's allocatable amounts. */
  capacity = NO_AMOUNTS;
  allowedPodNumber = 0;
  nonZeroMilliCPU = 0;
  nonZeroMemory = 0;
  /** Undefined while only pods name this node. */
  node: Node | undefined = undefined;
  labels = NO_LABELS;
  images = NO_IMAGES;
  name: string;
  slot: number;
  owner: Owner;
  private ports: readonly HostPort[] = NONE;
  private claimKeys: readonly string[] = NONE;

  constructor(name: string, slot: number, owner: Owner) {
    this.name = name;
    this.slot = slot;
    this.owner = owner;
  }

  allocatable(resource: string): number {
    return this.capacity.get(resource);
  }

  requested(resource: string): number {
    return this.used.get(resource);
  }

  portInUse(wanted: HostPort): boolean {
    return this.ports.some(
      (held) => sameNumber(held, wanted) && (held.ip === wanted.ip || held.ip === ANY_ADDRESS || wanted.ip === ANY_ADDRESS),
    );
  }

  usesClaim(key: string): boolean {
    return this.claimKeys.includes(key);
  }

  setNode(node: Node): void {
    const { allocatable } = node.status ?? {};
    this.node = node;
    this.labels = node.metadata.labels ?? NO_LABELS;
    this.images = imagesOf(node);
    this.capacity = new Resources();
    this.capacity.addList(allocatable);
    this.allowedPodNumber = value(allocatable?.['pods'] ?? 0);
  }

  /** The pods stay until their own deletions arrive. */
  removeNode(): void {
    this.node = undefined;
    this.labels = NO_LABELS;
    this.images = NO_IMAGES;
  }

  addPod(info: PodInfo): void {
    this.pods.push(info);
    this.used.add(info.requests);
    this.nonZeroMilliCPU += info.nonZero.milliCPU;
    this.nonZeroMemory += info.nonZero.memory;
    if (info.hostPorts.length > 0) this.ports = this.ports.concat(info.hostPorts);
    if (info.claimKeys.length > 0) this.claimKeys = this.claimKeys.concat(info.claimKeys);
  }

  /** Frees the pod's host ports even if another pod names the same ones, as the real scheduler does. */
  remove(info: PodInfo): void {
    const { pods } = this;
    // Preemption mostly removes the pod that it has just added.
    const at = pods.at(-1) === info ? pods.length - 1 : pods.indexOf(info);
    if (at < 0) return;
    for (let i = at + 1; i < pods.length; i++) pods[i - 1] = pods[i] as PodInfo;
    pods.pop();
    this.used.add(info.requests, -1);
    this.nonZeroMilliCPU -= info.nonZero.milliCPU;
    this.nonZeroMemory -= info.nonZero.memory;
    if (info.hostPorts.length > 0) this.ports = withoutPorts(this.ports, info.hostPorts);
    if (info.claimKeys.length > 0) this.claimKeys = pods.flatMap(({ claimKeys }) => claimKeys);
  }

  removePod(key: string): PodInfo | undefined {
    const info = this.pods.findLast((each) => each.key === key);
    if (info) this.remove(info);
    return info;
  }

  /** Swaps in a version of a pod that takes the same from the node. Returns false if `before` is not here. */
  replacePod(before: PodInfo, after: PodInfo): boolean {
    const at = this.pods.indexOf(before);
    if (at >= 0) this.pods[at] = after;
    return at >= 0;
  }

  clone(owner: Owner): NodeInfo {
    const copy = new NodeInfo(this.name, this.slot, owner);
    copy.copyFrom(this);
    return copy;
  }

  /** Takes everything but the owner, and reuses this info's storage. */
  copyFrom(other: NodeInfo): void {
    for (let i = 0; i < other.pods.length; i++) this.pods[i] = other.pods[i] as PodInfo;
    this.pods.length = other.pods.length;
    this.used.clear();
    this.used.add(other.used);
    this.capacity = other.capacity;
    this.allowedPodNumber = other.allowedPodNumber;
    this.nonZeroMilliCPU = other.nonZeroMilliCPU;
    this.nonZeroMemory = other.nonZeroMemory;
    this.node = other.node;
    this.labels = other.labels;
    this.images = other.images;
    this.name = other.name;
    this.slot = other.slot;
    this.ports = other.ports;
    this.claimKeys = other.claimKeys;
  }
}

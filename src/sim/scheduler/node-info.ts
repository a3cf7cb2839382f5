// A node as the scheduler sees it: its allocatable resources, and its pods with their requests, host ports and claims.
import type { Node } from '../api/generated/types.ts';
import { value } from '../api/quantity.ts';
import { Resources } from '../api/resource-amounts.ts';
import type { Labels } from '../api/selectors.ts';
import type { HostPort, PodInfo } from './pod-info.ts';

/**
 * Identifies a scheduler cache, for copy-on-write. Cloned caches share their NodeInfos: a cache changes one in place only if it carries
 * that cache's token, and clones it first otherwise. Tokens are compared by identity.
 */
export interface CacheToken {
  readonly isCacheToken: true;
}

const NO_AMOUNTS = new Resources();
const NO_LABELS: Labels = {};
const NO_IMAGES: ReadonlySet<string> = new Set();
const NONE: readonly never[] = [];
const ANY_ADDRESS = '0.0.0.0';

/** Caches the image names by the identity of `status.images`, which most node updates keep. */
const imageNames = new WeakMap<object, ReadonlySet<string>>();

function imagesOf({ status }: Node): ReadonlySet<string> {
  if (!status?.images) return NO_IMAGES;
  let found = imageNames.get(status.images);
  if (!found) imageNames.set(status.images, (found = new Set(status.images.flatMap(({ names }) => names ?? []))));
  return found;
}

const samePortAndProtocol = (a: HostPort, b: HostPort): boolean => a.port === b.port && a.protocol === b.protocol;
const withoutPorts = (held: readonly HostPort[], freed: readonly HostPort[]): readonly HostPort[] =>
  held.filter((port) => !freed.some((each) => samePortAndProtocol(each, port) && each.ip === port.ip));

/** Only `pods` and `requestedTotals` change in place. Everything else is replaced as a whole, so copies share it. */
export class NodeInfo {
  readonly pods: PodInfo[] = [];
  /** The sum of the pods' requests. */
  readonly requestedTotals = new Resources();
  /** The node's `status.allocatable`. */
  allocatableTotals = NO_AMOUNTS;
  allowedPodNumber = 0;
  /** This and `nonZeroMemory` sum the requests for scoring, where a container without a request counts with a default. */
  nonZeroMilliCPU = 0;
  nonZeroMemory = 0;
  /** Undefined if pods are bound to a node that the cache has not seen yet, or that was deleted. */
  node: Node | undefined = undefined;
  labels = NO_LABELS;
  images = NO_IMAGES;
  name: string;
  /** The node's index in the cache's arrays. */
  slot: number;
  cacheToken: CacheToken;
  private ports: readonly HostPort[] = NONE;
  private claimKeys: readonly string[] = NONE;

  constructor(name: string, slot: number, cacheToken: CacheToken) {
    this.name = name;
    this.slot = slot;
    this.cacheToken = cacheToken;
  }

  allocatable(resource: string): number {
    return this.allocatableTotals.get(resource);
  }

  requested(resource: string): number {
    return this.requestedTotals.get(resource);
  }

  portInUse(wanted: HostPort): boolean {
    return this.ports.some(
      (held) => samePortAndProtocol(held, wanted) && (held.ip === wanted.ip || held.ip === ANY_ADDRESS || wanted.ip === ANY_ADDRESS),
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
    this.allocatableTotals = new Resources();
    this.allocatableTotals.addList(allocatable);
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
    this.requestedTotals.add(info.requests);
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
    this.requestedTotals.add(info.requests, -1);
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

  /** Replaces a pod with a version that has the same requests, host ports and claims. Returns false if `before` is not on the node. */
  replacePod(before: PodInfo, after: PodInfo): boolean {
    const at = this.pods.indexOf(before);
    if (at >= 0) this.pods[at] = after;
    return at >= 0;
  }

  clone(cacheToken: CacheToken): NodeInfo {
    const copy = new NodeInfo(this.name, this.slot, cacheToken);
    for (let i = 0; i < this.pods.length; i++) copy.pods[i] = this.pods[i] as PodInfo;
    copy.requestedTotals.add(this.requestedTotals);
    copy.allocatableTotals = this.allocatableTotals;
    copy.allowedPodNumber = this.allowedPodNumber;
    copy.nonZeroMilliCPU = this.nonZeroMilliCPU;
    copy.nonZeroMemory = this.nonZeroMemory;
    copy.node = this.node;
    copy.labels = this.labels;
    copy.images = this.images;
    copy.ports = this.ports;
    copy.claimKeys = this.claimKeys;
    return copy;
  }
}

import { prefixEnd } from '#lib/kubernetes/key-space.ts';
import { findCondition } from '#sim/api/conditions.ts';
import type { PodFidelity } from '#protocol/picture.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Node, Pod } from '#sim/api/generated/types.ts';
import { milliValue, value } from '#sim/api/quantity.ts';
import type { EtcdState } from '#sim/etcd/state.ts';
import type { EtcdEvent, KeyValue } from '#sim/wire/etcd.ts';
import { summariseObject, summaryKey } from './object-summary.ts';
import { type PictureKind, kindAt, customResourcePrefix } from './picture-kinds.ts';
import { isKubernetesKey, summarisePod } from './pod-summary.ts';
import type { NodeSummary, ObjectSummary, PictureChange, PodSummary } from '#protocol/index.ts';

const REGISTRY_START = '/registry/';
const EVENTS = '/registry/events/';
/** Leases and events change constantly and are not drawn. */
const HIDDEN_RESOURCES = [EVENTS, '/registry/leases/', '/registry/masterleases/'];
const isDrawn = ({ key }: KeyValue): boolean => !HIDDEN_RESOURCES.some((prefix) => key.startsWith(prefix));

/** A custom resource may have the plural of a core one. */
const isCore = ({ group, plural }: PictureKind, resource: string): boolean => group === '' && plural === resource;

type Change = Pick<EtcdEvent, 'kv'>;
type Machine = Pick<NodeSummary, 'up' | 'stopped'>;
type MachineOf = (node: string) => Machine;
type FidelityOf = (pod: Pod) => PodFidelity;
const isSameMachine = (a: Machine, b: Machine): boolean => a.up === b.up && a.stopped.join() === b.stopped.join();

/** With fewer objects, a seek sends the whole picture, which also refreshes the cells that depend on the time. */
const LARGE_PICTURE = 2_000;

/** Tracks what the page has been sent, so that each update carries only the difference. */
export class Picture {
  private reported = 0;
  /** The store of the last report. After a rewind, its log tells which objects have to be changed back. */
  private reportedStore: EtcdState['store'] | undefined;
  private hidden: readonly KeyValue[] = [];
  private hasJumped = false;
  private etcdKeys = new Map<string, string>();
  /** The last reported machine state of each node. */
  private machines = new Map<string, Machine>();

  /** Marks the next report as a jump along the same history. */
  jump(): void {
    if (this.etcdKeys.size < LARGE_PICTURE) this.reset();
    else this.hasJumped = true;
  }

  /** Makes the next report a whole picture. */
  reset(): void {
    this.reported = 0;
    this.etcdKeys.clear();
    this.machines.clear();
  }

  /** Returns the etcd key for a page key such as `deployments.apps/default/web`. */
  etcdKeyOf(key: string): string | undefined {
    return this.etcdKeys.get(key);
  }

  keys(): IterableIterator<string> {
    return this.etcdKeys.keys();
  }

  /** @param hidden a version of each object that `etcd` holds in an earlier version than its log has */
  change(etcd: EtcdState, nowMs: number, machineOf: MachineOf, fidelityOf: FidelityOf, hidden: readonly KeyValue[] = []): PictureChange {
    const { store } = etcd;
    const held = [...this.hidden, ...hidden].filter(isDrawn).map((kv) => ({ kv }));
    const events = this.reported === 0 ? undefined : this.eventsSinceReport(store)?.concat(held);
    this.hidden = hidden;
    const isJump = this.hasJumped;
    // Start again if compaction has removed the changes.
    if (!events) this.reset();
    const out = new Collector(nowMs, machineOf, this.etcdKeys, store, fidelityOf);
    for (const kv of events ? changedBy(events, etcd) : drawnObjects(etcd)) out.put(kv);
    for (const kv of events ? removedBy(events, etcd) : []) out.remove(kv);
    for (const name of this.changedMachines(machineOf)) out.putNode(store.get(`/registry/minions/${name}`)?.value);
    for (const node of out.nodes.keys()) this.machines.set(node, machineOf(node));
    for (const node of out.removedNodes) this.machines.delete(node);
    this.reported = store.revision;
    this.reportedStore = store;
    this.hasJumped = false;
    return { ...out.result(isJump || !events, store.revision), ...(isJump && events && { isDifference: true }) };
  }

  /** Returns the changes between the last report and the store, which may be earlier or later. */
  private eventsSinceReport(store: EtcdState['store']): readonly Change[] | undefined {
    const later = this.hasJumped && store.revision < this.reported ? this.reportedStore : store;
    const since = this.hasJumped ? Math.min(store.revision, this.reported) : this.reported;
    return later?.eventsSince(REGISTRY_START, since + 1)?.filter(({ kv }) => isDrawn(kv));
  }

  private changedMachines(machineOf: MachineOf): readonly string[] {
    return [...this.machines].filter(([node, before]) => !isSameMachine(machineOf(node), before)).map(([node]) => node);
  }
}

function changedBy(events: readonly Change[], etcd: EtcdState): readonly KeyValue[] {
  const keys = new Set(events.map(({ kv }) => kv.key));
  // A change to a CRD may change the table cells of its custom resources.
  for (const { kv } of events) for (const key of keysBelow(etcd, customResourcePrefix(kv))) keys.add(key);
  return [...keys].map((key) => etcd.store.get(key)).filter((kv) => kv !== undefined);
}

function removedBy(events: readonly Change[], { store }: EtcdState): Iterable<KeyValue> {
  return new Map(events.filter(({ kv }) => !store.get(kv.key)).map(({ kv }) => [kv.key, kv])).values();
}

/** Reads around the events, which are most of a large cluster's keys. */
function drawnObjects({ store }: EtcdState): readonly KeyValue[] {
  const before = store.range(REGISTRY_START, EVENTS, 0, 0).kvs;
  return before.concat(store.range(prefixEnd(EVENTS), prefixEnd(REGISTRY_START), 0, 0).kvs).filter(isDrawn);
}

function keysBelow({ store }: EtcdState, prefix: string | undefined): readonly string[] {
  return prefix === undefined ? [] : store.range(prefix, `${prefix.slice(0, -1)}0`, 0, 0).kvs.map(({ key }) => key);
}

class Collector {
  readonly pods = new Map<string, PodSummary>();
  readonly nodes = new Map<string, NodeSummary>();
  readonly objects = new Map<string, ObjectSummary>();
  readonly removedPods: string[] = [];
  readonly removedNodes: string[] = [];
  readonly removedObjects: string[] = [];
  private readonly nowMs: number;
  private readonly machineOf: MachineOf;
  private readonly etcdKeys: Map<string, string>;
  private readonly store: EtcdState['store'];
  private readonly fidelityOf: FidelityOf;

  constructor(nowMs: number, machineOf: MachineOf, etcdKeys: Map<string, string>, store: EtcdState['store'], fidelityOf: FidelityOf) {
    this.fidelityOf = fidelityOf;
    this.nowMs = nowMs;
    this.machineOf = machineOf;
    this.etcdKeys = etcdKeys;
    this.store = store;
  }

  put(kv: KeyValue): void {
    const kind = kindAt(kv, this.store);
    if (!kind) return;
    this.etcdKeys.set(summaryKey(kind, kv.value), kv.key);
    if (isCore(kind, 'pods')) {
      const pod = summarisePod(kv.value as Pod, this.fidelityOf(kv.value as Pod));
      this.pods.set(pod.key, pod);
    } else if (isCore(kind, 'nodes')) this.putNode(kv.value);
    else this.putObject(kv, summariseObject(kind, kv.value, this.nowMs));
  }

  private putObject({ key, createRevision }: KeyValue, summary: ObjectSummary): void {
    this.objects.set(key, summary.revision === undefined ? summary : { ...summary, createRevision });
  }

  putNode(node: ApiObject | undefined): void {
    if (!node) return;
    this.nodes.set(node.metadata.name ?? '', summariseNode(node as Node, this.machineOf(node.metadata.name ?? '')));
  }

  remove(kv: KeyValue): void {
    const kind = kindAt(kv, this.store);
    if (!kind) return;
    const { namespace = '', name = '' } = kv.value.metadata;
    if (isCore(kind, 'pods')) this.removedPods.push(`${namespace}/${name}`);
    else if (isCore(kind, 'nodes')) this.removedNodes.push(name);
    else this.removedObjects.push(summaryKey(kind, kv.value));
    this.etcdKeys.delete(summaryKey(kind, kv.value));
  }

  result(full: boolean, revision: number): PictureChange {
    return {
      full,
      revision,
      pods: [...this.pods.values()],
      nodes: [...this.nodes.values()],
      objects: [...this.objects.values()],
      removedPods: this.removedPods,
      removedNodes: this.removedNodes,
      removedObjects: this.removedObjects,
    };
  }
}

export function summariseNode(node: Node, machine: Machine): NodeSummary {
  const { metadata, spec, status } = node;
  const allocatable = status?.allocatable ?? {};
  const ready = findCondition(status?.conditions, 'Ready')?.status;
  return {
    name: metadata.name ?? '',
    ready: ready === 'True' || ready === 'False' ? ready : 'Unknown',
    ...machine,
    unschedulable: spec?.unschedulable ?? false,
    taints: (spec?.taints ?? []).map((taint) => `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`),
    labels: Object.entries(metadata.labels ?? {}).flatMap(([key, text]) => (isKubernetesKey(key) ? [] : `${key}=${text}`)),
    zone: metadata.labels?.['topology.kubernetes.io/zone'] ?? '',
    cpuMilli: milliValue(allocatable['cpu'] ?? 0),
    memoryBytes: value(allocatable['memory'] ?? 0),
    maxPods: value(allocatable['pods'] ?? 0),
    images: status?.images?.length ?? 0,
  };
}

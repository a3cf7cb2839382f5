// Groups scheduled pods by the properties that inter-pod affinity and spreading use: namespace, labels, affinity and whether they are
// terminating. A selector is then matched once per group, whereas the real scheduler visits every pod in every cycle.
import type { PodInfo } from './pod-info.ts';
import { hasAffinity } from './pod-info.ts';
import type { Topology } from './topology-index.ts';

/** A group's pods, counted by the domains of one revision of a topology. */
class DomainTotals {
  readonly topology: Topology;
  readonly revision: number;
  readonly byDomain: Int32Array;
  /** The number of pods that are in any domain. */
  pods = 0;

  constructor(group: PodGroup, topology: Topology) {
    this.topology = topology;
    this.revision = topology.revision;
    this.byDomain = new Int32Array(topology.values.length);
    for (const [i, slot] of group.slots.entries()) this.add(slot, group.counts[i] ?? 0);
  }

  add(slot: number, pods: number): void {
    const id = this.topology.idAt(slot);
    if (id < 0) return;
    this.byDomain[id] = (this.byDomain[id] ?? 0) + pods;
    this.pods += pods;
  }
}

/** Equal pods, counted per node: `counts[i]` of them are on the node with `slots[i]`. */
export class PodGroup {
  /** One pod that stands for the whole group when selectors are matched. */
  readonly sample: PodInfo;
  readonly slots: number[] = [];
  readonly counts: number[] = [];
  private readonly position = new Map<number, number>();
  private domainTotals: DomainTotals[] | undefined = undefined;

  constructor(sample: PodInfo) {
    this.sample = sample;
  }

  /** From the first call on, the totals follow the group's pods. They are counted anew once a node has changed its domain. */
  totalsFor(topology: Topology): DomainTotals {
    const known = this.domainTotals?.find((totals) => totals.topology === topology);
    if (known?.revision === topology.revision) return known;
    const fresh = new DomainTotals(this, topology);
    this.domainTotals = [fresh, ...(this.domainTotals ?? []).filter((totals) => totals !== known)];
    return fresh;
  }

  add(slot: number): void {
    this.domainTotals?.forEach((totals) => totals.add(slot, 1));
    const at = this.position.get(slot);
    if (at !== undefined) {
      this.counts[at] = (this.counts[at] ?? 0) + 1;
      return;
    }
    this.position.set(slot, this.slots.length);
    this.slots.push(slot);
    this.counts.push(1);
  }

  remove(slot: number): void {
    const at = this.position.get(slot);
    if (at === undefined) return;
    this.domainTotals?.forEach((totals) => totals.add(slot, -1));
    const left = (this.counts[at] ?? 0) - 1;
    if (left > 0) {
      this.counts[at] = left;
      return;
    }
    const lastSlot = this.slots.pop();
    const lastCount = this.counts.pop();
    this.position.delete(slot);
    if (lastSlot === undefined || lastCount === undefined || lastSlot === slot) return;
    this.slots[at] = lastSlot;
    this.counts[at] = lastCount;
    this.position.set(lastSlot, at);
  }
}

const NO_GROUPS: ReadonlySet<PodGroup> = new Set();

export class PodGroups {
  private readonly groups = new Map<string, PodGroup>();
  private readonly byNamespace = new Map<string, Set<PodGroup>>();
  /** Groups of pods with any inter-pod affinity or anti-affinity. */
  readonly withAffinity = new Set<PodGroup>();
  readonly withRequiredAntiAffinity = new Set<PodGroup>();

  add(info: PodInfo, slot: number): void {
    const group = this.groups.get(info.groupKey) ?? this.create(info);
    group.add(slot);
  }

  remove(info: PodInfo, slot: number): void {
    const group = this.groups.get(info.groupKey);
    if (group === undefined) return;
    group.remove(slot);
    if (group.slots.length === 0) this.drop(group);
  }

  inNamespace(namespace: string): ReadonlySet<PodGroup> {
    return this.byNamespace.get(namespace) ?? NO_GROUPS;
  }

  all(): IterableIterator<PodGroup> {
    return this.groups.values();
  }

  private create(info: PodInfo): PodGroup {
    const group = new PodGroup(info);
    this.groups.set(info.groupKey, group);
    const siblings = this.byNamespace.get(info.namespace);
    if (siblings === undefined) this.byNamespace.set(info.namespace, new Set([group]));
    else siblings.add(group);
    if (hasAffinity(info)) this.withAffinity.add(group);
    if (info.requiredAntiAffinity.length > 0) this.withRequiredAntiAffinity.add(group);
    return group;
  }

  private drop(group: PodGroup): void {
    this.groups.delete(group.sample.groupKey);
    this.withAffinity.delete(group);
    this.withRequiredAntiAffinity.delete(group);
    const siblings = this.byNamespace.get(group.sample.namespace);
    siblings?.delete(group);
    if (siblings?.size === 0) this.byNamespace.delete(group.sample.namespace);
  }
}

// Weighted numbers of pods in the domains of a topology.
import type { PodGroup } from './pod-groups.ts';
import type { Topology } from './topology-index.ts';

/** A group on at least this many nodes is read from its own counts by domain, instead of being added up node by node. */
const LARGE_GROUP_NODES = 64;
/** Limits the arrays in `parts`, because `at` reads each of them for every node. */
const MAX_PARTS = 4;

/** Pod counts by domain id, and the weight of each of those pods. */
interface Part {
  readonly byDomain: Int32Array;
  weight: number;
}

/**
 * A few large groups are read from the counts that they keep up to date, so a large Deployment costs a cycle no more than a small one.
 * Everything else is added up in `rest`. The sums are valid until the cache changes.
 */
export class DomainSums {
  readonly topology: Topology;
  /** The number of pods that fell in any domain, whatever their weight. */
  pods = 0;
  private readonly parts: Part[] = [];
  private rest: Int32Array | undefined = undefined;

  constructor(topology: Topology) {
    this.topology = topology;
  }

  /** The sum in the domain of the node in that slot; 0 if the node is in none. */
  at(slot: number): number {
    const id = this.topology.idAt(slot);
    if (id < 0) return 0;
    const { parts } = this;
    let sum = 0;
    for (let i = 0; i < parts.length; i++) {
      const { byDomain, weight } = parts[i] as Part;
      sum += weight * (byDomain[id] ?? 0);
    }
    return sum;
  }

  addGroup(group: PodGroup, weight: number): void {
    const { slots, counts } = group;
    if (slots.length < LARGE_GROUP_NODES || this.parts.length >= MAX_PARTS) {
      for (let i = 0; i < slots.length; i++) this.add(slots[i] ?? 0, counts[i] ?? 0, weight);
      return;
    }
    const { byDomain, pods } = group.totalsFor(this.topology);
    const known = this.parts.find((part) => part.byDomain === byDomain);
    if (known) known.weight += weight;
    else this.parts.push({ byDomain, weight });
    this.pods += pods;
  }

  /** A negative number of pods takes them away again. */
  add(slot: number, pods: number, weight: number): void {
    const id = this.topology.idAt(slot);
    if (id < 0) return;
    if (!this.rest) {
      this.rest = new Int32Array(this.topology.values.length);
      this.parts.push({ byDomain: this.rest, weight: 1 });
    }
    this.rest[id] = (this.rest[id] ?? 0) + pods * weight;
    this.pods += pods;
  }
}

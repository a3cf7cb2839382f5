// Scores the feasible nodes under a pod's ScheduleAnyway constraints. The fewer matching pods in a node's domains, the better.
//
// Example: with maxSkew 1 and two zones, a pod weighs ln(2 + 2) = 1.39. Zones with 1 and 3 matching pods get the raw scores 1 and 4, which
// are normalised to 100 × (4 + 1 − 1) / 4 = 100 and 100 × (4 + 1 − 4) / 4 = 25.
import type { ScoreTerm } from './framework/attempt.ts';
import type { Handle } from './framework/plugin.ts';
import { MAX_NODE_SCORE } from './framework/plugin.ts';
import { DomainCounts, hasAllTopologyKeys, mapRulesWithPodCounts } from './spread-counts.ts';
import type { SpreadRule } from './spread-rules.ts';
import { HOSTNAME } from './spread-rules.ts';
import type { Topology } from './topology-index.ts';

/** One rule's share of the raw score. */
interface Term {
  readonly rule: SpreadRule;
  readonly topology: Topology;
  readonly podsPerSlot: Int32Array;
  /** Undefined if every node is a domain of its own. */
  readonly counts: DomainCounts | undefined;
  /** The weight of one pod, which grows with the number of domains to choose from. */
  readonly factor: number;
}

const podsInDomain = ({ counts, podsPerSlot }: Term, slot: number, domain: number): number =>
  counts === undefined ? (podsPerSlot[slot] ?? 0) : counts.podsIn(domain);

/** Counts the distinct values of a label on these nodes. A missing label is one more value. */
function countValues(topology: Topology, slots: Int32Array): number {
  const isSeen = new Uint8Array(topology.values.length + 1);
  let count = 0;
  for (let i = 0; i < slots.length; i++) {
    const at = topology.idAt(slots[i] ?? 0) + 1;
    if (isSeen[at] === 0) count++;
    isSeen[at] = 1;
  }
  return count;
}

export class SpreadScorer {
  /** A node that lacks the label of one of these topologies is ignored, and scores 0. */
  private readonly required: readonly Topology[];
  private readonly terms: readonly Term[];
  private lowest = Infinity;
  private highest = 0;

  constructor(handle: Handle, namespace: string, rules: readonly SpreadRule[], required: readonly Topology[], feasible: Int32Array) {
    const scored = required.length === 0 ? feasible : feasible.filter((slot) => hasAllTopologyKeys(required, slot));
    this.required = required;
    this.terms = mapRulesWithPodCounts(handle, namespace, rules, (rule, podsPerSlot) => {
      const topology = handle.cache.topology(rule.topologyKey);
      const counts = rule.topologyKey === HOSTNAME ? undefined : new DomainCounts(handle.cache, rule, required, podsPerSlot);
      const domains = counts ? countValues(topology, scored) : scored.length;
      return { rule, topology, podsPerSlot, counts, factor: Math.log(2 + domains) };
    });
  }

  /** Writes each node's raw score to `scores`, and notes the range that `normalize` needs. */
  score(slots: Int32Array, scores: Float64Array): void {
    const { terms, required } = this;
    for (let i = 0; i < slots.length; i++) {
      const slot = slots[i] ?? 0;
      scores[i] = 0;
      if (!hasAllTopologyKeys(required, slot)) continue;
      let sum = 0;
      for (const term of terms) {
        const domain = term.topology.idAt(slot);
        if (domain >= 0) sum += podsInDomain(term, slot, domain) * term.factor + (term.rule.maxSkew - 1);
      }
      const raw = Math.round(sum);
      scores[i] = raw;
      if (raw < this.lowest) this.lowest = raw;
      if (raw > this.highest) this.highest = raw;
    }
  }

  /** Reverses and scales the raw scores, so that the lowest becomes 100. */
  normalize(slots: Int32Array, scores: Float64Array): void {
    const { lowest, highest, required } = this;
    for (let i = 0; i < slots.length; i++) {
      const reversed = highest + lowest - (scores[i] ?? 0);
      const score = highest === 0 ? MAX_NODE_SCORE : Math.trunc((MAX_NODE_SCORE * reversed) / highest);
      scores[i] = hasAllTopologyKeys(required, slots[i] ?? 0) ? score : 0;
    }
  }

  explain(slot: number): readonly ScoreTerm[] {
    if (!hasAllTopologyKeys(this.required, slot)) return [{ code: 'ignored', params: {} }];
    return this.terms.flatMap((term) => {
      const { rule, topology, factor } = term;
      const id = topology.idAt(slot);
      const domain = topology.values[id];
      if (domain === undefined) return [];
      const params = { topologyKey: rule.topologyKey, domain, count: podsInDomain(term, slot, id), factor, maxSkew: rule.maxSkew };
      return [{ code: 'domain', params }];
    });
  }
}

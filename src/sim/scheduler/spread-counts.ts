// Counts the pods that a topology spread rule selects in each of its domains, such as zones.
import { jsonEqual } from '../api/json-equal.ts';
import type { SchedulerCache } from './cache.ts';
import type { Handle } from './framework/plugin.ts';
import type { NodeInfo } from './node-info.ts';
import type { SpreadRule } from './spread-rules.ts';
import { matchingPodsPerSlot } from './spread-rules.ts';
import type { Topology } from './topology-index.ts';

/** Whether the node in this slot has a label for each of the topologies. A domain id of -1 means that the label is missing. */
export function hasAllTopologyKeys(topologies: readonly Topology[], slot: number): boolean {
  for (let i = 0; i < topologies.length; i++) if (topologies[i]?.idAt(slot) === -1) return false;
  return true;
}

export class DomainCounts {
  readonly rule: SpreadRule;
  readonly topology: Topology;
  /** Only nodes that have the label of each of these topologies are counted. Empty when scoring with the system's default constraints. */
  private readonly required: readonly Topology[];
  /** By domain id. */
  private readonly pods: Int32Array;
  /** By domain id, 1 if the domain has an eligible node. */
  private readonly isEligibleDomain: Uint8Array;
  private readonly hasEnoughDomains: boolean;
  private lowest: number;
  /** How many eligible domains hold each number of pods. Lets `adjust` follow the lowest count without visiting the domains. */
  private histogram: Map<number, number> | undefined = undefined;

  constructor(cache: SchedulerCache, rule: SpreadRule, required: readonly Topology[], podsPerSlot: Int32Array) {
    this.rule = rule;
    this.required = required;
    this.topology = cache.topology(rule.topologyKey);
    const { ids, values } = this.topology;
    const pods = new Int32Array(values.length);
    const isEligibleDomain = new Uint8Array(values.length);
    this.pods = pods;
    this.isEligibleDomain = isEligibleDomain;
    const slots = Math.min(ids.length, podsPerSlot.length);
    for (let slot = 0; slot < slots; slot++) {
      const domain = ids[slot] ?? -1;
      const podsOnNode = podsPerSlot[slot] ?? 0;
      // Most nodes add nothing to a domain that is already eligible, so the rule is not asked about them.
      if (domain < 0 || (podsOnNode === 0 && isEligibleDomain[domain] === 1)) continue;
      if (!hasAllTopologyKeys(required, slot) || !(rule.areAllEligible || rule.isEligible(cache.at(slot)))) continue;
      pods[domain] = (pods[domain] ?? 0) + podsOnNode;
      isEligibleDomain[domain] = 1;
    }
    let domains = 0;
    let lowest = 0;
    for (let domain = 0; domain < pods.length; domain++) {
      if (isEligibleDomain[domain] !== 1) continue;
      const count = pods[domain] ?? 0;
      if (domains === 0 || count < lowest) lowest = count;
      domains++;
    }
    this.hasEnoughDomains = domains >= rule.minDomains;
    this.lowest = lowest;
  }

  /** The count that skew is measured from: the fewest pods in an eligible domain, or 0 if there are fewer domains than `minDomains`. */
  get globalMinimum(): number {
    return this.hasEnoughDomains ? this.lowest : 0;
  }

  podsIn(domain: number): number {
    return this.pods[domain] ?? 0;
  }

  /** Counts one pod more or less on the node. The caller checks that the rule selects the pod. */
  adjust(node: NodeInfo, step: 1 | -1): void {
    if (!hasAllTopologyKeys(this.required, node.slot) || !this.rule.isEligible(node)) return;
    if (this.histogram === undefined) this.buildHistogram();
    const domain = this.topology.idAt(node.slot);
    const from = this.podsIn(domain);
    const to = from + step;
    this.pods[domain] = to;
    this.updateHistogram(to, 1);
    const domainsWithOldCount = this.updateHistogram(from, -1);
    const wasOnlyLowest = from === this.lowest && domainsWithOldCount === 0;
    if (to < this.lowest || wasOnlyLowest) this.lowest = to;
  }

  private buildHistogram(): void {
    this.pods.forEach((pods, domain) => {
      if (this.isEligibleDomain[domain] === 1) this.updateHistogram(pods, 1);
    });
  }

  /** Changes the number of domains that hold this many pods, and returns the new number. */
  private updateHistogram(pods: number, change: number): number {
    this.histogram ??= new Map();
    const domains = (this.histogram.get(pods) ?? 0) + change;
    this.histogram.set(pods, domains);
    return domains;
  }
}

/** Calls `build` with each rule and its matching pods by node slot. Neighbouring rules with equal selectors share one count. */
export function mapRulesWithPodCounts<T>(
  handle: Handle,
  namespace: string,
  rules: readonly SpreadRule[],
  build: (rule: SpreadRule, podsPerSlot: Int32Array) => T,
): readonly T[] {
  let podsPerSlot: Int32Array | undefined;
  return rules.map((rule, at) => {
    if (!podsPerSlot || !jsonEqual(rule.selector, rules[at - 1]?.selector))
      podsPerSlot = matchingPodsPerSlot(handle, namespace, rule.selector);
    return build(rule, podsPerSlot);
  });
}

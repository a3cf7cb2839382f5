// The two scores that look at a node's resources: how full the pod would leave it (fit), and how evenly used (balance).
import { isScalarResource } from '../api/resource-requests.ts';
import type { ScoreTerm } from './framework/attempt.ts';
import type { NodeInfo } from './node-info.ts';
import type { ResourceSpec, ScoringStrategy, ScoringStrategyType, UtilizationShapePoint } from './plugin-args.ts';

/** `amounts` has the pod's request for each configured resource. */
interface Scorer {
  score(node: NodeInfo, amounts: readonly number[]): number;
  explain(node: NodeInfo, amounts: readonly number[]): readonly ScoreTerm[];
}

/** One resource on the node that is being scored. `used` is requested by the node's pods, and `wanted` by the incoming pod. */
interface Usage extends ResourceSpec {
  /** Counts only for a pod that asks for it. */
  readonly isOptional: boolean;
  /** The node's allocatable amount, or 0 if the resource is not scored. */
  capacity: number;
  used: number;
  wanted: number;
}

/** Returns a function that measures a node. It reuses its result, because it runs for every node and pod. */
function usageReader(
  resources: readonly ResourceSpec[],
  usedOn: (node: NodeInfo, resource: string) => number,
): (node: NodeInfo, amounts: readonly number[]) => readonly Usage[] {
  const usages = resources.map(({ name, weight }): Usage => ({
    name,
    weight,
    isOptional: isScalarResource(name),
    capacity: 0,
    used: 0,
    wanted: 0,
  }));
  return (node, amounts) => {
    for (let at = 0; at < usages.length; at++) {
      const usage = usages[at] as Usage;
      usage.wanted = amounts[at] ?? 0;
      usage.capacity = usage.isOptional && usage.wanted === 0 ? 0 : node.allocatable(usage.name);
      usage.used = usedOn(node, usage.name);
    }
    return usages;
  };
}

const isScored = ({ capacity }: Usage): boolean => capacity !== 0;
const percentFull = ({ used, wanted, capacity }: Usage): number => Math.trunc((Math.min(used + wanted, capacity) * 100) / capacity);
const percentFree = ({ used, wanted, capacity }: Usage): number => Math.trunc((Math.max(0, capacity - (used + wanted)) * 100) / capacity);

/** A strategy reads a percentage for each resource. RequestedToCapacityRatio maps it to a score through the configured shape. */
const STRATEGIES: Readonly<Record<ScoringStrategyType, { readonly read: (usage: Usage) => number; readonly isShaped: boolean }>> = {
  LeastAllocated: { read: percentFree, isShaped: false },
  MostAllocated: { read: percentFull, isShaped: false },
  RequestedToCapacityRatio: { read: percentFull, isShaped: true },
};

/** The shape's score, from 0 to 100, for each whole percentage. */
function interpolateShape(shape: readonly UtilizationShapePoint[]): readonly number[] {
  return Array.from({ length: 101 }, (_, percent) => {
    const left = shape.findLast(({ utilization }) => utilization < percent);
    const right = shape.find(({ utilization }) => utilization >= percent);
    if (!left || !right) return 10 * ((left ?? right)?.score ?? 0);
    const rise = 10 * (right.score - left.score);
    const width = right.utilization - left.utilization;
    return 10 * left.score + Math.trunc((rise * (percent - left.utilization)) / width);
  });
}

const usedWithDefaults = (node: NodeInfo, resource: string): number =>
  resource === 'cpu' ? node.nonZeroMilliCPU : resource === 'memory' ? node.nonZeroMemory : node.requested(resource);

/**
 * Scores a node by the weighted mean of its resources' scores.
 *
 * Example: with the pod, 25% of the CPU and 50% of the memory are requested. At equal weights, LeastAllocated gives (75 + 50) / 2 = 62 and
 * MostAllocated (25 + 50) / 2 = 37, both rounded down.
 */
export function fitScorer({ type, resources, requestedToCapacityRatio }: ScoringStrategy): Scorer {
  const { read, isShaped } = STRATEGIES[type];
  const measure = usageReader(resources, usedWithDefaults);
  const curve = isShaped ? interpolateShape(requestedToCapacityRatio?.shape ?? []) : [];
  const scoreOf = isShaped ? (usage: Usage): number => curve[read(usage)] ?? 0 : read;
  const round = isShaped ? Math.round : Math.trunc;
  return {
    score(node, amounts) {
      let sum = 0;
      let weights = 0;
      for (const usage of measure(node, amounts)) {
        if (!isScored(usage)) continue;
        const score = scoreOf(usage);
        sum += score * usage.weight;
        if (score > 0 || !isShaped) weights += usage.weight;
      }
      return weights === 0 ? 0 : round(sum / weights);
    },
    explain: (node, amounts) =>
      measure(node, amounts)
        .filter(isScored)
        .map((usage): ScoreTerm => {
          const { name: resource, used, wanted, capacity, weight } = usage;
          const params = { resource, requested: used + wanted, capacity, weight, score: scoreOf(usage) };
          return { code: type, params: isShaped ? { ...params, utilization: read(usage) } : params };
        }),
  };
}

/**
 * Scores a node by how the pod changes its balance. No change scores 75.
 *
 * Example: 25% of the CPU and 75% of the memory are requested, a balance of 75. A pod that brings the CPU to 75% raises the balance to 100,
 * and scores 50 + (50 + 25) / 2 = 87, rounded down.
 */
export function balanceScorer(resources: readonly ResourceSpec[]): Scorer {
  const measure = usageReader(resources, (node, resource) => node.requested(resource));
  const shares = new Float64Array(resources.length);
  /** 100 if all resources are equally full, less by the standard deviation of the fractions that are requested. */
  const balance = (usages: readonly Usage[], when: 'beforePod' | 'afterPod'): number => {
    let count = 0;
    let sum = 0;
    for (const usage of usages) {
      if (!isScored(usage)) continue;
      const requested = when === 'afterPod' ? usage.used + usage.wanted : usage.used;
      const share = Math.min(1, requested / usage.capacity);
      shares[count++] = share;
      sum += share;
    }
    let squares = 0;
    for (let at = 0; at < count; at++) {
      // Each of two shares is half their distance from the mean. Going through the mean would round differently.
      const distance = count === 2 ? ((shares[0] ?? 0) - (shares[1] ?? 0)) / 2 : (shares[at] ?? 0) - sum / count;
      squares += distance * distance;
    }
    const standardDeviation = Math.sqrt(squares / Math.max(1, count));
    return Math.trunc((1 - standardDeviation) * 100);
  };
  return {
    score(node, amounts) {
      const usages = measure(node, amounts);
      const improvement = balance(usages, 'afterPod') - balance(usages, 'beforePod');
      return 50 + Math.trunc((50 + improvement) / 2);
    },
    explain(node, amounts) {
      const usages = measure(node, amounts).filter(isScored);
      return [
        ...usages.map(({ name: resource, used, wanted, capacity }): ScoreTerm => ({
          code: 'share',
          params: { resource, used, wanted, capacity },
        })),
        { code: 'balance', params: { before: balance(usages, 'beforePod'), after: balance(usages, 'afterPod') } },
      ];
    },
  };
}

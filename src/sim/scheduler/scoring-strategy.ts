// The scoring strategies of NodeResourcesFit, and the balance score of NodeResourcesBalancedAllocation. The real code uses truncating int64
// arithmetic; products here stay below 2^53 for up to 80 TB.
import type { ScoreTerm } from './framework/attempt.ts';
import { MAX_NODE_SCORE } from './framework/plugin.ts';
import type { NodeInfo } from './node-info.ts';
import type { ResourceSpec, ScoringStrategy, UtilizationShapePoint } from './plugin-args.ts';
import { isScalarResource } from '../api/resource-requests.ts';

const MAX_UTILIZATION = 100;
const MAX_CUSTOM_SCORE = 10;

function leastRequested(requested: number, capacity: number): number {
  if (capacity === 0 || requested > capacity) return 0;
  return Math.trunc(((capacity - requested) * MAX_NODE_SCORE) / capacity);
}

function mostRequested(requested: number, capacity: number): number {
  if (capacity === 0) return 0;
  return Math.trunc((Math.min(requested, capacity) * MAX_NODE_SCORE) / capacity);
}

/** Interpolates linearly between the shape's points (helper.BuildBrokenLinearFunction). */
function brokenLine(shape: readonly UtilizationShapePoint[], utilization: number): number {
  const scale = MAX_NODE_SCORE / MAX_CUSTOM_SCORE;
  let before: UtilizationShapePoint | undefined;
  for (const point of shape) {
    if (utilization <= point.utilization) {
      if (before === undefined) return point.score * scale;
      const rise = (point.score - before.score) * scale * (utilization - before.utilization);
      return before.score * scale + Math.trunc(rise / (point.utilization - before.utilization));
    }
    before = point;
  }
  return (before?.score ?? 0) * scale;
}

/** Returns the utilisation as a whole percentage. */
function utilization(requested: number, capacity: number): number {
  return capacity === 0 || requested > capacity ? MAX_UTILIZATION : Math.trunc((requested * MAX_UTILIZATION) / capacity);
}

export interface FitScorer {
  /** `amounts[i]` is the pod's request for `resources[i]`. */
  score(node: NodeInfo, amounts: readonly number[]): number;
  /** Returns the score of each scored resource. */
  explain(node: NodeInfo, amounts: readonly number[]): readonly ScoreTerm[];
}

/** cpu and memory count 100m and 200Mi for containers without requests. */
function nonZeroRequested(node: NodeInfo, resource: string): number {
  if (resource === 'cpu') return node.nonZeroMilliCPU;
  return resource === 'memory' ? node.nonZeroMemory : node.requested(resource);
}

/** Whether a resource is scored: the node must have it and, if it is an extended resource, the pod must request it. */
function isResourceScored(resource: string, capacity: number, amount: number): boolean {
  return capacity !== 0 && (amount !== 0 || !isScalarResource(resource));
}

export function fitScorer(strategy: ScoringStrategy): FitScorer {
  const { resources, type } = strategy;
  const shape = strategy.requestedToCapacityRatio?.shape ?? [];
  const ofResource =
    type === 'LeastAllocated'
      ? leastRequested
      : type === 'MostAllocated'
        ? mostRequested
        : (requested: number, capacity: number) => brokenLine(shape, utilization(requested, capacity));
  const byRatio = type === 'RequestedToCapacityRatio';
  return {
    score(node, amounts) {
      let sum = 0;
      let weights = 0;
      for (let i = 0; i < resources.length; i++) {
        const { name, weight } = resources[i] ?? { name: '', weight: 0 };
        const amount = amounts[i] ?? 0;
        const capacity = node.allocatable(name);
        if (!isResourceScored(name, capacity, amount)) continue;
        const score = ofResource(nonZeroRequested(node, name) + amount, capacity);
        // With RequestedToCapacityRatio, a resource that scores 0 is left out of the weighted average.
        if (byRatio && score <= 0) continue;
        sum += score * weight;
        weights += weight;
      }
      if (weights === 0) return 0;
      return byRatio ? Math.round(sum / weights) : Math.trunc(sum / weights);
    },
    explain: (node, amounts) =>
      resources.flatMap(({ name, weight }, i) => {
        const capacity = node.allocatable(name);
        if (!isResourceScored(name, capacity, amounts[i] ?? 0)) return [];
        const requested = nonZeroRequested(node, name) + (amounts[i] ?? 0);
        return [
          {
            code: type,
            params: {
              resource: name,
              requested,
              capacity,
              weight,
              score: ofResource(requested, capacity),
              ...(byRatio && { utilization: utilization(requested, capacity) }),
            },
          },
        ];
      }),
  };
}

/** 100 × (1 − standard deviation of the first `count` shares in use). */
function balance(fractions: Float64Array, count: number): number {
  let deviation = 0;
  if (count === 2) deviation = Math.abs(((fractions[0] ?? 0) - (fractions[1] ?? 0)) / 2);
  else if (count > 2) {
    let sum = 0;
    for (let i = 0; i < count; i++) sum += fractions[i] ?? 0;
    const mean = sum / count;
    let squares = 0;
    for (let i = 0; i < count; i++) squares += ((fractions[i] ?? 0) - mean) ** 2;
    deviation = Math.sqrt(squares / count);
  }
  return Math.trunc((1 - deviation) * MAX_NODE_SCORE);
}

export interface BalanceScorer {
  /** Scores the change in the node's balance, where 75 means no change (as in 1.36). */
  score(node: NodeInfo, amounts: readonly number[]): number;
  /** Returns each scored resource's utilisation, and the balance before and after adding the pod. */
  explain(node: NodeInfo, amounts: readonly number[]): readonly ScoreTerm[];
}

export function balanceScorer(resources: readonly ResourceSpec[]): BalanceScorer {
  const half = MAX_NODE_SCORE / 2;
  // Scratch buffers, reused to avoid allocations.
  const before = new Float64Array(resources.length);
  const after = new Float64Array(resources.length);
  /** Fills both buffers with utilisation fractions, and returns the number of resources counted. */
  const measure = (node: NodeInfo, amounts: readonly number[]): number => {
    let count = 0;
    for (let i = 0; i < resources.length; i++) {
      const name = resources[i]?.name ?? '';
      const amount = amounts[i] ?? 0;
      const capacity = node.allocatable(name);
      if (!isResourceScored(name, capacity, amount)) continue;
      const used = node.requested(name);
      before[count] = Math.min(1, used / capacity);
      after[count] = Math.min(1, (used + amount) / capacity);
      count++;
    }
    return count;
  };
  return {
    score(node, amounts) {
      const count = measure(node, amounts);
      return half + Math.trunc((half + balance(after, count) - balance(before, count)) / 2);
    },
    explain(node, amounts) {
      const count = measure(node, amounts);
      const shares = resources.flatMap(({ name }, i) => {
        const [wanted, capacity] = [amounts[i] ?? 0, node.allocatable(name)];
        return isResourceScored(name, capacity, wanted)
          ? [{ code: 'share', params: { resource: name, used: node.requested(name), wanted, capacity } }]
          : [];
      });
      return [...shares, { code: 'balance', params: { before: balance(before, count), after: balance(after, count) } }];
    },
  };
}

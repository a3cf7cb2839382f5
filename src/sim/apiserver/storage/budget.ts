// Decides whether a PodDisruptionBudget allows the eviction of a pod.
import { findCondition, isPodReady } from '../../api/conditions.ts';
import type { Pod, PodDisruptionBudget } from '../../api/generated/types.ts';
import { forbidden, tooManyRequests } from '../../api/status.ts';
import type { Status } from '../../api/status.ts';

const CONDITION = 'DisruptionAllowed';
const MAX_DISRUPTED_PODS = 2000;

/** The pod is evicted without counting against the budget (`free`) or as one disruption (`charged`), or is refused with this Status. */
type EvictionDecision = 'free' | 'charged' | Status;

interface BudgetState {
  readonly isCurrent: boolean;
  readonly allowed: number;
  readonly healthy: number;
  readonly desired: number;
  readonly disrupted: number;
  /** The controller's explanation, if it allows no disruption. */
  readonly why: { readonly reason?: string; readonly message?: string } | undefined;
}

/** A `broken` budget is refused for good. The client of an `outdated` or `spent` one should try again. */
type Refusal = readonly [state: 'outdated' | 'broken' | 'spent', text: (current: BudgetState) => string | false];

const NO_EVICTIONS = 'does not allow evicting pods currently';
/** The first row that has a text applies. */
const REFUSALS: readonly Refusal[] = [
  ['outdated', ({ isCurrent }) => !isCurrent && 'is still being processed by the server.'],
  ['broken', ({ allowed }) => allowed < 0 && 'pdb disruptions allowed is negative'],
  [
    'broken',
    ({ disrupted }) => disrupted > MAX_DISRUPTED_PODS && 'DisruptedPods map too big - too many evictions not confirmed by PDB controller',
  ],
  [
    'spent',
    ({ allowed, why }) => allowed === 0 && why?.reason === 'SyncFailed' && `${NO_EVICTIONS} because it failed sync: ${why.message}`,
  ],
  [
    'spent',
    ({ allowed, healthy, desired }) => allowed === 0 && healthy <= desired && `needs ${desired} healthy pods and has ${healthy} currently`,
  ],
  ['spent', ({ allowed, why }) => allowed === 0 && NO_EVICTIONS + (why ? ` (${why.reason}): ${why.message}` : '')],
];

function statusFor(name: string, state: Refusal[0], text: string): Status {
  if (state === 'broken') return forbidden({ group: 'policy', resource: 'poddisruptionbudget' }, name, text);
  return tooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", {
    causes: [{ reason: 'DisruptionBudget', message: `The disruption budget ${name} ${text}` }],
    ...(state === 'outdated' && { retryAfterSeconds: 10 }),
  });
}

function stateOf({ metadata, status }: PodDisruptionBudget): BudgetState {
  const condition = findCondition(status?.conditions, CONDITION);
  return {
    isCurrent: (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0),
    allowed: status?.disruptionsAllowed ?? 0,
    healthy: status?.currentHealthy ?? 0,
    desired: status?.desiredHealthy ?? 0,
    disrupted: Object.keys(status?.disruptedPods ?? {}).length,
    why: condition?.status === 'False' && condition.message ? condition : undefined,
  };
}

/** The budget after an eviction: one disruption fewer is allowed, and the pod is in `disruptedPods`. */
export function withDisruption(budget: PodDisruptionBudget, pod: Pod, now: string): PodDisruptionBudget {
  const { disruptionsAllowed = 0, disruptedPods, conditions = [] } = budget.status ?? {};
  const before = findCondition(conditions, CONDITION);
  const spent = {
    type: CONDITION,
    status: 'False',
    reason: 'InsufficientPods',
    message: '',
    observedGeneration: budget.metadata.generation,
    lastTransitionTime: before?.status === 'False' ? before.lastTransitionTime : now,
  };
  const status = {
    ...budget.status,
    disruptionsAllowed: disruptionsAllowed - 1,
    disruptedPods: { ...disruptedPods, [pod.metadata.name ?? '']: now },
    ...(disruptionsAllowed === 1 && {
      conditions: before ? conditions.map((each) => (each === before ? spent : each)) : [...conditions, spent],
    }),
  };
  return { ...budget, status } as PodDisruptionBudget;
}

/** A pod that is not ready serves nobody, so it is free to go unless the budget is short of healthy pods. */
export function evictionDecision(budget: PodDisruptionBudget, pod: Pod): EvictionDecision {
  const current = stateOf(budget);
  const evictsUnhealthy =
    budget.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow' || (current.desired > 0 && current.healthy >= current.desired);
  if (evictsUnhealthy && !isPodReady(pod)) return 'free';
  const [state, text] = REFUSALS.map(([each, textOf]) => [each, textOf(current)] as const).find(([, found]) => found) ?? [];
  return state && text ? statusFor(budget.metadata.name ?? '', state, text) : 'charged';
}

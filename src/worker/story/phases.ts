// Splits an episode's milestones wherever the pod lifecycle starts again, so that each part can be grouped separately.
import { isOwnedBy, ofType } from './milestone.ts';
import type { Milestone, MilestoneType } from './milestone.ts';

/** Milestones at which a component acts on its own, long after the user's action. */
const TRIGGERS: ReadonlySet<MilestoneType> = new Set(['nodeLost', 'evict', 'autoscale', 'cron']);
const CREATIONS: ReadonlySet<MilestoneType> = new Set(['createObject', 'scale', 'create']);
/** Failures always get a step of their own. */
const NEVER_FOLDED: ReadonlySet<MilestoneType> = new Set([
  'unschedulable',
  'pullFailed',
  'pullFailedAgain',
  'crashAgain',
  'blocked',
  'refused',
  'preempt',
]);
const WITHOUT_WORKLOAD: ReadonlySet<MilestoneType> = new Set(['provision', 'attach', 'detach', 'createObject']);
const MAX_ROUNDS = 3;
/** Triggers this close together belong to one decision. */
const SAME_TRIGGER_US = 6_000_000;

/** Starts a new phase at each trigger, at the first act of a newly started operator, and where pods follow their deleted predecessors. */
export function splitPhases(milestones: readonly Milestone[]): readonly (readonly Milestone[])[] {
  const phases: Milestone[][] = [];
  let emptied = new Set<string>();
  let hasCreated = false;
  let hasStarted = false;
  for (const milestone of milestones) {
    const { type, workload, entry } = milestone;
    const first = phases.at(-1)?.[0];
    const isTrigger = TRIGGERS.has(type) && (first?.type !== type || entry.deliverUs - first.entry.deliverUs > SAME_TRIGGER_US);
    const isNewOperator = type === 'operator' && hasStarted && first?.type !== 'operator';
    if (
      !first ||
      isTrigger ||
      isNewOperator ||
      (CREATIONS.has(type) && !hasCreated && emptied.has(workload) && !isOwnedBy(milestone, 'Node'))
    ) {
      phases.push([]);
      emptied = new Set();
      hasCreated = hasStarted = false;
    }
    phases.at(-1)?.push(milestone);
    if (type === 'gone') emptied.add(workload);
    hasCreated ||= type === 'create';
    hasStarted ||= type === 'sandbox';
  }
  return phases;
}

/** Whether a controller may be waiting for this milestone before it handles the next pod. */
export function unblocksController(milestone: Milestone): boolean {
  const { type } = milestone;
  return isOwnedBy(milestone, 'Job') ? type === 'complete' || type === 'crash' : type === 'ready';
}

export const isPodChange = ({ type }: Milestone): boolean => type === 'create' || type === 'delete';

export interface Rounds {
  /** The milestones that are shown stage by stage. */
  readonly head: readonly Milestone[];
  /** The later repetitions, grouped into rounds. Each round begins with a pod that unblocks its controller. */
  readonly rounds: readonly (readonly Milestone[])[];
  /** Pods that finish terminating during or after the rounds. */
  readonly gone: readonly Milestone[];
}

/**
 * Separates the first pass through the pod lifecycle from its repetitions, as in a rolling update, a StatefulSet or a Job.
 * For `create a, ready a, create b, ready b` the head is `create a`, and the rounds are `ready a, create b` and `ready b`.
 */
export function splitRounds(phase: readonly Milestone[]): Rounds {
  const lastChange = new Map<string, number>();
  for (const milestone of phase) if (isPodChange(milestone)) lastChange.set(milestone.workload, milestone.position);
  const lastDeletion = new Map(ofType(phase, 'delete').map(({ key, position }) => [key, position]));
  const repeating = new Set<string>();
  const head: Milestone[] = [];
  const tail: Milestone[] = [];
  const readied = new Set<string>();
  for (const milestone of phase) {
    const { type, key, workload, position } = milestone;
    // A Deployment that is scaled and updated at once first adds pods of the old template, which it then replaces.
    if (type === 'ready' && position < (lastDeletion.get(key) ?? 0)) continue;
    // A pod that becomes ready again after a restart is not another new pod.
    if (type === 'ready' && readied.has(key) && repeating.has(workload)) continue;
    if (type === 'ready') readied.add(key);
    else if (type === 'create') readied.delete(key);
    if (unblocksController(milestone) && position < (lastChange.get(workload) ?? 0)) repeating.add(workload);
    // Volumes and claims do not name their workload, so treat them as repeating if any workload repeats.
    const repeats = repeating.has(workload) || (repeating.size > 0 && WITHOUT_WORKLOAD.has(type));
    const isFailure = NEVER_FOLDED.has(type) || (type === 'crash' && !unblocksController(milestone));
    (repeats && !isFailure ? tail : head).push(milestone);
  }
  const total = tail.filter(unblocksController).length;
  const rounds: Milestone[][] = Array.from({ length: Math.min(MAX_ROUNDS, total) }, () => []);
  let seen = 0;
  for (const milestone of tail) {
    if (unblocksController(milestone)) seen++;
    else if (!isPodChange(milestone)) continue;
    rounds[Math.floor(((seen - 1) * rounds.length) / total)]?.push(milestone);
  }
  return { head, rounds, gone: tail.filter(({ type }) => type === 'gone') };
}

/** Milestones that repeat because of an earlier problem or a schedule. */
const RECURRING: ReadonlySet<MilestoneType> = new Set(['restart', 'crashAgain', 'pullFailed', 'pullFailedAgain', 'warning', 'cron']);

/** Drops the workloads that only keep failing or repeating and are unrelated to the user's action. */
export function withoutUnrelatedWorkloads(milestones: readonly Milestone[]): readonly Milestone[] {
  const first = new Map<string, Milestone>();
  const recovered = new Set<string>();
  const subjectOf = ({ workload, key }: Milestone): string => workload || key;
  for (const milestone of milestones) {
    const subject = subjectOf(milestone);
    if (!first.has(subject)) first.set(subject, milestone);
    if (milestone.type === 'ready' && milestone.ownerKind !== 'Job') recovered.add(subject);
    else if (milestone.type === 'notReady') recovered.delete(subject);
  }
  // A failing pod is evicted and replaced like any other.
  const evicted = new Set(milestones.filter(({ type }) => type === 'evict').map(subjectOf));
  const replacements = new Set(milestones.filter(({ type, workload }) => type === 'create' && evicted.has(workload)).map(({ key }) => key));
  return milestones.filter((milestone) => {
    const subject = subjectOf(milestone);
    if (milestone.type === 'evict' || replacements.has(milestone.key)) return true;
    const opening = first.get(subject) ?? milestone;
    const isRecurring = RECURRING.has(opening.type) || (opening.type === 'create' && opening.ownerKind === 'Job');
    return recovered.has(subject) || !isRecurring;
  });
}

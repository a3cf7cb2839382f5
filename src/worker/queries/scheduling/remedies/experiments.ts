// Plays a workload's remedies, an edited file, or packing against spreading, each in a fork of the same moment.
import {
  type Experiment,
  type ExperimentResult,
  REMEDY_FILE,
  type Remedy,
  type RemedyStep,
  type WorkloadOutcome,
} from '#protocol/remedies.ts';
import { templateOf } from '#sim/api/pod-template.ts';
import { hasThreeMachines } from '#sim/control-plane.ts';
import type { Configure } from '#sim/scheduler/actor.ts';
import { readConfiguration } from '#sim/scheduler/config/configuration.ts';
import { NAME as SCHEDULER } from '#sim/scheduler/state.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import { isAnyBesidePartner } from '#worker/diagnosis/scheduling/partners.ts';
import type { Future } from '#worker/trials/future.ts';
import { type Sliced, tryChange } from '#worker/trials/try-change.ts';
import { type Candidate, candidatesFor } from './candidates.ts';
import type { Guess } from './other-workloads.ts';
import { creationOf, deletionOf, freshManifest, isImmutable, keepsPendingPods, planRemedy } from './plan.ts';
import { describeOutcome, findExitingPods, playToOutcome, settle } from './play.ts';
import { type Workload, placementProblem, readWorkload } from './workload.ts';

/** Yields each result as it is known, and undefined for a pause. */
export type Results = Generator<ExperimentResult | undefined, void, undefined>;

interface Baseline {
  readonly future: Future;
  readonly workload: Workload;
  readonly outcome: WorkloadOutcome;
  /** Pods of the current template have kept running, so those that a remedy adds need not be watched for exits. */
  readonly isSteady: boolean;
}

/** A remedy for Pending pods has to place them all. If they then end uneven, its outcome says so. */
function isCured(before: WorkloadOutcome, after: WorkloadOutcome): boolean {
  const isPlaced = after.waiting === 0 && after.placed > 0 && after.placed + after.outdated >= after.wanted;
  if (!isPlaced || after.isCutShort) return false;
  return before.waiting > 0 || (after.problem?.code !== before.problem?.code && after.problem?.code !== 'uneven');
}

/** Whether a pod affinity has become a preference that none of the pods meets. */
function endsApart({ waiting: [original] }: Workload, steps: readonly RemedyStep[], changed: Workload | undefined): boolean {
  const isPreferred = steps.some((step) => step.kind === 'prefer' && step.rule === 'podAffinity');
  return isPreferred && !!original && !!changed && !isAnyBesidePartner(changed.cluster, original, changed.placed);
}

interface Played {
  readonly remedy: Remedy;
  /** The workload that the steps have changed, as it ended. */
  readonly changed: Workload | undefined;
}

/** Returns undefined if the cluster refuses the change. */
function* playSteps(baseline: Baseline, id: string, { target, steps }: Guess): Sliced<Played | undefined> {
  const plan = planRemedy(target, steps);
  if (plan.commands.length === 0 && plan.machines.length === 0) return undefined;

  const files = [{ name: REMEDY_FILE, text: JSON.stringify(plan.manifest ?? {}) }];
  const { future } = yield* tryChange(baseline.future, { machines: plan.machines, commands: plan.commands, files });
  if (!future) return undefined;

  const other = target === baseline.workload ? undefined : target.object.metadata.name;
  if (other !== undefined) yield* settle(future, target.key);
  const outcome = yield* playToOutcome(future, baseline.workload, baseline.isSteady);

  // A change to another workload must not leave that one's pods Pending instead.
  const changed = readWorkload(future.kernel, target.key);
  const cures = isCured(baseline.outcome, outcome) && changed?.waiting.length === 0;
  const leavesPartner = cures && other === undefined && endsApart(baseline.workload, steps, changed);
  return { remedy: { kind: 'remedy', id, steps, other, plan, outcome, cures, ...(leavesPartner && { leavesPartner }) }, changed };
}

/** These steps start a rollout, and have no say in how it goes. */
const MAY_BE_BLOCKED: ReadonlySet<RemedyStep['kind']> = new Set([
  'prefer',
  'request',
  'drop',
  'tolerate',
  'topologyKey',
  'labelValue',
  'labelKey',
  'namespaces',
  'honorTaints',
  'relax',
]);

/** The old pods may block the very change that would cure the workload. Returns the step that takes them out of the way. */
function secondStep({ remedy, changed }: Played, { target }: Guess, mayRecreate: boolean): RemedyStep | undefined {
  if (!changed || !remedy.steps.some(({ kind }) => MAY_BE_BLOCKED.has(kind))) return undefined;
  if (keepsPendingPods(target.object)) return target.placed.length > 0 ? { kind: 'deleteOld' } : undefined;
  return mayRecreate && placementProblem(changed)?.code === 'rollout' ? { kind: 'recreate' } : undefined;
}

/** Returns the first variant that cures, or else the first that was played. */
function* playCandidate(baseline: Baseline, { id, variants }: Candidate, mayRecreate: boolean): Sliced<Remedy | undefined> {
  let first: Remedy | undefined;
  for (const guess of variants) {
    const played = yield* playSteps(baseline, id, guess);
    if (played?.remedy.cures) return played.remedy;
    first ??= played?.remedy;

    const second = played && secondStep(played, guess, mayRecreate);
    const completed = second && (yield* playSteps(baseline, id, { ...guess, steps: [...guess.steps, second] }));
    if (completed?.remedy.cures) return completed.remedy;
  }
  return first;
}

function* playRemedies(baseline: Baseline): Results {
  let isRecreateEnough = false;
  const lastResorts: Remedy[] = [];
  for (const candidate of candidatesFor(baseline.workload)) {
    const remedy: Remedy | undefined = yield* playCandidate(baseline, candidate, !isRecreateEnough);
    if (remedy?.cures && remedy.id === 'recreate') isRecreateEnough = true;
    if (remedy?.leavesPartner) lastResorts.push(remedy);
    else yield remedy;
  }
  yield* lastResorts;
}

function* playFile({ future: original, workload }: Baseline, { args, files }: Extract<Experiment, { kind: 'file' }>): Results {
  let attempt = yield* tryChange(original, { commands: [args], files });

  const isAboutWorkload = attempt.error?.includes(`"${workload.object.metadata.name}" is invalid`);
  if (isAboutWorkload && isImmutable(workload.object))
    attempt = yield* tryChange(original, { commands: [deletionOf(workload.object), args], files });

  const { future, error } = attempt;
  yield future ? { kind: 'file', outcome: yield* playToOutcome(future, workload) } : { kind: 'refused', error };
}

/** Packing also turns off the two defaults that work against it. The workload's own rules still hold. */
const PROFILES = {
  spreading: {},
  packing: {
    plugins: { score: { disabled: [{ name: 'NodeResourcesBalancedAllocation' }] } },
    pluginConfig: [
      { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } },
      { name: 'PodTopologySpread', args: { defaultingType: 'List' } },
    ],
  },
};

function* playPacking({ future: original, workload, isSteady }: Baseline): Results {
  const { object, key } = workload;
  const { future: emptied, error: refusal } = yield* tryChange(original, { commands: [deletionOf(object)] });
  if (!emptied) return yield { kind: 'refused', error: refusal };
  yield* settle(emptied, key);

  for (const kind of ['spreading', 'packing'] as const) {
    const { schedulerName = 'default-scheduler' } = templateOf(object).spec ?? {};
    const read = readConfiguration({ profiles: [{ schedulerName, ...PROFILES[kind] }] });
    if (!read.ok) throw new Error(`the profile for ${kind} is invalid`);

    const configured = emptied.fork();
    const configure: Configure = { type: 'scheduler-configure', configuration: read.configuration };
    configured.kernel.input(hasThreeMachines(configured.kernel) ? CLUSTER : SCHEDULER, configure);

    const files = [{ name: REMEDY_FILE, text: JSON.stringify(freshManifest(object)) }];
    const { future, error } = yield* tryChange(configured, { commands: creationOf(object), files });
    yield future ? { kind, outcome: yield* playToOutcome(future, workload, isSteady) } : { kind: 'refused', error };
  }
}

/** Takes over the future. It first comes to rest, so that no change gets the credit for what would have happened anyway. */
export function* playExperiment(future: Future, key: string, experiment: Experiment): Results {
  const isAtRest = yield* settle(future, key);
  const workload = readWorkload(future.kernel, key);
  if (!workload) return;

  const outcome = describeOutcome(workload, workload, isAtRest, yield* findExitingPods(future, workload));
  const isSteady = outcome.running > 0 && outcome.exiting === 0 && !keepsPendingPods(workload.object);
  const baseline = { future, workload, outcome, isSteady };

  if (experiment.kind === 'packing') return yield* playPacking(baseline);

  yield { kind: 'now', outcome: baseline.outcome };
  yield* experiment.kind === 'file' ? playFile(baseline, experiment) : playRemedies(baseline);
}

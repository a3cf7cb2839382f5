// A run of all trials of one application. The page, the commands, lessons' goals and marking all get their results from it.
//
// For example, this is how a database without a volume is found:
// 1. baseline.ts lets a copy of the cluster settle, and sends a few requests to learn which Services and Ingresses answer.
// 2. scenarios.ts lists the failures to try, such as deleting the database's pod.
// 3. play.ts deletes the pod in a further copy. data-watch.ts sees the new pod open another data directory, so the data is lost.
// 4. weaknesses.ts finds the field of the manifest that is to blame, and cures.ts proposes a PersistentVolumeClaim.
// 5. When the user opens that result, cure-check.ts applies the proposal in a copy, and plays all trials again.
//
// A trial gives a copy of the cluster visitors and one command or fault. These are ordinary inputs, so watching a trial only repeats them.
//
// A result should not depend on the seed. Which pods share a node does vary with it, so the tests require only the result for the worst
// node to stay the same, and only for generated applications. Even that can vary if two Deployments of one replica stand behind one
// Service.
import type { Trial, TrialPlan, TrialReport, TrialResult, TrialSettings } from '#protocol/trials.ts';
import { objectName } from '../diagnosis/finding.ts';
import { type Baseline, prepareBaseline } from './baseline.ts';
import { unvisitedServers } from './entrances.ts';
import { type Future, sumOfVisits } from './future.ts';
import { uncheckedDataOf } from './kept-state.ts';
import { LEAD_SECONDS, playScenario } from './play.ts';
import { ENDPOINT_DELAY_MS } from './programs.ts';
import { type Scenario, type Scenarios, planScenarios } from './scenarios.ts';
import { findCause } from './weaknesses.ts';

const trialOf = ({ kind, target }: Scenario): Trial => ({ kind, target: objectName(target) });

function notRun(scenario: Scenario): TrialReport {
  return {
    ...trialOf(scenario),
    result: 'notRun',
    dataLost: false,
    isStuck: false,
    timeline: [],
    leadSeconds: 0,
    visits: sumOfVisits([]),
    harmedSeconds: 0,
    isUnvisited: false,
    inputs: [],
    failureIndex: 0,
    endUs: 0,
  };
}

export function reportOf(baseline: Baseline, scenario: Scenario): TrialReport {
  if (baseline.obstacle) return notRun(scenario);

  const played = playScenario(baseline, scenario);
  const { future, timeline, harmedSeconds, hasHealed, data } = played;
  const visits = sumOfVisits(timeline);
  const handover = data.handovers.find(({ isLost }) => isLost) ?? data.handovers[0];
  const dataLost = handover?.isLost ?? false;

  const ifHealed: TrialResult = harmedSeconds > 0 ? 'recovered' : 'unharmed';
  const result = dataLost || !hasHealed ? 'failed' : ifHealed;
  const before = handover?.database.records ?? 0;
  return {
    ...trialOf(scenario),
    result,
    dataLost,
    isStuck: !hasHealed,
    timeline,
    leadSeconds: LEAD_SECONDS,
    visits,
    harmedSeconds,
    isUnvisited: harmedSeconds > 0 && visits.failed === 0,
    ...(handover && { records: { workload: handover.workload.metadata.name ?? '', before, after: dataLost ? 0 : before } }),
    ...(scenario.failure.type === 'visitors' && { rate: scenario.failure.rate }),
    ...(result !== 'unharmed' && { cause: findCause(baseline, scenario, played) }),
    inputs: future.inputs,
    failureIndex: played.failureIndex,
    endUs: future.kernel.nowUs,
  };
}

export class TrialRun {
  readonly settings: TrialSettings;
  readonly baseline: Baseline;
  private readonly planned: Scenarios;
  private readonly reports = new Map<Scenario, TrialReport>();

  /** Takes over the future. */
  constructor(future: Future, settings: TrialSettings) {
    this.settings = settings;
    this.baseline = prepareBaseline(future, settings);
    this.planned = planScenarios(this.baseline, settings.kinds);
  }

  get scenarios(): readonly Scenario[] {
    return this.planned.scenarios;
  }

  get plan(): Omit<TrialPlan, 'run' | 'position' | 'atUs'> {
    const { cluster, workloads, obstacle, programs, entrances, unanswered } = this.baseline;
    return {
      type: 'trialPlan',
      trials: this.scenarios.map(trialOf),
      ...(obstacle && { obstacle }),
      programs,
      endpointDelayMs: ENDPOINT_DELAY_MS,
      entrances: entrances.map(({ object }) => objectName(object)),
      leftOut: this.planned.leftOut.map(objectName),
      unvisited: obstacle ? [] : unvisitedServers(cluster, workloads, entrances).map(objectName),
      uncheckedData: workloads.flatMap((workload) => uncheckedDataOf(cluster, workload) ?? []),
      unanswered: unanswered.map(({ object }) => objectName(object)),
    };
  }

  /** Plays a trial when it is first asked for. */
  report(scenario: Scenario): TrialReport {
    const report = this.reports.get(scenario) ?? reportOf(this.baseline, scenario);
    this.reports.set(scenario, report);
    return report;
  }
}

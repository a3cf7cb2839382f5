// Goal: the trials of the student's application, which run in copies of the cluster, end well enough.
import type { Judgement } from '#protocol/review.ts';
import { NORMAL_WEAKNESSES, type TrialReport } from '#protocol/trials.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { type Evidence, defineGoal } from './kind.ts';
import type { Observation } from './observation.ts';

type TrialsGoal = SpecOf<'trials'>;

function isGoodEnough({ result, dataLost, cause }: TrialReport, { expect }: TrialsGoal): boolean {
  if (expect === 'dataKept') return !dataLost;
  if (result !== 'recovered') return result === 'unharmed';
  return expect === 'recovered' || (expect === 'normal' && cause !== undefined && NORMAL_WEAKNESSES.has(cause.weakness.code));
}

function missed(judgement: Omit<Judgement, 'verdict'>): Observation {
  const reason = judgement.weakness?.code ?? judgement.reason.code;
  return { code: 'judged', params: { reason }, judgement: { ...judgement, verdict: 'missed' } };
}

function observe(spec: TrialsGoal, { answers: [answer] }: Evidence): Observation {
  if (answer?.type !== 'trials') return { code: 'notYet' };

  const { obstacle } = answer.plan;
  if (obstacle) {
    const finding = obstacle.code === 'finding' ? obstacle.finding : undefined;
    return missed({ reason: { code: 'doesNotRun', params: {} }, finding });
  }

  const { reports } = answer;
  const worse = reports.find((report) => !isGoodEnough(report, spec));
  if (!worse) return { code: reports.length > 0 ? 'trialsPassed' : 'noTrial' };

  const { kind, target, cause } = worse;
  return missed({ reason: { code: 'cause', params: {} }, trial: { kind, target }, weakness: cause?.weakness });
}

export const trials = defineGoal<TrialsGoal>({
  isSlow: true,
  queries: ({ kinds, target }) => [{ type: 'trials', ...(kinds && { kinds }), ...(target && { target }) }],
  holds: (spec, evidence) => observe(spec, evidence).code === 'trialsPassed',
  finding: observe,
});

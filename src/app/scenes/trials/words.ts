// Puts trials, their results and their causes into words, for the page, the report and the command line.
import type { TFunction } from 'i18next';
import { COMPONENT_KIND, type Finding, type ObjectName } from '#protocol/diagnosis.ts';
import { TRIAL_LIMITS } from '#protocol/trials.ts';
import type { CureCode, Trial, TrialCause, TrialObstacle, TrialPlan, TrialReport, Weakness } from '#protocol/trials.ts';
import { gradeOf } from './rows.ts';

export interface TrialWords {
  /** It must not escape the values. */
  readonly t: TFunction<'trials'>;
  /** Puts a finding of the diagnosis into one sentence. */
  readonly sentenceOf: (finding: Finding) => string;
}

type Translation = Pick<TrialWords, 't'>;

const MINUTES_FROM_SECONDS = 120;

export function durationText(seconds: number, { t }: Translation): string {
  return seconds < MINUTES_FROM_SECONDS ? t('seconds', { seconds }) : t('minutes', { minutes: Math.round(seconds / 60) });
}

/** Names the failure: "node-2 is drained". */
export function trialTitle({ kind, target }: Trial, { t }: Translation): string {
  const isPod = kind === 'deletePod' && target.kind === 'Pod';
  return t(`title.${isPod ? 'deleteOwnPod' : kind}`, { name: target.name });
}

const failingSeconds = ({ timeline }: TrialReport): number => timeline.filter(({ failed }) => failed > 0).length;

/** Whether most of the harm was the downtime of a workload that no visit reaches, which the timeline does not show. */
const isMostlyUnvisited = (report: TrialReport): boolean => report.harmedSeconds > 2 * failingSeconds(report);

function failedVisitsText(report: TrialReport, words: Translation): string {
  const { failed, answered } = report.visits;
  const seconds = isMostlyUnvisited(report) ? failingSeconds(report) : report.harmedSeconds;
  return words.t('summary.visitsFailed', { failed, total: failed + answered, duration: durationText(seconds, words) });
}

/** Says what the failure cost: "12 of 240 visits failed, over 6 s". */
export function trialSummary(report: TrialReport, words: Translation): string {
  const { t } = words;
  const { result, dataLost, isStuck, visits, harmedSeconds } = report;
  if (result === 'notRun') return t('summary.notRun');
  if (result === 'unharmed') return t(visits.answered > 0 ? 'summary.noVisitFailed' : 'summary.nothingDown');

  if (dataLost) return t('summary.dataLost');
  if (isStuck && visits.failed > 0 && !isMostlyUnvisited(report))
    return t('summary.stillFailing', { failed: visits.failed, total: visits.failed + visits.answered });
  if (isStuck) return t(harmedSeconds > 0 ? 'summary.notRecovered' : 'summary.stuck');
  if (isMostlyUnvisited(report) || visits.failed === 0) return t('summary.down', { duration: durationText(harmedSeconds, words) });
  return failedVisitsText(report, words);
}

function weaknessText(weakness: Weakness, part: string, { t }: Translation): string {
  const evidence = 'sign' in weakness ? t(`evidence.${weakness.sign}`) : '';
  // Each code has its own parameters, which the typed `t` cannot express for a union of codes.
  return t(`weakness.${weakness.code}.${part}` as 'weakness.noOwner.label', { ...weakness, evidence });
}

/** Names the cause in a few words: "api has one pod". */
export function causeLabel(weakness: Weakness, words: Translation): string {
  return weaknessText(weakness, 'label', words);
}

export function causeSentence(weakness: Weakness, words: TrialWords): string {
  if (weakness.code === 'finding') return words.sentenceOf(weakness.finding);
  return weaknessText(weakness, weakness.code === 'dataNotKept' ? weakness.place : 'sentence', words);
}

/** Says why the usual cure is left to the user. */
export function adviceSentence({ advice, weakness: { workload } }: TrialCause, { t }: Translation): string | undefined {
  if (advice?.code === 'keepsState') return t('advice.keepsState', { workload, evidence: t(`evidence.${advice.sign}`) });
  return advice && t(`advice.${advice.code}`, { workload });
}

const CAVEATS: Readonly<Partial<Record<CureCode, 'severalPods' | 'otherNode' | 'emptyClaim' | 'emptyMount'>>> = {
  addReplica: 'severalPods',
  addAutoscaler: 'severalPods',
  addRequests: 'severalPods',
  raiseMaxReplicas: 'severalPods',
  useRollingUpdate: 'severalPods',
  untieFromNode: 'otherNode',
  addClaim: 'emptyClaim',
  moveMount: 'emptyMount',
};

/** Says what a cure assumes about the real application, or costs it. */
export function cureCaveat({ cure, weakness }: TrialCause, { t }: Translation): string | undefined {
  const caveat = cure && CAVEATS[cure.code];
  if (!caveat) return undefined;

  // One cure gives an autoscaler to every overloaded workload.
  const others = cure.edits.flatMap((edit) => (edit.type === 'add' ? edit.beside.name : []));
  return t(`caveat.${caveat}`, { workload: [...new Set([weakness.workload, ...others])].join(t('comma')) });
}

/** The summary with the cause's label, which also says if the result is normal. */
export function trialLine(report: TrialReport, words: Translation): string {
  const summary = trialSummary(report, words);
  if (!report.cause) return summary;
  return words.t(gradeOf(report) === 'normal' ? 'line.normal' : 'line.cause', { summary, cause: causeLabel(report.cause.weakness, words) });
}

/** Gives all the numbers of a report, in sentences. */
export function trialNumbers(report: TrialReport, words: Translation): string {
  const { t } = words;
  const { visits, records, rate, harmedSeconds } = report;
  const sentences: readonly string[] = [
    rate !== undefined && t('numbers.rate', { rate }),
    visits.failed > 0 && t('numbers.sentence', { text: failedVisitsText(report, words) }),
    visits.failed === 0 && visits.answered > 0 && t('numbers.allAnswered', { total: visits.answered }),
    isMostlyUnvisited(report) && t('numbers.unvisited', { duration: durationText(harmedSeconds, words) }),
    records !== undefined && t('numbers.records', { ...records }),
    report.isStuck && t('numbers.stuck'),
  ].filter((sentence) => sentence !== false);

  if (sentences.length === 0) return t('numbers.sentence', { text: trialSummary(report, words) });
  return sentences.reduce((first, second) => t('numbers.both', { first, second }));
}

/** Says what still harms a trial that was played with a cure, or that scaling has ended the harm. */
export function remainingCause({ cause, timeline }: TrialReport, words: Translation): string | undefined {
  if (cause?.weakness.code === 'scalingTakesTime') {
    const calmSeconds = timeline.length - 1 - timeline.findLastIndex(({ failed }) => failed > 0);
    return words.t('numbers.scaled', { duration: durationText(calmSeconds, words) });
  }
  return cause && words.t('cure.remains', { cause: causeLabel(cause.weakness, words) });
}

const CONNECTION_FAILURES = ['refused', 'timeout', 'unresolved', 'noAddress'] as const;

/** Says whose fault it is that the trials were not run. An application may well work beside a failed node or component. */
export function obstacleTitle(obstacle: TrialObstacle, { t }: Translation): string {
  const finding = obstacle.code === 'finding' ? obstacle.finding : undefined;
  if (finding?.verdict === 'notSimulated') return t('notRun.notSimulated');

  const isOfCluster = finding?.subject.kind === 'Node' || finding?.subject.kind === COMPONENT_KIND;
  return t(isOfCluster ? 'notRun.clusterFault' : 'notRun.title');
}

/** Says why the trials were not run. */
export function obstacleSentence(obstacle: TrialObstacle, { t, sentenceOf }: TrialWords): string {
  switch (obstacle.code) {
    case 'noWorkload':
      return t('obstacle.noWorkload');
    case 'finding':
      return sentenceOf(obstacle.finding);
    case 'notReady':
      return t('obstacle.notReady', { ...obstacle.workload });
    case 'visitsFail': {
      const failure = CONNECTION_FAILURES.find((each) => each === obstacle.failure) ?? 'status';
      return t(`obstacle.${failure}`, { ...obstacle.entrance, status: obstacle.failure });
    }
  }
}

export function uncheckedDataSentences({ uncheckedData }: TrialPlan, { t }: Translation): readonly string[] {
  return uncheckedData.map(({ workload, sign, place }) =>
    t(`unchecked.${place}`, { workload: workload.name, evidence: t(`evidence.${sign}`) }),
  );
}

/** Says what a run has not looked at. */
export function omissionSentences(
  { leftOut, unanswered, unvisited, entrances, obstacle }: TrialPlan,
  { t }: Translation,
): readonly string[] {
  const listOf = (objects: readonly ObjectName[]): string => objects.map(({ kind, name }) => `${kind} ${name}`).join(t('comma'));
  return [
    leftOut.length > 0 && t('omitted.leftOut', { ...TRIAL_LIMITS, objects: listOf(leftOut) }),
    unanswered.length > 0 && t('omitted.unanswered', { objects: listOf(unanswered) }),
    unvisited.length > 0 && entrances.length > 0 && t('omitted.unvisited', { objects: listOf(unvisited) }),
    entrances.length === 0 && !obstacle && t('omitted.noEntrance'),
  ].filter((sentence) => sentence !== false);
}

/** The assumptions that the user cannot change. */
export function fixedAssumptions({ endpointDelayMs }: TrialPlan, nodeCount: number, { t }: Translation): readonly string[] {
  return [
    t('assumed.endpoints', { seconds: endpointDelayMs / 1_000 }),
    nodeCount > 1 ? t('assumed.manyNodes', { nodes: nodeCount }) : t('assumed.oneNode'),
  ];
}

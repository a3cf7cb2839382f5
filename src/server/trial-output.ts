// Writes the findings and trials of a project as text and as JSON.
import { reasonText } from '#app/marking/projects/words.ts';
import { type Placed, placeIn } from '#app/project/places.ts';
import type { FilePlace } from '#app/project/project.ts';
import type { TriedProject } from './try-project.ts';
import type { Finding, Verdict } from '#protocol/diagnosis.ts';
import { type TrialReport, isAvoidable } from '#protocol/trials.ts';
import { findingSentence, findingWords } from '#app/scenes/findings/words.ts';
import { remedySentence } from '#app/scenes/scheduling/remedies.ts';
import { type TrialRow, gradeOf, resultCounts, trialGroups } from '#app/scenes/trials/rows.ts';
import {
  adviceSentence,
  causeSentence,
  fixedAssumptions,
  obstacleSentence,
  omissionSentences,
  trialSummary,
  trialTitle,
  uncheckedDataSentences,
} from '#app/scenes/trials/words.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import type { Texts } from './cli-texts.ts';
import { pathInProject } from '#app/project/paths.ts';
import { planNotes } from './plan-notes.ts';

interface ListedFinding {
  readonly verdict: Verdict;
  readonly code: string | undefined;
  readonly object: string | null;
  readonly message: string;
  readonly remedy: string | null;
  readonly file: string | null;
  readonly line: number | null;
}

function placeOf({ files }: TriedProject, placed: Placed | undefined): FilePlace | undefined {
  const place = placed && placeIn(files, placed);
  return place && { ...place, file: pathInProject(place.file) };
}

function adviceOf(finding: Finding, { remedies }: TriedProject, i18n: Texts['i18n']): string {
  const { remedy } = findingWords(finding, i18n.t);
  const cure = remedies.get(finding.triedWorkload);
  return cure ? `${remedy} ${remedySentence(cure, i18n.getFixedT(i18n.language, 'remedies'))}`.trim() : remedy;
}

/** A command's error comes first. */
function findingsOf(tried: TriedProject, { i18n, projects }: Texts): readonly ListedFinding[] {
  const at = (placed: Placed): Pick<ListedFinding, 'file' | 'line'> => placeOf(tried, placed) ?? { file: null, line: null };
  const refusals = tried.refusals.map((refusal): ListedFinding => ({
    verdict: refusal.verdict === 'missed' ? 'problem' : 'notSimulated',
    code: refusal.reason.code,
    object: refusal.problem?.object || null,
    message: reasonText(refusal, projects),
    remedy: null,
    file: refusal.place ? pathInProject(refusal.place.file) : null,
    line: refusal.place?.line ?? null,
  }));
  const findings = tried.findings.map((finding): ListedFinding => ({
    verdict: finding.verdict,
    code: finding.cause?.code ?? finding.symptom?.code,
    object: `${finding.subject.kind}/${finding.subject.name}`,
    message: findingSentence(finding, i18n),
    remedy: adviceOf(finding, tried, i18n) || null,
    ...at({ fields: [...finding.fields, { ...finding.subject, path: '' }], origins: finding.origins }),
  }));
  return [...refusals, ...findings];
}

function obstacleOf({ plan, absent }: TriedProject, { projects: { t, trials } }: Texts): string | undefined {
  if (absent) return t('reasons.refusedObject', { kind: absent.kind, name: absent.name });
  return plan.obstacle && obstacleSentence(plan.obstacle, trials);
}

/**
 * Describes one trial. docs/serve.md lists most of its fields.
 *
 * `isNormal` marks harm that any cluster would have. `weakness` has the `code` of the cause, its `workload` and a `message`. In `cause`, a
 * missing field is placed at the nearest field above it, and a field of a chart at its value or template.
 */
function trialEntry(report: TrialReport, tried: TriedProject, { projects: { trials } }: Texts): object {
  const { kind, target, result, dataLost, isStuck, visits, harmedSeconds, cause } = report;
  const place = placeOf(tried, cause);
  return {
    kind,
    target: target.name,
    result,
    dataLost,
    cause: place ?? null,
    weakness: cause
      ? { code: cause.weakness.code, workload: cause.weakness.workload, message: causeSentence(cause.weakness, trials) }
      : null,
    isNormal: gradeOf(report) === 'normal',
    avoidable: isAvoidable(report),
    isStuck,
    targetKind: target.kind,
    namespace: target.namespace || null,
    visits,
    harmedSeconds,
  };
}

/**
 * Returns the output of `wheelhouse trial --json`, whose fields must keep working once they are released.
 *
 * - `trials` has an entry for each trial, even if causes repeat.
 * - `findings` lists the refused commands and the findings, without those that only follow from a refused object.
 * - `notRunBecause` says why no trial ran, or is null.
 * - `omissions` has sentences about the data that was not checked and the trials that were left out.
 * - `assumptions` has the start-up time and the capacity that were assumed for each program.
 * - `steps` has the commands that applied the project, and `otherWays` those of the alternatives that were not tried.
 * - `planNotes` has sentences about the plan's stand-ins, and about what the plan left out.
 */
export function trialJson(tried: TriedProject, texts: Texts): object {
  const { plan, reports, steps, otherWays } = tried;
  const { trials } = texts.projects;
  return {
    trials: reports.map((report) => trialEntry(report, tried, texts)),
    findings: findingsOf(tried, texts),
    notRunBecause: obstacleOf(tried, texts) ?? null,
    omissions: [...uncheckedDataSentences(plan, trials), ...omissionSentences(plan, trials)],
    assumptions: plan.programs.map(({ usual: _usual, ...program }) => program),
    steps,
    otherWays,
    planNotes: planNotes(tried.deployment, texts),
  };
}

const placeText = (place: Partial<Pick<ListedFinding, 'file' | 'line'>> | undefined): string =>
  place?.file ? `${place.file}:${place.line}: ` : '';

/** A Chinese character is two columns wide. */
const widthOf = (text: string): number => text.length + (text.match(/\p{Script=Han}/gu)?.length ?? 0);

function tableLines(tried: TriedProject, { projects: { trials } }: Texts): readonly string[] {
  const cellsOf = (report: TrialReport): readonly string[] => [trials.t(`result.${gradeOf(report)}`), trialTitle(report, trials)];
  const widths = [0, 1].map((column) => Math.max(...tried.reports.map((report) => widthOf(cellsOf(report)[column] ?? ''))));
  const padded = (cell: string, column: number): string => cell + ' '.repeat((widths[column] ?? 0) - widthOf(cell));

  const rowLines = (row: TrialRow): readonly string[] => {
    const reports = row.trials.map(({ report }) => report);
    const cause = reports[0]?.cause;
    const lines = reports.map((report) => `  ${[...cellsOf(report).map(padded), trialSummary(report, trials)].join('  ')}`);
    if (!cause) return lines;

    const sentences = [placeText(placeOf(tried, cause)) + causeSentence(cause.weakness, trials), adviceSentence(cause, trials)];
    return [...lines, ...sentences.flatMap((sentence) => (sentence ? `      ${sentence}` : []))];
  };

  return trialGroups(tried.reports).flatMap(({ group, rows }) => [
    ...(group === 'avoidable' ? [] : ['', `  ${trials.t(`group.${group}`)}`]),
    ...rows.flatMap(rowLines),
  ]);
}

export function trialLines(tried: TriedProject, texts: Texts): readonly string[] {
  const { t, trials } = texts.projects;
  const { plan, reports, steps, otherWays } = tried;
  const findings = findingsOf(tried, texts).flatMap((finding) => [
    `  ${placeText(finding)}${t(`cli.verdicts.${finding.verdict}`)}: ${finding.message}`,
    ...(finding.verdict === 'problem' && finding.remedy ? [`      ${finding.remedy}`] : []),
  ]);
  const counts = resultCounts(reports).map(({ result, count }) =>
    trials.t('count', { number: count, result: trials.t(`result.${result}`) }),
  );
  const assumptions = plan.programs.map(({ workloads, startSeconds, visitsPerSecond }) => {
    const replace = { workloads: workloads.join(t('separator')), startSeconds, visitsPerSecond };
    return t(visitsPerSecond === undefined ? 'cli.assumedStart' : 'cli.assumedLoad', { replace });
  });

  return [
    t('cli.steps'),
    ...steps.map((step) => `  ${step}`),
    ...planNotes(tried.deployment, texts),
    ...otherWays.map((way) => t('cli.guessed', { way })),
    '',
    ...(findings.length > 0 ? [t('cli.findings'), ...findings] : [t('cli.noFindings')]),
    '',
    ...(plan.obstacle
      ? [t('both', { first: t('cli.notRun'), second: obstacleOf(tried, texts) })]
      : [t('cli.trials'), ...tableLines(tried, texts)]),
    '',
    ...(plan.obstacle
      ? []
      : [
          ...uncheckedDataSentences(plan, trials),
          ...assumptions,
          ...fixedAssumptions(plan, DEFAULT_CONFIG.nodes.length, trials),
          ...omissionSentences(plan, trials),
        ]),
    counts.join(t('separator')),
  ];
}

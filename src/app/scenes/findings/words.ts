// Puts findings into words, for the page and the command line. The texts of `findings` and `inspector` must be loaded.
import type { i18n as I18n } from 'i18next';
import { COMPONENT_KIND, type Finding } from '#protocol/diagnosis.ts';
import type { Cause, CauseCode } from '#protocol/root-causes.ts';
import { isRejection } from '#protocol/symptoms.ts';
import { causeText } from '../story/caption.ts';
import type { Translate } from '../story/reason-text.ts';
import { rejectionsText } from './rejections.ts';

export interface FindingWords {
  readonly headline: string;
  /** For a finding with a `triedWorkload`, this only explains, and may be empty. */
  readonly remedy: string;
}

/** The causes to which only the tried remedies have anything to add. */
const TRIED_ONLY = ['nodeLabel', 'nodeTaint', 'nodeTaints', 'daemonNodeSmall', 'antiAffinityReplicas', 'antiAffinityRollout'] as const;
const isTriedOnly = (code: CauseCode): code is (typeof TRIED_ONLY)[number] => TRIED_ONLY.some((each) => each === code);

type RemedyKey = Exclude<CauseCode, (typeof TRIED_ONLY)[number]> | 'callUnknown_meant' | 'callOtherDns_hostNetwork';

/** Returns the key of a cause's remedy in `findings`, or undefined if it has no text. */
export function causeRemedyKey(cause: Cause, isTried: boolean): RemedyKey | undefined {
  const { code } = cause;
  if (isTriedOnly(code) || (isTried && code === 'outdatedPod')) return undefined;

  if (cause.code === 'callUnknown' && cause.params.meant) return 'callUnknown_meant';
  return cause.code === 'callOtherDns' && cause.params.meant === 'ClusterFirstWithHostNet' ? 'callOtherDns_hostNetwork' : code;
}

function causeRemedy(cause: Cause, isTried: boolean, t: I18n['t']): string {
  const key = causeRemedyKey(cause, isTried);
  return key ? t(`remedy.${key}`, { ns: 'findings', replace: cause.params }) : '';
}

export function findingWords(
  { cause, symptom, triedWorkload }: Pick<Finding, 'cause' | 'symptom' | 'triedWorkload'>,
  t: I18n['t'],
): FindingWords {
  if (cause) return { headline: causeText(cause, { t }), remedy: causeRemedy(cause, triedWorkload !== undefined, t) };
  if (!symptom) return { headline: '', remedy: '' };

  const textOf = (part: 'what' | 'fix'): string =>
    (t as unknown as Translate)(`problem.${symptom.code}.${part}`, { ns: 'inspector', replace: symptom.params, context: symptom.variant });
  return { headline: textOf('what'), remedy: isRejection(symptom) ? '' : textOf('fix') };
}

/** Names a finding's subject in front of its headline, unless the headline does that. */
export function subjectPrefix({ subject: { kind, name }, cause, symptom }: Finding): string {
  const namesNode = kind === 'Node' && symptom !== undefined && 'node' in symptom.params;
  return cause || namesNode || kind === COMPONENT_KIND ? '' : `${kind} ${name} · `;
}

/** Puts a finding into one sentence, for a place that does not list the scheduler's reasons below the headline. */
export function findingSentence(finding: Finding, i18n: I18n): string {
  const rejections = finding.cause ? undefined : finding.symptom?.rejections;
  if (!rejections) return findingWords(finding, i18n.t).headline;
  return i18n.t('noNodeBecause', { ns: 'findings', reasons: rejectionsText(rejections, i18n).trim() });
}

// Builds judgements, and decides which findings must not cost a mark.
import type { FieldName, Finding } from '../../../protocol/diagnosis.ts';
import type { Judgement, Reason } from '../../../protocol/review.ts';
import type { CauseCode } from '../../../protocol/root-causes.ts';
import type { SymptomCode } from '../../../protocol/symptoms.ts';
import type { ApiObject } from '../../../sim/api/meta.ts';
import type { Examination } from '../../diagnosis/examination.ts';
import { readingsOf } from '../../diagnosis/readings.ts';
import type { Workload } from './application.ts';

export const met = (reason: Reason): Judgement => ({ verdict: 'met', reason });
export const missed = (reason: Reason, ...fields: readonly FieldName[]): Judgement => ({ verdict: 'missed', reason, fields });
export const undecided = (reason: Reason, ...fields: readonly FieldName[]): Judgement => ({ verdict: 'undecided', reason, fields });

export const NO_WORKLOAD = missed({ code: 'noWorkload', params: {} });

export const named = ({ kind, metadata }: ApiObject): { kind: string; name: string } => ({ kind, name: metadata.name ?? '' });

export const namesOf = (workloads: readonly Workload[]): string => workloads.map(({ object }) => object.metadata.name).join(', ');

/** Returns a certain miss if there is one, and otherwise an undecided judgement. */
export function worstOf(judgements: readonly Judgement[]): Judgement | undefined {
  return judgements.find(({ verdict }) => verdict === 'missed') ?? judgements.find(({ verdict }) => verdict === 'undecided');
}

/** Matches what a script or a pipeline fills in: `${TAG}`, `$TAG`, `{{ tag }}`, `<your-account>`, `__TAG__`, `#{tag}#` or `YOUR_ACCOUNT`. */
export const PLACEHOLDER =
  /\$\{\{?[^{}\n]{1,60}\}\}?|\$[A-Z_]{3,}|\{\{[^{}\n]{1,60}\}\}|<[\w .-]{2,60}>|__\w{2,60}__|#\{\w{1,60}\}#|\b(?:YOUR|REPLACE)_\w+/;

/** These depend on the nodes, disks and controllers of the cluster that the project was written for. */
const OF_OWN_CLUSTER: ReadonlySet<CauseCode | SymptomCode | undefined> = new Set([
  'ingressClass',
  'ingressNoController',
  'nodeLabel',
  'mountHostPath',
  'nfsServer',
  'nfsNoProvisioner',
  'noClass',
  'volumeProvisioner',
  'volumeNode',
  'noRoom',
  'noAddress',
] as const);

function placeholderImage({ symptom }: Finding): string | undefined {
  const image = symptom && 'image' in symptom.params ? symptom.params.image : '';
  // A name in capitals, such as DOCKER_IMAGE, is invalid, and is meant to be replaced.
  return PLACEHOLDER.test(image) || /(?:^|[/:])[A-Z][A-Z_-]{3,}(?:$|[/:])/.test(image) ? image : undefined;
}

/** Says why a finding may not be the user's mistake. */
export function doubtAbout(examination: Examination, finding: Finding): Reason | undefined {
  const { verdict, cause, symptom, fields } = finding;
  if (verdict === 'notSimulated') return { code: 'notSimulated', params: {} };

  const isFromSource = (key: string): boolean => fields.some((field) => field.source && field.key === key);
  const guess = examination.once(readingsOf).find(({ metadata, candidates }) => candidates.length > 0 && isFromSource(metadata.key));
  if (guess) return { code: 'guessedCall', params: { image: guess.image, folder: guess.folder ?? '' } };

  const image = placeholderImage(finding);
  if (image !== undefined) return { code: 'placeholder', params: { text: image } };

  const isSlip = cause?.code !== 'ingressClass' && finding.fix !== undefined;
  return !isSlip && OF_OWN_CLUSTER.has(cause?.code ?? symptom?.code) ? { code: 'ownCluster', params: {} } : undefined;
}

/** Judges the findings that stop something. Returns undefined if there are none. */
export function judgeFindings(examination: Examination, findings: readonly Finding[]): Judgement | undefined {
  const stopping = findings.filter(({ verdict, symptom }) => verdict === 'problem' || (verdict === 'notSimulated' && symptom));
  return worstOf(
    stopping.map((finding): Judgement => {
      const doubt = doubtAbout(examination, finding);
      const fields = finding.fields.length > 0 ? finding.fields : [{ ...finding.subject, path: '' }];
      return { verdict: doubt ? 'undecided' : 'missed', reason: doubt ?? { code: 'cause', params: {} }, finding, fields };
    }),
  );
}

// Completes the outcome of a successful action with the cluster's other findings.
import { type Finding, shownVerdict } from '#protocol/diagnosis.ts';
import type { CaptionCode } from '#protocol/index.ts';
import { isBlocking, objectName } from '../../diagnosis/finding.ts';
import { isSpreadNote } from '../../diagnosis/scheduling/placement-notes.ts';
import { isWorkloadKind } from '../../reading/owners.ts';
import type { Outcome } from '../outcome.ts';
import type { Ending } from './ending.ts';
import { findingOutcome } from './finding-outcome.ts';
import { changesOf, lookedUp } from './objects.ts';
import { affectedWorkloads, statesOf } from './workload-state.ts';

/** These outcomes say only that nothing happened. */
const UNEVENTFUL: ReadonlySet<CaptionCode> = new Set(['settled', 'unchanged']);

/** These outcomes say that the objects of the action work, so a note about them follows. Other outcomes make their own point. */
const TAKES_NOTE: ReadonlySet<CaptionCode> = new Set([
  'doneRunning',
  'doneUpdated',
  'doneCompleted',
  'doneService',
  'doneClaim',
  'claimPending',
  'job_complete',
  'cronPending',
  'doneCron',
  'workload_reconfigured',
  'pod_restarted',
  'service_manual',
  'service_nodePort',
  'service_balancer',
  'service_selectsNothing',
  'ingress_routes',
  'ingress_noController',
  'access_granted',
  'access_grantedEverywhere',
  'config_unused',
  'config_used',
  'config_stale',
  'config_subPath',
  'config_subPathAndVariables',
  'config_files',
  'config_filesOnly',
  'command_alreadySo',
]);

function openFindingOutcome(ending: Ending, finding: Finding): Outcome {
  const workloads = [finding.subject, ...finding.affected].filter(({ kind }) => isWorkloadKind(kind));
  const states = statesOf(
    ending,
    workloads.map(({ namespace, name }) => `${namespace}/${name}`),
  );
  return states.find(({ isProblem }) => isProblem) ?? findingOutcome(ending, finding);
}

/** Returns the first finding that is about an object of the action. */
function firstOfAction(ending: Ending, findings: readonly Finding[]): Finding | undefined {
  const touched = new Set([...changesOf(ending), ...lookedUp(ending)].map(({ object }) => objectName(object).key));
  return findings.find((finding) => [finding.subject, ...finding.affected, ...finding.fields].some(({ key }) => touched.has(key)));
}

function noteOf(ending: Ending, findings: readonly Finding[]): Finding | undefined {
  const notes = findings.filter((finding) => !isBlocking(finding));
  return firstOfAction(ending, notes);
}

/** States a mistake in the action's objects, which a lack of this cluster must not hide. */
function mistakeOutcome(ending: Ending): Outcome | undefined {
  const mistakes = ending.diagnosis.all().filter((finding) => shownVerdict(finding) === 'problem');
  const mistake = firstOfAction(ending, mistakes);
  return mistake && findingOutcome(ending, mistake);
}

/** Any action that adds or removes a workload's pods may break its spread. */
function spreadNoteOf(ending: Ending, findings: readonly Finding[]): Finding | undefined {
  return findings.filter(isSpreadNote).find(({ subject }) => affectedWorkloads(ending).includes(`${subject.namespace}/${subject.name}`));
}

/** An uneventful story ends on the first open failure. Any other success gets its objects' first note, and counts the open problems. */
export function withOtherFindings(outcome: Outcome, ending: Ending): Outcome {
  if (outcome.caption.isLackOfCluster) return mistakeOutcome(ending) ?? outcome;
  if (outcome.isProblem) return outcome;
  const findings = ending.diagnosis.all();
  const { caption } = outcome;

  const failure = findings.find(isBlocking);
  if (UNEVENTFUL.has(caption.code)) return failure ? openFindingOutcome(ending, failure) : outcome;

  const ownNote = findings.length > 0 && TAKES_NOTE.has(caption.code) ? noteOf(ending, findings) : undefined;
  const note = (spreadNoteOf(ending, findings) ?? ownNote)?.cause;
  const openProblems = findings.filter((finding) => shownVerdict(finding) === 'problem').length;
  return { ...outcome, caption: { ...caption, ...(note && { note }), ...(openProblems > 0 && { openProblems }) } };
}

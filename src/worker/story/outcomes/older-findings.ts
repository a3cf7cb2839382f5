// Keeps a problem that is older than the action from replacing the action's own result.
import type { Finding, ObjectName } from '#protocol/diagnosis.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { outageFinding } from '../../diagnosis/cluster/component-findings.ts';
import { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { isBlocking, objectName } from '../../diagnosis/finding.ts';
import { isActive, workloadsNamed } from '../../reading/census.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { isWorkloadKind } from '../../reading/owners.ts';
import { about, stuckOn } from '../outcome.ts';
import type { Outcome } from '../outcome.ts';
import type { Ending } from './ending.ts';
import { findingOutcome } from './finding-outcome.ts';
import { changesOf, ownOutcome } from './objects.ts';
import { stateOf } from './workload-state.ts';

/** One object that a finding stops. A lost node is one finding, however its workloads come and go. */
interface Failure {
  readonly id: string;
  readonly finding: Finding;
  readonly object: ObjectName;
}

/** Lists the failures of workloads, and those of other objects that stop no workload. */
function failuresIn(diagnosis: Diagnosis): readonly Failure[] {
  return diagnosis
    .all()
    .filter(isBlocking)
    .flatMap((finding) => {
      const workloads = [finding.subject, ...finding.affected].filter(({ kind }) => isWorkloadKind(kind));
      const objects = workloads.length > 0 ? workloads : [finding.subject];
      return objects.map((object) => ({ id: `${finding.id} ${object.key}`, finding, object }));
    });
}

function lacking(failures: readonly Failure[], others: readonly Failure[]): readonly Failure[] {
  const ids = new Set(others.map(({ id }) => id));
  return failures.filter(({ id }) => !ids.has(id));
}

/** States a workload that has one problem less, while `remaining` is still open. */
function repairOutcome(ending: Ending, workload: ApiObject, remaining: Finding): Outcome {
  const state = stateOf(ending, workload);
  if (!state.isProblem) return state;

  const pods = ending.cluster.podsOf(workload).filter(isActive);
  return about(stuckOn(remaining, 'problem_gone', { ready: pods.filter(isPodReady).length, count: pods.length }), state.caption.workloads);
}

/**
 * Returns the result of an action that has succeeded, and that has nothing to do with an older finding. After an edit of a ConfigMap that a
 * failing pod mounts, for example, the failure is still the result.
 */
function unrelatedResult(ending: Ending, { subject, affected, fields }: Finding): Outcome | undefined {
  const changes = changesOf(ending);
  const own = ownOutcome(ending, changes);
  if (!own || own.isProblem) return undefined;

  // A workload whose labels a Service misses is not itself failing.
  const involved = [subject, ...affected, ...fields.filter(({ kind }) => !isWorkloadKind(kind))];
  const isChanged = ({ key }: ObjectName): boolean => changes.some(({ object }) => objectName(object).key === key);
  const isStated = ({ kind, namespace, name }: ObjectName): boolean =>
    isWorkloadKind(kind) && own.caption.workloads.includes(`${namespace}/${name}`);
  return involved.some((each) => isChanged(each) || isStated(each)) ? undefined : own;
}

/** Replaces an outcome that states an older problem: with the problem that the action has caused or removed, or else with its own result. */
export function withoutOlderFinding(outcome: Outcome, ending: Ending): Outcome {
  const { finding } = outcome;
  // While the API stores nothing, no other problem can be solved.
  if (!finding || finding.id === outageFinding(ending.diagnosis)?.id) return outcome;

  const before = ending.scan.atStart((kernel) => failuresIn(new Diagnosis(new ClusterReader(kernel), 'underWay')));
  const now = failuresIn(ending.diagnosis);
  const isStated = (failure: Failure): boolean => failure.finding.id === finding.id;
  const caused = lacking(now, before);
  if (!before.some(isStated) || caused.some(isStated)) return outcome;
  if (caused[0]) return findingOutcome(ending, caused[0].finding, caused[0].object.key);

  const [repaired] = lacking(before, now)
    .filter(({ object }) => isWorkloadKind(object.kind))
    .flatMap(({ object }) => workloadsNamed(ending.cluster, `${object.namespace}/${object.name}`));
  const openProblems = ending.diagnosis.all().filter(({ verdict }) => verdict === 'problem').length;
  if (!repaired) return unrelatedResult(ending, finding) ?? outcome;
  if (openProblems === 0) return outcome;
  return { caption: { ...repairOutcome(ending, repaired, finding).caption, openProblems }, finding, isProblem: true };
}

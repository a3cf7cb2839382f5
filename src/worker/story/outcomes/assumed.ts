// Says so if the success of an action rests on a guess about its pods' programs.
import type { CaptionCode } from '#protocol/index.ts';
import { type Cause, isGuessCause } from '#protocol/root-causes.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { causeOfAssumption } from '../../diagnosis/workloads/workload-notes.ts';
import { workloadsNamed } from '../../reading/census.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { guessBehind } from '../../reading/fidelity.ts';
import type { Outcome } from '../outcome.ts';
import { type Ending, nameOf } from './ending.ts';
import { affectedWorkloads } from './workload-state.ts';

/** These outcomes say that pods run, or have completed. */
const PODS_WORK: ReadonlySet<CaptionCode> = new Set([
  'doneRunning',
  'doneUpdated',
  'doneReplaced',
  'doneCompleted',
  'job_complete',
  'pod_replaced',
  'pod_restarted',
  'workload_reconfigured',
  'workload_restarted',
]);

/** Replicas are alike, so only this many of a workload's pods are examined. */
const SAMPLED_PODS = 5;

function guessAbout(cluster: ClusterReader, workload: ApiObject): Cause | undefined {
  const pods = cluster.podsOf(workload).slice(0, SAMPLED_PODS);
  const [guess] = pods.flatMap((pod) => guessBehind(cluster.kernel, pod) ?? []);
  if (!guess) return undefined;

  const subject = { kind: workload.kind, name: nameOf(workload) };
  if (guess.kind === 'harmless') return { code: 'unsimulated', params: { item: guess.item }, ...subject };
  return { ...causeOfAssumption(guess), ...subject };
}

export function withAssumption(outcome: Outcome, ending: Ending): Outcome {
  const { caption, isProblem } = outcome;
  if (isProblem || !PODS_WORK.has(caption.code)) return outcome;

  const names = new Set([...caption.workloads, ...affectedWorkloads(ending)]);
  const workloads = [...names].flatMap((name) => workloadsNamed(ending.cluster, name));
  const causes = workloads.flatMap((workload) => guessAbout(ending.cluster, workload) ?? []);
  const [cause] = causes;
  if (!cause) return outcome;

  const { note, ...withoutNote } = caption;
  const repeatsGuess = note !== undefined && isGuessCause(note);
  return {
    ...outcome,
    caption: { ...(repeatsGuess ? withoutNote : caption), assumed: { cause: repeatsGuess ? note : cause, count: causes.length } },
  };
}

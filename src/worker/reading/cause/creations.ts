// The events in which a controller or the user creates pods.
import { groupBy } from '#lib/base/group-by.ts';
import { listOf } from '#lib/base/short-list.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CauseActor, CauseWords, DeedCode } from '#protocol/cluster-cause.ts';
import type { DaemonSet } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import type { PlanExplanation } from '#sim/controllers/controller.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { nearestCause } from '../causes.ts';
import { messageBeingHandled } from '../causing-request.ts';
import { ClusterReader } from '../cluster-reader.ts';
import { taintedNodes } from '../daemon-nodes.ts';
import type { PodWrite } from '../lanes/records.ts';
import { replacementsOf } from '../lanes/replacements.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import { type Candidate, podTarget } from './candidate.ts';

/** A controller sends the requests of one decision in several batches, all within this time. */
const SAME_DECISION_US = 300_000;

const ownerOf = ({ write }: ScopedPod): string | undefined => controllerOf(write.object)?.uid;
const firstWriteOf = ({ life }: ScopedPod): PodWrite | undefined => life.versions.entries[0]?.value;

/** Finds the request behind a write. */
export function requestOf(kernel: Kernel, messageId: number | undefined): TraceEntry | undefined {
  const entry = kernel.trace.get(messageId ?? 0);
  return entry && nearestCause(kernel, entry, 'api-request');
}

/** Names the program that sent a request: `kubectl/v1.36.0 (linux/amd64)` is `kubectl`. */
export function clientOf(request: TraceEntry | undefined): CauseActor {
  const [name] = (request?.body as ApiRequest | undefined)?.userAgent.split('/') ?? [];
  return name ? { type: 'client', name } : { type: 'apiServer' };
}

/** Says how many pods a ReplicaSet wanted and how many it had, from the plan that led to a write. */
export function countsBehind(kernel: Kernel, write: PodWrite | undefined): Readonly<Record<'wanted' | 'had', number>> | undefined {
  const owner = write && controllerOf(write.object);
  if (owner?.kind !== 'ReplicaSet') return undefined;

  const key = `${write?.object.metadata.namespace}/${owner.name}`;
  const { explanations = [] } = messageBeingHandled(kernel, requestOf(kernel, write?.messageId)) ?? {};
  const plan = (explanations as readonly PlanExplanation[]).find((each) => each.about === 'plan' && each.key === key);
  return plan && { wanted: Number(plan.desired['replicas']), had: Number(plan.observed['replicas']) };
}

/** Divides the pods of one owner into those that each of its decisions has created. */
function batchesOf(pods: readonly ScopedPod[]): readonly (readonly ScopedPod[])[] {
  const batches: ScopedPod[][] = [];
  for (const [index, pod] of pods.entries()) {
    const isSameDecision = pod.created.atUs - (pods[index - 1]?.created.atUs ?? -Infinity) <= SAME_DECISION_US;
    if (isSameDecision) batches.at(-1)?.push(pod);
    else batches.push([pod]);
  }
  return batches;
}

function deedOf(last: ScopedPod, count: number, isNewVersion: boolean, isReplacement: boolean): CauseWords<DeedCode> {
  const { object } = last.write;
  const params = { count, name: object.metadata.name ?? '' };
  const { kind } = controllerOf(object) ?? {};

  if (count === 1 && (kind === undefined || kind === 'StatefulSet'))
    return { code: kind && isReplacement ? 'createAgain' : 'createNamed', params };
  if (isNewVersion) return { code: 'createNew', params };
  return { code: isReplacement && kind !== 'Job' ? 'replace' : 'create', params };
}

export interface Creation extends Candidate {
  readonly batch: readonly ScopedPod[];
}

/** Lists the creations of each controller, and of each pod that has none. */
export function creations(pods: readonly ScopedPod[], kernel: Kernel, which: 'all' | 'latest'): readonly Creation[] {
  const created = pods.filter((pod) => pod.created.position > pod.span.from.position);
  const replacements = new Set(replacementsOf(pods).values());
  const byWorkload = groupBy(pods, ({ write }) => workloadOf(write.object));
  const byOwner = [...groupBy(created, (pod) => ownerOf(pod) ?? pod.uid).values()];

  return byOwner
    .flatMap((own) => batchesOf(own).slice(which === 'all' ? 0 : -1))
    .flatMap((batch): Creation | [] => {
      const [first, last] = [batch[0], batch.at(-1)];
      const kind = last && controllerOf(last.write.object)?.kind;
      // A kubelet's copy of a static pod is not what makes that pod run.
      if (!first || !last || kind === 'Node') return [];

      const siblings = byWorkload.get(workloadOf(last.write.object)) ?? [];
      const isNewVersion = kind === 'ReplicaSet' && siblings.some((pod) => ownerOf(pod) !== ownerOf(last) && isLivingAt(pod, first));
      const isReplacement = batch.every(({ uid }) => replacements.has(uid));
      const counts = isNewVersion ? undefined : countsBehind(kernel, firstWriteOf(first));
      // Pods that were missed one after another have several plans, of which the first explains only some.
      const wanted = counts && counts.wanted - counts.had >= batch.length ? ({ code: 'wanted', params: counts } as const) : undefined;

      return {
        batch,
        kind: 'create',
        actor: kind ? { type: 'controller', name: kind } : clientOf(requestOf(kernel, firstWriteOf(last)?.messageId)),
        target: podTarget(last),
        deed: deedOf(last, batch.length, isNewVersion, isReplacement),
        detail: kind === 'DaemonSet' ? daemonDetail(kernel, last) : wanted,
        tone: 'now',
        weight: kind ? 'change' : 'request',
        position: last.created.position,
        messageIds: batch.flatMap((pod) => firstWriteOf(pod)?.messageId ?? []),
      };
    });
}

/** Whether a pod existed when another was created. */
function isLivingAt({ life }: ScopedPod, { created }: ScopedPod): boolean {
  return life.versions.at(created.position)?.value.after !== undefined;
}

/** Says which nodes a DaemonSet has made pods for. */
function daemonDetail(kernel: Kernel, { write: { object } }: ScopedPod): Candidate['detail'] {
  const cluster = new ClusterReader(kernel);
  const daemonSet = cluster.get(`/registry/daemonsets/${object.metadata.namespace}/${controllerOf(object)?.name}`) as DaemonSet | undefined;
  const tainted = daemonSet && taintedNodes(cluster, daemonSet);
  if (tainted) return { code: 'perNodeUntainted', params: { nodes: listOf(tainted.nodes) } };

  const { nodeSelector, affinity } = daemonSet?.spec?.template.spec ?? {};
  return { code: (nodeSelector ?? affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution) ? 'perSelectedNode' : 'perNode' };
}

// Compares a cause with the messages that it names. It reads them from the trace itself, and not from the lanes' records.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CauseActor, ClusterCause } from '#protocol/cluster-cause.ts';
import type { Job, Node, Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { AttemptExplanation } from '#sim/scheduler/actor.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { type Fact, isFactReport } from '#sim/wire/facts.ts';
import type { Message } from '#sim/wire/message.ts';
import { nearestCause } from '#worker/reading/causes.ts';
import { routeDisagreements } from './route-agreement.ts';

interface Change<T> {
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** The parts of the user agents of the controllers whose names do not simply follow from their kinds. */
const AGENTS: Readonly<Record<string, string>> = { DaemonSet: 'daemon-set', eviction: 'node-controller', garbage: 'garbage-collector' };

function changesIn<T>({ body }: TraceEntry, resource: string): readonly Change<T>[] {
  const message = body as Message;
  const events = message.type === 'etcd-watch-event' ? message.events.filter(({ kv }) => kv.key.startsWith(`/registry/${resource}/`)) : [];
  return events.map(({ type, kv, previous }) => ({ before: previous?.value as T, after: type === 'PUT' ? (kv.value as T) : undefined }));
}

const factsIn = ({ explanations }: TraceEntry): readonly Fact[] => explanations.filter(isFactReport).map(({ fact }) => fact);

function isSentBy(actor: CauseActor, entry: TraceEntry, kernel: Kernel): boolean {
  const { userAgent = '' } = (nearestCause(kernel, entry, 'api-request')?.body ?? {}) as Partial<ApiRequest>;
  const name = 'name' in actor ? (AGENTS[actor.name] ?? actor.name) : actor.type;
  return userAgent.toLowerCase().includes(name.toLowerCase());
}

function showsNodeAgent({ deed, target, tone, actor }: ClusterCause, entry: TraceEntry, kernel: Kernel): boolean {
  const uid = target.type === 'pod' ? target.uid : '';
  const facts = factsIn(entry).filter((fact) => 'podUid' in fact && fact.podUid === uid);
  const message = entry.body as Message;
  const process = message.type === 'cri-container-event' && message.container.podUid === uid ? message.container : undefined;
  const has = (type: Fact['type']): boolean => facts.some((fact) => fact.type === type);

  if (actor.type === 'docker') return entry.body.type === 'docker-restart';
  if (deed.code === 'failToStart') return changesIn<Pod>(entry, 'pods').some(({ after }) => after?.metadata.uid === uid);
  if (kindOf(kernel.actorId(entry.to)) !== 'kubelet') return false;
  if (actor.type === 'kernel') return process?.reason === 'OOMKilled';

  switch (deed.code) {
    case 'run':
    case 'start':
    case 'restart':
      return process?.state === 'CONTAINER_RUNNING' && process.attempt > 0 === (deed.code === 'restart');
    case 'killSignal':
      return process?.exitCode === 137;
    case 'failToPull':
      return has('pullBackOff');
    case 'preStop':
      return facts.some((fact) => fact.type === 'kill' && fact.hasPreStop);
    case 'pull':
    case 'backOff':
    case 'stopSignal':
      return has(deed.code);
    default:
      return facts.some(
        (fact) => fact.type === 'probe' && 'probe' in actor && fact.probe === actor.probe && fact.hasPassed === (tone === 'good'),
      );
  }
}

function showsRemoval({ target }: ClusterCause, entry: TraceEntry): boolean {
  const own = changesIn<Pod>(entry, 'pods').find(({ before }) => target.type === 'pod' && before?.metadata.uid === target.uid);
  return own !== undefined && (!own.after || own.after.metadata.deletionTimestamp !== undefined || own.after.status?.phase === 'Failed');
}

function showsPlacement({ target, deed }: ClusterCause, { explanations }: TraceEntry): boolean {
  const attempts = (explanations as readonly AttemptExplanation[]).filter(({ about }) => about === 'attempt');
  return attempts.some(({ attempt }) => target.type === 'pod' && attempt.uid === target.uid && attempt.node === deed.params?.['node']);
}

function showsDecision({ target, deed, amount }: ClusterCause, entry: TraceEntry): boolean {
  const workload = 'workload' in target ? target.workload : '';
  const facts = factsIn(entry).filter((fact) => 'workload' in fact && fact.workload === workload);
  const jobs = changesIn<Job>(entry, 'jobs').filter(({ after }) => after && workloadOf(after) === workload);
  const hasCondition = (type: string): boolean => jobs.some(({ after }) => after?.status?.conditions?.some((each) => each.type === type));

  if (deed.code === 'skipJob') return facts.some(({ type }) => type === 'skip');
  if (deed.code === 'startJob') return jobs.some(({ before }) => !before);
  if (deed.code === 'completeJob' || deed.code === 'failJob') return hasCondition(deed.code === 'failJob' ? 'Failed' : 'Complete');
  return facts.some((fact) => fact.type === 'autoscale' && fact.replicas === deed.params?.['count'] && fact.load === amount?.value);
}

function showsNodeChange({ target, deed }: ClusterCause, entry: TraceEntry): boolean {
  const node = changesIn<Node>(entry, 'minions').find(({ after }) => target.type === 'node' && after?.metadata.name === target.name)?.after;
  if (deed.code !== 'markNotReady') return node !== undefined && (node.spec?.unschedulable ?? false) === (deed.code === 'cordon');
  return node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'Unknown') ?? false;
}

function shows(cause: ClusterCause, entry: TraceEntry, kernel: Kernel): boolean {
  const { kind, actor, target } = cause;
  const message = entry.body as Message;
  const isOfTarget = (pod: ApiObject | undefined): boolean =>
    pod !== undefined && 'workload' in target && workloadOf(pod) === target.workload;

  switch (kind) {
    case 'create':
      return changesIn<Pod>(entry, 'pods').some(({ before, after }) => !before && isOfTarget(after)) && isSentBy(actor, entry, kernel);
    case 'delete':
    case 'evict':
      return showsRemoval(cause, entry) && isSentBy(actor, entry, kernel);
    case 'node':
      return showsNodeChange(cause, entry) && isSentBy(actor, entry, kernel);
    case 'scale':
    case 'operate':
      return changesIn<ApiObject>(entry, 'deployments').some(({ after }) => isOfTarget(after)) && isSentBy(actor, entry, kernel);
    case 'refuse':
      return (
        message.type === 'api-response' && JSON.stringify(message.body).includes('quota') === (actor.type === 'quota') && message.code > 400
      );
    case 'schedule':
      return showsPlacement(cause, entry);
    case 'measure':
    case 'autoscale':
    case 'job':
      return showsDecision(cause, entry);
    default:
      return showsNodeAgent(cause, entry, kernel);
  }
}

/** Lists what a cause claims and its messages do not show. */
export function causeDisagreements(cause: ClusterCause, kernel: Kernel): readonly string[] {
  const { kind, deed, amount, messageIds } = cause;
  const claimed = kind === 'create' ? Number(deed.params?.['count']) : amount?.type === 'failures' ? amount.value : 1;
  const problems = messageIds.length < claimed ? [`has ${messageIds.length} messages for ${claimed} events`] : [];

  for (const id of messageIds) {
    const entry = kernel.trace.get(id);
    if (!entry || entry.deliverUs > kernel.nowUs) problems.push(`names message ${id}, which has not been delivered`);
    else if (!shows(cause, entry, kernel)) problems.push(`is not shown by its ${entry.body.type}`);
  }
  return [...problems.map((problem) => `${JSON.stringify(cause)} ${problem}`), ...routeDisagreements(cause, kernel)];
}

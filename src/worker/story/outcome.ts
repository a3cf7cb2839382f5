// States how an episode ended, from the cluster's state at its end: what was achieved, or what is stuck and why.
import { isSystemNamespace, workloadOf } from '../../base/workload.ts';
import { isConditionTrue } from '../../sim/api/conditions.ts';
import type { Node, Pod } from '../../sim/api/generated/types.ts';
import { controllerOf } from '../../sim/api/meta.ts';
import { isPowered } from '../../sim/cluster.ts';
import { CLUSTER } from '../../sim/wire/actors.ts';
import type { ClusterState } from '../../sim/cluster.ts';
import { etcdIn } from '../../sim/etcd/members.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { RunOutput } from '../../kubectl/messages.ts';
import type { Caption, CaptionCode, CaptionParams, ComponentFacts, RailStage } from '../../protocol/index.ts';
import { componentFacts } from '../component-facts.ts';
import { ClusterReader } from '../queries/diagnosis/cluster-reader.ts';
import { volumeProblem } from '../queries/storage/lazy-modules.ts';
import { leadingObject } from './captions.ts';
import { brief, podKey } from './milestone.ts';
import type { Milestone, MilestoneType } from './milestone.ts';
import { PULL_FAILURES, containerStatusesOf, rejectionOf } from './pod-milestones.ts';
import { setupOf } from '../lazy-setup.ts';
import { isOnMachine } from '../../base/control-plane.ts';
import { isKindStopped, redundancyOutcome } from './failover.ts';

export interface Outcome {
  readonly caption: Caption;
  /** The stage at which the action is stuck, and a short reason for the rail. */
  readonly failure?: { readonly stage: RailStage; readonly reason: string };
  readonly isProblem: boolean;
}

const done = (code: CaptionCode, params: CaptionParams = {}, workloads: readonly string[] = []): Outcome => ({
  caption: { code, params, workloads },
  isProblem: false,
});

function stuck(code: CaptionCode, params: CaptionParams, stage?: RailStage, reason = ''): Outcome {
  return { caption: { code, params, workloads: [] }, isProblem: true, ...(stage && { failure: { stage, reason } }) };
}

function storedPods(kernel: Kernel): readonly Pod[] {
  return (etcdIn(kernel)?.store.range('/registry/pods/', '/registry/pods0', 0, 0).kvs ?? []).map(({ value }) => value as Pod);
}

const workloadsOf = (pods: readonly Pod[]): readonly string[] => [...new Set(pods.map(workloadOf))];
const isReady = (pod: Pod): boolean => isConditionTrue(pod.status?.conditions, 'Ready');

/** Captions progress as pod counts, for a rollout that is too large to narrate pod by pod. */
export function progressCaption(kernel: Kernel, milestones: readonly Milestone[]): Caption {
  const touched = new Set(milestones.map(({ workload }) => workload));
  const pods = storedPods(kernel).filter((pod) => touched.has(workloadOf(pod)));
  const params = { count: pods.length, placed: pods.filter(({ spec }) => spec?.nodeName).length, ready: pods.filter(isReady).length };
  return { code: pods.length > 0 ? 'progress' : 'busy', params, workloads: workloadsOf(pods) };
}

/** Returns etcd's member counts if it has lost quorum. */
export function lostQuorum({ etcd: { members } }: ComponentFacts): CaptionParams | undefined {
  const running = members.filter(({ role }) => role !== 'stopped').length;
  const needed = Math.floor(members.length / 2) + 1;
  if (members.length === 0 || (running >= needed && members.some(({ role }) => role === 'leader'))) return undefined;
  return { members: members.length, needed };
}

/** Describes how an episode ended. `output` belongs to the command that started it, if any. */
export function outcomeOf(kernel: Kernel, milestones: readonly Milestone[], output: RunOutput | undefined): Outcome {
  const facts = componentFacts(kernel);
  const setup = setupOf(kernel)?.setupOutcome(kernel, milestones, Boolean(output?.exitCode));
  if (setup) return setup;
  const failure = commandFailure(facts, milestones, output);
  if (failure) return failure;
  if (milestones.length === 0) return done(output && output.exitCode === undefined ? 'stillRunning' : 'unchanged');
  const quorum = lostQuorum(facts);
  if (quorum) return stuck(facts.controlPlane ? 'machinesNoQuorum' : 'noQuorum', quorum);
  const touched = new Set(milestones.map(({ workload }) => workload));
  const all = storedPods(kernel);
  const isFault = milestones[0]?.type === 'fault' && !milestones[0].key.startsWith('pods/');
  const pods = all.filter((pod) => touched.has(workloadOf(pod)) || (isFault && !isSystemNamespace(pod.metadata.namespace ?? '')));
  return (
    stoppedComponent(facts, milestones, pods) ??
    blockedController(milestones) ??
    stuckPods(kernel, pods, milestones) ??
    (pods.length > 0 ? podResult(pods, milestones) : undefined) ??
    objectResult(kernel, milestones)
  );
}

function commandFailure(facts: ComponentFacts, milestones: readonly Milestone[], output: RunOutput | undefined): Outcome | undefined {
  const refusal = milestones.findLast(({ type }) => type === 'refused');
  const hasFailed = output
    ? Boolean(output.exitCode && output.stderr)
    : refusal !== undefined && !milestones.some(({ type }) => type === 'store');
  if (!hasFailed) return undefined;
  const code = Number(refusal?.params['code'] ?? 500);
  const quorum = lostQuorum(facts);
  if (quorum && code >= 500 && milestones.length > 0)
    return stuck(facts.controlPlane ? 'failedMachines' : 'failedNoQuorum', quorum, 'store', 'quorum');
  const part = ['kube-apiserver', 'etcd'].find((kind) => isKindStopped(facts, kind));
  if (part) return stuck('failedStopped', { part }, part === 'etcd' ? 'store' : 'submit', 'stopped');
  const [, kind, version] = /no matches for kind "(\w+)" in version "([^"]+)"/.exec(output?.stderr ?? '') ?? [];
  if (kind && version) return stuck('failedKind', { kind, version }, 'submit', 'error');
  const message = brief(
    output?.stderr
      .split('\n')
      .find((line) => line.trim() !== '' && !line.startsWith('Warning:'))
      ?.replace(/^error: /i, ''),
  );
  if (refusal)
    return stuck(milestones.some(({ type }) => type === 'store') ? 'failedPartly' : 'failedRefused', refusal.params, 'store', 'refused');
  return stuck('failed', { message }, milestones.length === 0 ? 'submit' : undefined, 'error');
}

function stoppedComponent(facts: ComponentFacts, milestones: readonly Milestone[], pods: readonly Pod[]): Outcome | undefined {
  const isStopped = (kind: string): boolean => isKindStopped(facts, kind);
  const waiting = pods.filter((pod) => !pod.spec?.nodeName).length;
  if (waiting > 0 && isStopped('kube-scheduler')) return stuck('noScheduler', { count: waiting }, 'notice', 'stopped');
  const [first] = milestones;
  if (first?.type !== 'fault') {
    const isOwner = ({ type, params }: Milestone): boolean =>
      type === 'store' && /Deployment|Set$|Job$|Controller$/.test(String(params['kind']));
    const needsController = milestones.some(isOwner) || milestones.some(({ params }) => params['verb'] === 'terminate');
    return needsController && isStopped('kube-controller-manager') ? stuck('noControllers', {}, 'controllers', 'stopped') : undefined;
  }
  if (first.params['type'] !== 'component-stop') return undefined;
  const part = String(first.params['component']);
  if (part.startsWith('kube-proxy/')) return stuck('proxyStopped', { node: part.slice('kube-proxy/'.length) });
  if (isOnMachine(part)) {
    const [code, params] = redundancyOutcome(facts, part);
    return code === 'partStopped' ? stuck(code, params) : done(code, params);
  }
  return facts.etcd.members.some(({ id }) => id === part) ? done('quorumHolds', { part }) : stuck('partStopped', { part });
}

function blockedController(milestones: readonly Milestone[]): Outcome | undefined {
  const last = milestones.findLast(({ type }) => type === 'blocked' || type === 'create');
  const blocked = milestones.findLast(({ type }) => type === 'blocked');
  return blocked && last?.burst === blocked.burst ? stuck('stuckBlocked', blocked.params, 'controllers', 'refused') : undefined;
}

function stuckPods(kernel: Kernel, pods: readonly Pod[], milestones: readonly Milestone[]): Outcome | undefined {
  const healthy = new Set(workloadsOf(pods.filter((pod) => isReady(pod) || pod.status?.phase === 'Succeeded')));
  const looping = new Set(milestones.filter(({ type }) => type === 'crashAgain').map(({ key }) => key));
  const troubled = pods.filter((pod) => {
    const { namespace, name, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp || pod.status?.phase === 'Succeeded') return false;
    // Ignore a failed pod that its controller has already replaced.
    if (pod.status?.phase === 'Failed') return !healthy.has(workloadOf(pod));
    return !isReady(pod) || looping.has(podKey(namespace, name));
  });
  const [pod] = troubled;
  if (!pod) return undefined;
  const outcome = diagnose(kernel, pod, milestones);
  const alike = troubled.filter((each) => workloadOf(each) === workloadOf(pod));
  const { code, params } = outcome.caption;
  return { ...outcome, caption: { code, params: { ...params, count: alike.length }, workloads: [workloadOf(pod)] } };
}

function diagnose(kernel: Kernel, pod: Pod, milestones: readonly Milestone[]): Outcome {
  const nodeName = pod.spec?.nodeName;
  const storage = volumeProblem(new ClusterReader(kernel), pod);
  if (storage)
    return stuck(`stuck_${storage.code}`, storage.params, nodeName ? 'plugins' : 'schedule', nodeName ? 'FailedMount' : 'Pending');
  if (!nodeName) return stuck('stuckUnschedulable', { why: rejectionOf(pod) ?? 'unseen' }, 'schedule', 'Pending');
  const node = etcdIn(kernel)?.store.get(`/registry/minions/${nodeName}`)?.value as Node | undefined;
  if (!isConditionTrue(node?.status?.conditions, 'Ready') || !isPowered(kernel.stateOf(CLUSTER) as ClusterState, nodeName))
    return stuck('stuckNode', { node: nodeName }, 'run', 'NotReady');
  for (const { image, state, lastState, restartCount, ready } of containerStatusesOf(pod)) {
    const { reason = '', message } = state?.waiting ?? {};
    if (PULL_FAILURES.has(reason)) return stuck('stuckImage', { image }, 'run', reason);
    if (reason.startsWith('CreateContainer')) return stuck('stuckStart', { message: brief(message) }, 'run', reason);
    const ended = state?.terminated ?? lastState?.terminated;
    if (!ended || (restartCount === 0 && ended.exitCode === 0) || (ready && restartCount < 2)) continue;
    if (ended.reason === 'OOMKilled') return stuck('stuckMemory', {}, 'run', 'OOMKilled');
    if (pod.status?.phase === 'Failed') return stuck('stuckFailed', { exitCode: ended.exitCode }, 'run', 'Error');
    return stuck(ended.exitCode === 0 ? 'stuckExit' : 'stuckCrash', { exitCode: ended.exitCode }, 'run', 'CrashLoopBackOff');
  }
  const key = podKey(pod.metadata.namespace, pod.metadata.name);
  const warning = milestones.findLast((each) => each.type === 'warning' && each.key === key)?.params;
  if (pod.status?.phase === 'Running') return stuck('stuckProbe', {}, 'run', 'NotReady');
  if (warning)
    return stuck(
      'stuckStart',
      warning,
      /Mount|Attach|SandBox/.test(String(warning['reason'])) ? 'plugins' : 'run',
      String(warning['reason']),
    );
  const init = pod.status?.initContainerStatuses?.find(({ state }) => state?.running);
  return init ? stuck('stuckInit', { container: init.name }, 'run', 'Init') : stuck('stuckStarting', { node: nodeName });
}

function podResult(pods: readonly Pod[], milestones: readonly Milestone[]): Outcome | undefined {
  const has = (...types: readonly MilestoneType[]): boolean => milestones.some(({ type }) => types.includes(type));
  // Require a fault or pod milestone, because an object such as a Service may share its name with an unaffected workload.
  if (!milestones.some(({ type, key }) => type === 'fault' || key.startsWith('pods/'))) return undefined;
  const leaving = pods.filter(({ metadata }) => metadata.deletionTimestamp);
  const running = pods.filter((pod) => !pod.metadata.deletionTimestamp && isReady(pod));
  const finished = pods.filter(({ status }) => status?.phase === 'Succeeded');
  const say = (code: CaptionCode, of: readonly Pod[], params: CaptionParams = {}): Outcome =>
    done(code, { count: of.length, ...params }, workloadsOf(of));
  const unconfirmed = { node: leaving[0]?.spec?.nodeName ?? '' };
  if (leaving.length > 0 && has('create') && running.length > 0) return say('doneReplaced', running, unconfirmed);
  if (leaving.length > 0) return { ...say('stuckTerminating', leaving, unconfirmed), isProblem: true };
  const unreached = emptyService(milestones);
  if (unreached) return unreached;
  if (running.length === 0) return finished.length > 0 ? say(has('cron') ? 'doneCron' : 'doneCompleted', finished) : undefined;
  if (running.every((pod) => controllerOf(pod)?.kind === 'Job')) return say('jobRunning', running);
  const images = new Set(running.map(({ spec }) => spec?.containers[0]?.image));
  const isUpdate = has('delete') && has('create') && milestones[0]?.type !== 'fault' && images.size === 1;
  return isUpdate ? say('doneUpdated', running, { image: [...images][0] ?? '' }) : say('doneRunning', running);
}

/** Finds a Service that the user just applied and that has no ready pod. */
function emptyService(milestones: readonly Milestone[]): Outcome | undefined {
  const latest = new Map(milestones.filter(({ type }) => type === 'endpoints').map(({ key, params }) => [key, params]));
  const empty = milestones.find(({ type, key }) => type === 'store' && latest.get(key)?.['ready'] === 0);
  return empty && stuck('stuckService', empty.params);
}

function objectResult(kernel: Kernel, milestones: readonly Milestone[]): Outcome {
  const stored = milestones.filter(({ type }) => type === 'store');
  const lead = leadingObject(stored);
  if (!lead) return done(milestones.some(({ type }) => type === 'gone') ? 'doneNoPods' : 'settled');
  const params: CaptionParams = { ...lead.params, count: new Set(stored.map(({ key }) => key)).size };
  const say = (code: CaptionCode, more: CaptionParams = {}): Outcome => done(code, { ...params, ...more }, [lead.workload]);
  const has = (type: MilestoneType): boolean => milestones.some((each) => each.type === type);
  if (params['verb'] === 'delete' || params['verb'] === 'terminate')
    return say(isStillStored(kernel, lead) ? 'stuckFinalizer' : 'doneDeleted');
  if (has('gone')) return say('doneNoPods');
  const endpoints = milestones.findLast(({ type }) => type === 'endpoints');
  if (endpoints) return emptyService(milestones) ?? say('doneService', { ...endpoints.params, count: endpoints.params['ready'] ?? 0 });
  if (params['kind'] === 'PersistentVolumeClaim' && params['verb'] === 'create')
    return say(has('provision') ? 'doneClaim' : 'claimPending');
  if (params['kind'] === 'CronJob') return say('cronPending');
  return say(params['custom'] === 1 && stored.length === milestones.length / 2 ? 'doneCustom' : 'doneStored');
}

function isStillStored(kernel: Kernel, { entry }: Milestone): boolean {
  const { events } = entry.body as unknown as { readonly events: readonly { readonly kv: { readonly key: string } }[] };
  const stored = etcdIn(kernel)?.store.get(events[0]?.kv.key ?? '');
  return Boolean(stored?.value.metadata.deletionTimestamp);
}

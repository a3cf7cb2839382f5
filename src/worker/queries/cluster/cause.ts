// Finds the cause among the events of the things that the picture draws.
import { keyOf } from '#sim/api/meta.ts';
import type { CauseStop, ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { Session } from '#sim/session.ts';
import type { RunCommand } from '#workstation/kubectl/messages.ts';
import { chooseCause } from '../../reading/cause/choose.ts';
import { historyOf } from '../../reading/lanes/history.ts';
import { Scope, type ScopedPod, type Untold } from '../../reading/lanes/scope.ts';
import { DETAILED_PODS_MAX, type Sources } from './sources.ts';

/** A limit of one CPU is a quota of a whole period. */
const CPU_PERIOD_MS = 100;

/** The kernel sends no message while it throttles, so the cause stands for the container's start, which set the limit. */
function throttling({ target, messageIds, route }: ClusterCause, limitMilli: number): ClusterCause {
  const detail = { code: 'cpuQuota', params: { quotaMs: (limitMilli / 1000) * CPU_PERIOD_MS } } as const;
  const fromKernel = route.map((stop): CauseStop => (stop.type === 'kubelet' ? { ...stop, type: 'kernel' } : stop));
  const words = { deed: { code: 'throttle' }, detail, tone: 'warn' } as const;
  return { kind: 'throttle', actor: { type: 'kernel' }, target, ...words, messageIds, route: fromKernel };
}

/** Returns the latest line of the terminal, whether it has changed anything or not. */
export function lastCommand({
  log,
  position: playhead,
}: Session): { readonly position: number; readonly args: readonly string[] } | undefined {
  const input = log.findLast(({ position, body }) => position < playhead && body.type === 'kubectl-run');
  return input && { position: input.position, args: (input.body as RunCommand).args };
}

/** A pod that names a node which the cluster has never had is deleted like one whose node is gone. */
function withUnknownNode(cause: ClusterCause, pods: readonly ScopedPod[], unknownNodes: readonly string[]): ClusterCause {
  const { target, detail } = cause;
  const node = pods.find(({ uid }) => target.type === 'pod' && uid === target.uid)?.write.object.spec?.nodeName ?? '';
  return detail?.code === 'nodeGone' && unknownNodes.includes(node)
    ? { ...cause, detail: { code: 'noSuchNode', params: { node } } }
    : cause;
}

export function readCause(
  session: Session,
  { since, cause: choice = {} }: ClusterQuery,
  told: Untold | undefined,
  { isDetailed, isShown }: Sources,
  drawn: Pick<ClusterAnswer, 'workloads' | 'hiddenPods' | 'pods' | 'unknownNodes'>,
): ClusterCause | undefined {
  const scope = isDetailed ? Scope.of(session, told, { since }) : undefined;
  if (!scope) return undefined;

  const hidden = new Set(drawn.hiddenPods);
  const pods = scope.pods().filter(({ write: { object } }) => isShown(object) && !hidden.has(keyOf(object)));
  const workloads = new Map(drawn.workloads.map(({ workload, refusal }) => [workload, { isRefused: refusal !== undefined }]));
  const sources = { kernel: session.kernel, history: historyOf(session), scope, pods: pods.slice(-DETAILED_PODS_MAX), workloads };
  const throttled = drawn.pods.findLast(({ levels }) => levels?.cpu.isThrottled);
  const isThrottleNamed = choice.named?.kind === 'throttle';
  // A stop about throttling has no other arrow than that of a kill, which is the kernel's too.
  if (isThrottleNamed && !throttled) {
    const kill = chooseCause(sources, { named: { kind: 'outOfMemory' } });
    return kill?.kind === 'outOfMemory' ? kill : undefined;
  }

  // A cause goes when the next command begins. The commands of one step of a demo belong together.
  const notBefore = since === undefined ? lastCommand(session)?.position : undefined;
  const wanted = isThrottleNamed ? { named: { kind: 'start', of: throttled?.key.split('/')[1] } } : choice;
  const chosen = chooseCause(sources, wanted, notBefore);
  const isItsStart = chosen?.kind === 'start' && chosen.target.type === 'pod' && chosen.target.key === throttled?.key;
  if (isItsStart && (isThrottleNamed || !choice.named)) return throttling(chosen, throttled.levels?.cpu.limit ?? 0);
  return chosen && withUnknownNode(chosen, pods, drawn.unknownNodes);
}

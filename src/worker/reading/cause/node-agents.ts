// The events in which a pod's kubelet, or the kernel of its node, acts on it.
import type { CauseActor, CauseWords, ClusterCause, DeedCode, DetailCode } from '#protocol/cluster-cause.ts';
import type { Container, Pod, Probe } from '#sim/api/generated/types.ts';
import type { Trace } from '#sim/kernel/trace.ts';
import type { Message } from '#sim/wire/message.ts';
import type { PodAct, RunEnd } from '../lanes/pod-acts.ts';
import { isActive } from '../lanes/records.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import type { Entry } from '../lanes/timeline.ts';
import { type Candidate, type Weight, podTarget } from './candidate.ts';

type ProbeAct = Extract<PodAct, { type: 'probe' }>;
type Description = Pick<ClusterCause, 'kind' | 'deed' | 'detail' | 'amount' | 'tone'> & { readonly weight: Weight };

/** Only this many of a pod's latest acts are looked at, because a probe can fail for hours. */
const ACTS_MAX = 60;
const DEFAULT_FAILURE_THRESHOLD = 3;
const EXIT_CODE_SIGKILL = 137;
const MEBIBYTE = 2 ** 20;

const containerOf = ({ spec }: Pod, name: string): Container | undefined =>
  [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].find((each) => each.name === name);

/** Says what a probe asks, such as `GET /healthz`, `TCP 5432` or `pg_isready`. */
function questionOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  if (exec) return exec.command?.[0] ?? '';
  return grpc ? `gRPC ${grpc.port}` : `TCP ${tcpSocket?.port}`;
}

function probeDeed({ failures, messageIds }: ProbeAct, spec: Probe, trace: Trace): CauseWords<DeedCode> {
  const response = trace.bodyOf(messageIds.at(-1) ?? 0) as Message | undefined;
  const { outcome, statusCode = 0 } = response?.type === 'connect-response' ? response : {};
  const params = { question: questionOf(spec), statusCode };

  if (outcome === 'timeout') return { code: 'probeUnanswered', params };
  if (outcome === 'refused') return { code: 'probeRefused', params };
  if (outcome === 'answered' && spec.httpGet) return { code: 'probeAnswered', params };
  return { code: failures > 0 ? 'probeFails' : 'probePasses', params };
}

/** @param isLatest no later result of the same probe has replaced it */
function describeProbe(act: ProbeAct, spec: Probe, isLatest: boolean, trace: Trace): Description {
  const { probe, failures, hasEverPassed, container } = act;
  const limit = spec.failureThreshold ?? DEFAULT_FAILURE_THRESHOLD;
  const params = { container, value: Math.min(failures, limit), limit };
  const common = { kind: 'probe', deed: probeDeed(act, spec, trace) } as const;
  const isReadiness = probe === 'readiness';

  if (failures === 0) return { ...common, detail: isReadiness ? { code: 'probeReady' } : undefined, tone: 'good', weight: 'routine' };

  // A container begins as not ready, so its failures count towards nothing until it has passed once.
  const weight = isLatest ? 'trouble' : 'request';
  if (isReadiness && !hasEverPassed) return { ...common, detail: { code: 'probeNotYet', params }, tone: 'warn', weight };

  const counted = { ...common, amount: { type: 'failures', value: params.value, limit }, tone: 'bad' } as const;
  if (failures < limit) return { ...counted, detail: { code: 'probeCount', params }, weight };
  if (isReadiness) return { ...counted, detail: { code: 'probeNotReady', params }, weight };
  return { ...counted, detail: { code: 'probeRestarts', params }, weight: 'kill' };
}

function endDetail(end: RunEnd | undefined): CauseWords<DetailCode> | undefined {
  if (end?.type === 'exited' && end.exitCode !== EXIT_CODE_SIGKILL) return { code: 'exited', params: { exitCode: end.exitCode } };
  return end && { code: 'killed' };
}

/** @param isLatest nothing has happened to the container since */
function describeAct(act: Exclude<PodAct, ProbeAct>, { image = '' }: Container, isLatest: boolean): Description {
  const params = { container: act.container, image: image.split('/').at(-1) ?? '', lengthUs: 'lengthUs' in act ? act.lengthUs : 0 };
  const whileItLasts = isLatest ? 'trouble' : 'routine';

  switch (act.type) {
    case 'pull':
    case 'start':
      return { kind: act.type, deed: { code: act.type, params }, tone: 'now', weight: 'routine' };
    case 'pullBackOff':
      return { kind: 'pull', deed: { code: 'failToPull', params }, detail: { code: 'retry', params }, tone: 'bad', weight: whileItLasts };
    case 'restart':
      return { kind: 'restart', deed: { code: 'restart', params }, detail: endDetail(act.after), tone: 'now', weight: 'intervention' };
    case 'backOff':
      return { kind: 'restart', deed: { code: 'backOff', params }, detail: endDetail(act.after), tone: 'warn', weight: whileItLasts };
    case 'outOfMemory': {
      const limit = `${Math.round(act.limitBytes / MEBIBYTE)}Mi`;
      const code = act.limitBytes > 0 ? 'killAtLimit' : 'killWithoutLimit';
      return { kind: 'outOfMemory', deed: { code, params: { limit } }, tone: 'bad', weight: 'kill' };
    }
    case 'preStop':
    case 'stopSignal':
      return { kind: 'signal', deed: { code: act.type }, detail: { code: 'grace', params }, tone: 'now', weight: 'routine' };
    case 'killSignal':
      return { kind: 'signal', deed: { code: 'killSignal' }, detail: { code: 'graceOver', params }, tone: 'bad', weight: 'routine' };
  }
}

function actorOf(act: PodAct): CauseActor {
  if (act.type === 'outOfMemory') return { type: 'kernel' };
  return act.type === 'probe' ? { type: 'kubelet', probe: act.probe } : { type: 'kubelet' };
}

/** Lists the events of some acts, from the latest back. */
function candidatesOf(pod: ScopedPod, acts: readonly Entry<PodAct>[], trace: Trace): readonly Candidate[] {
  const { object, after } = pod.write;
  const target = podTarget(pod);
  const seen = new Set<string>();

  return acts.toReversed().flatMap(({ position, value: act }): Candidate | [] => {
    const container = containerOf(object, act.container);
    const series = `${act.container} ${act.type === 'probe' ? act.probe : 'life'}`;
    const hasRunSince = seen.has(`${act.container} run`);
    const isLatest = !seen.has(series) && !hasRunSince && isActive(after);
    seen.add(series);
    if (act.type === 'restart') seen.add(`${act.container} run`);
    if (!container) return [];

    const description =
      act.type === 'probe'
        ? describeProbe(act, container[`${act.probe}Probe`] ?? {}, isLatest, trace)
        : describeAct(act, container, isLatest);
    const actor = actorOf(act);
    // The earlier troubles of a pod that has been deleted explain nothing that is still there.
    const isPast = !after || after.metadata.deletionTimestamp !== undefined;
    return { ...description, ...(isPast && { weight: 'routine' }), actor, target, position, messageIds: act.messageIds };
  });
}

/** A container that the kubelet cannot create is reported only in the pod's status. */
function blockedContainer(pod: ScopedPod): Candidate | [] {
  const { life, span } = pod;
  const phase = life.phases.at(span.to.position);
  if (phase?.value?.state !== 'blocked' || phase.position <= span.from.position) return [];

  return {
    kind: 'start',
    actor: { type: 'kubelet' },
    target: podTarget(pod),
    deed: { code: 'failToStart' },
    detail: { code: 'verbatim', params: { text: phase.value.detail ?? '' } },
    tone: 'bad',
    weight: 'trouble',
    position: phase.position,
    messageIds: [pod.write.messageId],
  };
}

export function nodeAgentEvents(pod: ScopedPod, trace: Trace, actsMax = ACTS_MAX): readonly Candidate[] {
  const { acts } = pod.life;
  const [first, end] = [acts.countAt(pod.span.from.position), acts.countAt(pod.span.to.position)];
  return [...candidatesOf(pod, acts.entries.slice(Math.max(first, end - actsMax), end), trace), blockedContainer(pod)].flat();
}

/** Lists the probes of a running pod that have passed since before the action. */
export function standingProbes(pod: ScopedPod, trace: Trace): readonly Candidate[] {
  const { life, span, write } = pod;
  if (!isActive(write.after) || life.phases.at(span.to.position)?.value?.state !== 'ready') return [];

  const end = life.acts.countAt(span.from.position);
  const before = candidatesOf(pod, life.acts.entries.slice(Math.max(0, end - ACTS_MAX), end), trace);
  return before.filter(({ kind, tone }) => kind === 'probe' && tone === 'good');
}

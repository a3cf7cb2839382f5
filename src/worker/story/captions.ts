// Chooses a step's caption, as a code with parameters that the page translates.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { qualifiedName } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { isUserClient } from '../reading/user-clients.ts';
import { API_EXPLORER } from '#protocol/explorers.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { hasType } from '#sim/wire/message.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { Caption, CaptionCode, CaptionParams } from '#protocol/index.ts';
import { paramsOf } from './caption-params.ts';
import { countKeys, distinct, submittedObjects } from './choice.ts';
import type { Choice } from './choice.ts';
import { controllerChoice, operatorChoice, roundChoice } from './controller-captions.ts';
import { firstExitChoice, repeatedExitChoice } from './exit-captions.ts';
import { failoverChoice } from './failover.ts';
import type { Group } from './group.ts';
import { ofType } from './milestone.ts';
import type { Milestone, MilestoneOf, WarningReason } from './milestone.ts';

export function captionOf(group: Group, episode: readonly Milestone[]): Caption {
  const { members } = group;
  const [event] = members;
  if (event?.type === 'setup' && group.kind === 'setup') return { code: `setup_${event.code}`, params: paramsOf(event), workloads: [] };
  const [code, params] = failoverChoice(group) ?? podPartChoice(group, episode) ?? choose(group, episode);
  const pods = members.filter(({ key }) => key.startsWith('pods/'));
  return {
    code,
    params: { ...paramsOf(members.at(-1)), count: countKeys(pods.length > 0 ? pods : members), ...params },
    workloads: distinct((pods.length > 0 ? pods : members).map(({ workload }) => workload)),
  };
}

const FAULTS: Readonly<Record<string, CaptionCode>> = {
  'node-stop': 'nodeStop',
  'node-start': 'nodeStart',
  'node-add': 'nodeAdd',
  'node-remove': 'nodeRemove',
  'kubelet-stop': 'kubeletStop',
  'kubelet-start': 'kubeletStart',
  'component-stop': 'componentStop',
  'component-start': 'componentStart',
  'container-kill': 'containerKill',
  'link-cut': 'linkCut',
  link: 'linkSlow',
  'link-restore': 'linkRestore',
  'scheduler-configure': 'schedulerConfigure',
  'seat-input': 'seat',
  'image-remove': 'imageRemove',
  'image-restore': 'imageRestore',
  'image-load': 'imageLoad',
  'stand-in-load': 'imageLoadStandIn',
  'visitors-set': 'visitorsSet',
  'visitors-stop': 'visitorsStop',
  'cluster-cut': 'clusterCut',
  'cluster-restore': 'clusterRestore',
  boot: 'boot',
};

const WARNINGS: Partial<Readonly<Record<WarningReason, CaptionCode>>> = {
  Unhealthy: 'probeFails',
  PodFailed: 'podFails',
  ProvisioningFailed: 'provisionFails',
};

/** Kinds of step whose caption has the same name. */
const PLAIN_KINDS = [
  'blocked',
  'balancer',
  'attach',
  'detach',
  'nodeReady',
  'notice',
  'unschedulable',
  'preempt',
  'sandbox',
  'init',
  'sidecar',
  'notReady',
  'pullFailed',
  'restart',
  'complete',
] as const;

/** Chooses the captions of the steps that assemble a pod or take it apart. */
function podPartChoice({ kind, members }: Group, episode: readonly Milestone[]): Choice | undefined {
  switch (kind) {
    case 'volume':
      return [kind, { variant: ofType(members, kind).every(({ isLocal }) => isLocal) ? 'local' : '' }];
    case 'network':
      return networkChoice(members, episode);
    case 'pull':
      return pullChoice(ofType(members, kind));
    case 'start':
      return startChoice(ofType(members, kind));
    case 'ready':
      return [kind, countKeys(members) > 1 && ofType(members, kind).every(({ isProbed }) => isProbed) ? { variant: 'probed' } : {}];
    case 'endpointRemoved': {
      const ofLastService = ofType(members, 'endpoints').filter(({ key }) => key === members.at(-1)?.key);
      return [kind, { count: ofLastService.reduce((sum, { removedCount }) => sum + removedCount, 0) }];
    }
    case 'stop':
      return [kind, { count: distinct(ofType(members, kind).map(({ node }) => node)).length }];
    case 'teardown':
      return [kind, ofType(members, kind).some(({ isDisk }) => isDisk) ? { variant: 'disk' } : {}];
    default:
      return undefined;
  }
}

function choose(group: Group, episode: readonly Milestone[]): Choice {
  const { kind, members } = group;
  const plain = PLAIN_KINDS.find((each) => each === kind);
  if (plain) return [plain];

  switch (kind) {
    case 'wait':
      return waitChoice(group, episode);
    case 'schedule':
      return [kind, schedulingVariant(ofType(members, kind), episode)];
    case 'bind':
      return [kind, ofType(members, kind).every(({ isNodeNamed }) => isNodeNamed) ? { variant: 'named' } : {}];
    case 'fault':
      return [FAULTS[ofType(members, kind).at(-1)?.action ?? ''] ?? 'setting'];
    case 'revision':
      return ['renderChart'];
    case 'submit':
    case 'store':
      return objectChoice(kind, members, episode);
    case 'refused':
      return refusalChoice(ofType(members, kind));
    case 'controllers':
      return controllerChoice(members, episode);
    case 'operator':
      return operatorChoice(members);
    case 'round':
      return roundChoice(group, episode);
    case 'repeat':
      return [members[0]?.type === 'cron' ? 'cronAgain' : 'autoscale', { ...paramsOf(members[0]), times: group.total ?? 0 }];
    case 'place':
    case 'launch':
      return launchChoice(members, kind === 'launch' ? episode : []);
    case 'gone':
      return [ofType(members, kind).some(({ isConfirmed }) => isConfirmed) ? kind : 'goneUnconfirmed'];
    case 'crash':
      return firstExitChoice(ofType(members, kind));
    case 'crashAgain':
      return repeatedExitChoice(ofType(members, kind), episode);
    case 'pullFailedAgain':
      return [kind, { times: members.filter(({ key }) => key === members[0]?.key).length + 1 }];
    case 'warning':
      return warningChoice(ofType(members, kind));
    case 'provision':
      return [ofType(members, kind).every(({ isDynamic }) => isDynamic) ? 'provisionDynamic' : kind];
    case 'endpoints':
      return endpointsChoice(ofType(members, kind));
    case 'nodeLost':
      return nodeLostChoice(members);
    default:
      // The other milestones of controllers are merged into their group.
      return loggingChoice(group) ?? controllerChoice(members, episode);
  }
}

function waitChoice({ members: [first], wait }: Group, episode: readonly Milestone[]): Choice {
  if (!wait) return ['setting'];
  const seconds = Math.round((wait.untilUs - wait.fromUs) / 1e6);
  const params = { ...paramsOf(first), seconds };

  if (wait.reason === 'toleration' && ofType(episode, 'nodeLost').length === 0) return ['wait_taint', params];
  // Lesson files know both waits of a termination by one code.
  if (wait.reason === 'preStop') return ['wait_termination', { ...params, variant: 'preStop' }];
  if (first?.type !== 'gone') return [`wait_${wait.reason}`, params];

  const { isKilled, hasHook, graceSeconds } = first;
  if (isKilled && (!hasHook || seconds >= graceSeconds)) {
    const hasShell = ofType(episode, 'stop').some(({ key, isShellIgnoring }) => key === first.key && isShellIgnoring);
    return ['wait_termination', { ...params, variant: hasShell ? 'shell' : 'killed', seconds: graceSeconds }];
  }
  return ['wait_termination', hasHook ? { ...params, variant: 'hook' } : params];
}

function refusalChoice([first]: readonly MilestoneOf<'refused'>[]): Choice {
  const statusCode = first?.statusCode ?? 0;
  return [statusCode === 0 ? 'unreachable' : statusCode >= 500 ? 'notStored' : 'refused', paramsOf(first)];
}

function warningChoice([first]: readonly MilestoneOf<'warning'>[]): Choice {
  if (first?.cause.why === 'multiAttach') return ['multiAttach', paramsOf(first)];
  return [(first && WARNINGS[first.reason]) ?? 'cannotStart', paramsOf(first)];
}

/** Describes the loss of nodes. The step also has the pods that stop being ready with them. */
function nodeLostChoice(members: readonly Milestone[]): Choice {
  const [first] = members;
  const isReported = first?.type === 'nodeLost' && !first.isSilent;
  const nodes = distinct(ofType(members, 'nodeLost').map(({ node }) => node));
  return [isReported ? 'nodeUnhealthy' : 'nodeLost', { ...paramsOf(first), node: nodes.join(', ') }];
}

function loggingChoice({ kind, members }: Group): Choice | undefined {
  if (kind !== 'logsFlowing' && kind !== 'logsBuffering' && kind !== 'logsDropping' && kind !== 'logsDrained') return undefined;
  return [kind, { lines: ofType(members, kind).reduce((sum, { lines }) => sum + lines, 0) }];
}

function objectChoice(kind: 'submit' | 'store', members: readonly Milestone[], episode: readonly Milestone[]): Choice {
  const { leading, count, isRemoval } = submittedObjects(members, episode);
  const params = { ...paramsOf(leading), count, ...(ofType(episode, 'revision').length > 0 && { client: 'helm' }) };
  if (kind === 'submit') return [isRemoval ? 'submitDelete' : leading?.verb === 'create' ? 'submit' : 'submitChange', params];
  return [leading?.verb === 'terminate' ? 'storeTerminate' : isRemoval ? 'storeDelete' : 'store', params];
}

/** Whether all these pods belong to DaemonSets, which tie each pod to one node. */
function isPinned(placed: readonly Milestone[], episode: readonly Milestone[]): boolean {
  const daemons = new Set(ofType(episode, 'notice').flatMap(({ key, ownerKind }) => (ownerKind === 'DaemonSet' ? key : [])));
  return placed.every(({ key }) => daemons.has(key));
}

function schedulingVariant(placed: readonly MilestoneOf<'schedule'>[], episode: readonly Milestone[]): CaptionParams {
  if (isPinned(placed, episode)) return { variant: 'pinned' };
  const attempt = placed.length === 1 ? placed[0]?.attempt : undefined;
  if (attempt?.feasibleNodes === 1) return { variant: 'only' };
  return attempt && attempt.tiedNodes > 1 ? { variant: 'tie' } : {};
}

/** A pod that was bound in this episode, and has got its network without a mount, is known to need no storage plugin. */
function networkChoice(members: readonly Milestone[], episode: readonly Milestone[]): Choice {
  const keysOf = (type: 'bind' | 'volume'): ReadonlySet<string> => new Set(ofType(episode, type).map(({ key }) => key));
  const [bound, mounted] = [keysOf('bind'), keysOf('volume')];
  const needsNoDisk = members.every(({ key }) => bound.has(key) && !mounted.has(key));
  return ['network', needsNoDisk ? { variant: countKeys(members) === 1 ? 'noDisk' : 'noDisks' } : {}];
}

function pullChoice(pulls: readonly MilestoneOf<'pull'>[]): Choice {
  if (distinct(pulls.map(({ image }) => image)).length > 1) return ['pull', { variant: 'many' }];
  if (pulls.every(({ isCached }) => isCached)) return ['imageCached'];
  return ['pull', pulls.some(({ isCached }) => isCached) ? { variant: 'some' } : {}];
}

function startChoice(starts: readonly MilestoneOf<'start'>[]): Choice {
  const images = distinct(starts.map(({ image }) => image));
  const isSingle = images.length === 1 && starts.every(({ containerCount }) => containerCount === 1);
  return isSingle ? ['start', { image: images[0] ?? '' }] : ['startMany'];
}

/** Tells the start of pods in one sentence, which goes only as far as they have come. */
function launchChoice(members: readonly Milestone[], episode: readonly Milestone[]): Choice {
  const [placed, started] = [ofType(members, 'schedule'), ofType(members, 'start')];
  const of = (some: readonly Milestone[]): CaptionParams => ({ ...paramsOf(some[0]), count: countKeys(some) });
  const starting = new Set(ofType(episode, 'start').map(({ key }) => key));
  if (started.length > 0)
    return placed.length > 0 && placed.every(({ key }) => starting.has(key))
      ? ['launch', { ...of(placed), ...(isPinned(placed, episode) && { variant: 'pinned' }) }]
      : ['run', of(started)];
  const isPrepared = ofType(members, 'sandbox', 'network', 'volume', 'init', 'sidecar', 'pull').length > 0;
  if (placed.length > 0) return ['place', { ...of(placed), ...(isPrepared && { variant: 'prepared' }) }];
  return [isPrepared ? 'prepare' : 'notice'];
}

function endpointsChoice(changes: readonly MilestoneOf<'endpoints'>[]): Choice {
  const latest = [...new Map(changes.map((each) => [each.key, each])).values()];
  const empty = latest.find(({ readyCount }) => readyCount === 0);
  if (empty) return ['endpointsNone', paramsOf(empty)];
  return latest.length > 1 ? ['endpointsMany', { count: latest.length }] : ['endpoints', { count: latest[0]?.readyCount ?? 0 }];
}

const METRICS_GROUP = 'metrics.k8s.io';

/** Builds a caption from the messages of an action that stores nothing. */
export function exchangeCaption(kernel: Kernel, messages: readonly TraceEntry[]): Caption {
  // Components also read, such as when a controller retries, and that is not the user's request.
  const requests = messages
    .filter(({ body, from }) => body.type === 'api-request' && isUserClient(kindOf(kernel.actorId(from))))
    .map(({ body }) => body as ApiRequest);
  const { resource = '', name = '', group = '' } = requests.at(-1) ?? {};
  const asked = [group === METRICS_GROUP ? qualifiedName(resource, group) : resource, name].filter(Boolean).join('/');
  const agent = requests[0]?.userAgent.split('/')[0];
  const client = agent === 'dashboard' || agent === API_EXPLORER ? agent : 'kubectl';
  const makeCaption = (code: CaptionCode): Caption => ({ code, params: { resource: asked, client }, workloads: [] });
  if (requests.at(-1)?.subresource === 'log') return { ...makeCaption('stream'), params: { resource: asked, client, log: name } };
  if (requests.some(({ subresource }) => /^(?:exec|attach|log|portforward|proxy)$/.test(subresource))) return makeCaption('stream');
  if (group === 'authorization.k8s.io') return { ...makeCaption('read'), params: { client, variant: 'review' } };
  if (requests.length > 0) return makeCaption('read');
  if (messages.some(({ body }) => hasType(body, 'login') && body.docker)) return { ...makeCaption('login'), params: { variant: 'docker' } };
  if (messages.some(({ body }) => body.type === 'login')) return makeCaption('login');
  if (messages.some(({ body }) => body.type.startsWith('login'))) return { ...makeCaption('login'), params: { variant: 'typed' } };
  return makeCaption(messages.some(({ body }) => body.type.startsWith('net-')) ? 'connect' : 'exchange');
}

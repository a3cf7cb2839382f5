// Chooses the real messages that are drawn for a step.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import { hasType } from '#sim/wire/message.ts';
import type { Hop } from '#protocol/index.ts';
import { describe } from '../presenters/index.ts';
import { senderOf } from '../presenters/marks.ts';
import { nearestCause } from '../reading/causes.ts';
import { countKeys } from './choice.ts';
import type { Group, GroupKind } from './group.ts';
import { ofType } from './milestone.ts';
import type { Milestone, MilestoneType } from './milestone.ts';
import { isPodChange, unblocksController } from './phases.ts';
import { SETUP_STEPS } from './setup-milestones.ts';
import { isOnMachine } from '#lib/kubernetes/control-plane.ts';

/** A wave draws one message per milestone of the types in `of`: its nearest cause of the given message type. `image-request` is a pull or a look-up. */
type Wave = readonly [of: readonly MilestoneType[] | 'all', message: string];

const REQUEST: Wave = ['all', 'api-request'];
const WRITE: Wave = ['all', 'etcd-txn'];
const CONTROLLER_LOOP: readonly Wave[] = [['all', 'watch-event'], REQUEST, WRITE];
const START: Wave = [['start', 'init', 'sidecar', 'restart'], 'cri-start-container'];
const NETWORK: Wave = [['network'], 'cni-add'];
const SANDBOX: Wave = [['sandbox'], 'cri-run-pod-sandbox'];
const PULL: readonly Wave[] = [['all', 'cri-pull-image-response'], REQUEST];
const REFUSAL: readonly Wave[] = [REQUEST, ['all', 'api-response']];

/** Kinds that are not listed show the request that reported them, and its write to etcd. */
const WAVES: Partial<Readonly<Record<GroupKind, readonly Wave[]>>> = {
  fault: [],
  logsFlowing: [],
  logsBuffering: [],
  logsDropping: [],
  logsDrained: [],
  wait: [],
  raftLeader: [['all', 'raft-append']],
  reconnect: [['all', 'api-connect']],
  resign: [],
  apiEndpoints: [WRITE],
  revision: [],
  submit: [REQUEST],
  store: [WRITE],
  refused: REFUSAL,
  blocked: REFUSAL,
  operator: CONTROLLER_LOOP,
  controllers: CONTROLLER_LOOP,
  endpoints: CONTROLLER_LOOP,
  notice: [['all', 'watch-event']],
  schedule: [REQUEST],
  bind: [WRITE, ['all', 'watch-event']],
  place: [
    [['schedule'], 'api-request'],
    [['bind'], 'watch-event'],
  ],
  launch: [[['schedule'], 'api-request'], [['bind'], 'watch-event'], SANDBOX, [['start', 'ready'], 'api-request']],
  volume: [['all', 'csi-node-publish-volume']],
  sandbox: [SANDBOX],
  network: [NETWORK],
  init: [START],
  sidecar: [START],
  pull: [['all', 'image-request']],
  endpointRemoved: CONTROLLER_LOOP,
  teardown: [
    ['all', 'cri-stop-pod-sandbox'],
    ['all', 'cni-del'],
    ['all', 'csi-node-unpublish-volume'],
  ],
  start: [START, REQUEST, WRITE],
  restart: [START, REQUEST, WRITE],
  pullFailed: PULL,
  pullFailedAgain: PULL,
  stop: [['all', 'cri-stop-container']],
};

const MAX_HOPS = 12;
/** The number of milestones sampled to find MAX_HOPS distinct arrows. */
const MAX_SAMPLES = 60;
/** If a wave writes more objects than this, they travel as one. */
const MAX_WRITTEN = 6;

function hopOf(kernel: Kernel, entry: TraceEntry, label: string, failed: boolean): Hop {
  const { kind, refused } = describe(kernel, entry);
  return {
    messageId: entry.id,
    from: kernel.actorId(senderOf(kernel, entry)),
    to: kernel.actorId(entry.to),
    kind,
    label,
    failed: failed || refused,
  };
}

/** Labels an arrow with what its message carries: an object's kind, or the value that changes. Node-local calls get no label, because their endpoints identify them. */
function labelOf(kernel: Kernel, milestone: Milestone, entry: TraceEntry): string {
  const isOnNode = [entry.from, entry.to].every(
    (actor) => instanceOf(kernel.actorId(actor)) !== '' && kindOf(kernel.actorId(actor)) !== 'etcd' && !isOnMachine(kernel.actorId(actor)),
  );
  if (isOnNode) return '';

  const { type } = milestone;
  if (hasType(entry.body, 'watch-event')) return (entry.body.object as { readonly kind?: string } | undefined)?.kind ?? '';
  if (type === 'scale' || type === 'autoscale') return `replicas: ${milestone.to}`;
  if (type === 'bind') return `nodeName: ${milestone.node}`;
  if (type === 'schedule') return 'Binding';
  if (type === 'ready' || type === 'start') return type === 'ready' ? 'Ready' : 'Running';
  if (type === 'takeover') return 'Lease';
  if ('kind' in milestone) return milestone.kind;
  return 'pod' in milestone ? 'Pod' : '';
}

/** Example: one request stands for those that create three pods, so its label is `Pod ×3`. */
function countedLabel(label: string, members: readonly Milestone[]): string {
  const count = label === 'Pod' ? countKeys(members.filter((each) => 'pod' in each)) : 1;
  return count > 1 ? `${label} ×${count}` : label;
}

function writtenBy(kernel: Kernel, members: readonly Milestone[], write: TraceEntry): NonNullable<Hop['written']> {
  const labels = new Map(members.toReversed().map((milestone) => [milestone.key, labelOf(kernel, milestone, write)]));
  return labels.size > MAX_WRITTEN ? [] : [...labels].map(([key, label]) => ({ key, label }));
}

function waveOf(kernel: Kernel, members: readonly Milestone[], message: string, failed: boolean): readonly Hop[] {
  const samples = members.slice(0, MAX_SAMPLES);
  const hops = new Map<string, Hop>();

  for (const milestone of samples) {
    const type = message === 'image-request' ? milestone.entry.body.type.replace('-response', '') : message;
    const entry = nearestCause(kernel, milestone.entry, type);
    const route = `${entry?.from}>${entry?.to}`;
    if (!entry || hops.size >= MAX_HOPS || hops.has(route)) continue;

    const label = labelOf(kernel, milestone, entry);
    const isForAll = milestone.type === 'notice' || (milestone.type === 'create' && message !== 'watch-event');
    const hop = hopOf(kernel, entry, isForAll ? countedLabel(label, members) : label, failed);
    hops.set(route, message === 'etcd-txn' ? { ...hop, written: writtenBy(kernel, samples, entry) } : hop);
  }
  return [...hops.values()];
}

/** Divides the controllers' work into two acts if one controller writes an object, and another reacts to that with pods. */
function controllerActs(members: readonly Milestone[]): readonly (readonly Milestone[])[] {
  const pods = members.filter((each) => 'pod' in each);
  const owners = members.filter((each) => !('pod' in each));
  return members[0] === owners[0] && pods.length > 0 ? [owners, pods] : [members];
}

function setupWaves(kernel: Kernel, members: readonly Milestone[]): readonly (readonly Hop[])[] {
  const [event] = ofType(members, 'setup');
  const { draws, isFailure = false } = (event && SETUP_STEPS[event.code]) ?? {};
  const types = draws ? [draws] : ['login-input', 'login'];
  const waves = types.map((type) => waveOf(kernel, members, type, isFailure));
  return waves.filter((wave) => wave.length > 0).slice(0, 1);
}

export function wavesOf(kernel: Kernel, { kind, members: all, toPosition }: Group): readonly (readonly Hop[])[] {
  const members = all.filter(({ position }) => position <= toPosition);
  if (kind === 'setup') return setupWaves(kernel, members);

  const listedWaves = (act: readonly Milestone[]): readonly (readonly Hop[])[] =>
    (WAVES[kind] ?? [REQUEST, WRITE]).map(([of, message]) => {
      const some = of === 'all' ? act : act.filter(({ type }) => of.includes(type));
      // The report of a failure is a request that succeeds, so only the failed pull itself is drawn as one.
      return waveOf(kernel, some, message, message === 'cri-pull-image-response');
    });

  const waves =
    kind === 'round' || kind === 'repeat'
      ? [members.filter(unblocksController), members.filter(isPodChange)].map((some) => waveOf(kernel, some, 'api-request', false))
      : (kind === 'controllers' ? controllerActs(members) : [members]).flatMap(listedWaves);
  return waves.filter((wave) => wave.length > 0);
}

const MAX_EXCHANGE = 4;

/** Draws a read or a connection from its first messages, because it has no milestones. */
export function exchangeWaves(kernel: Kernel, messages: readonly TraceEntry[]): readonly (readonly Hop[])[] {
  const routes = new Map(messages.toReversed().map((entry) => [`${entry.from}>${entry.to}`, entry]));
  return messages
    .filter((entry) => routes.get(`${entry.from}>${entry.to}`) === entry)
    .slice(0, MAX_EXCHANGE)
    .map((entry) => [hopOf(kernel, entry, describe(kernel, entry).label, false)]);
}

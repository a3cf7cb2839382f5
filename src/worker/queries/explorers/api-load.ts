// Counts the last minute's messages between the API servers and their clients, from the trace.
import { SECOND_US } from '#lib/base/time.ts';
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { isOnMachine } from '#lib/kubernetes/control-plane.ts';
import type { ApiLoadAnswer, LoadClient, LoadKind } from '#protocol/explorers.ts';
import type { Server } from '#sim/apiserver/server.ts';
import type { Body } from '#sim/kernel/actor.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { FATE_DELIVERED, type TraceEntry } from '#sim/kernel/trace.ts';
import { API_SERVER } from '#sim/wire/actors.ts';
import { hasType } from '#sim/wire/message.ts';

const WINDOW_US = 60 * SECOND_US;

interface LoadMessage {
  readonly kind: LoadKind;
  readonly server: string;
  /** The client's node, or '' for the control plane, add-ons and users. */
  readonly node: string;
  readonly second: number;
  readonly atUs: number;
}

/** Visits the messages that were delivered after a time, the latest first. */
function* deliveredAfter({ trace, delivered }: Kernel, fromUs: number): Generator<TraceEntry> {
  for (let at = delivered; at > 0; at--) {
    const entry = trace.get(trace.idAt(at));
    if (!entry || entry.deliverUs <= fromUs) return;
    if (entry.fate === FATE_DELIVERED) yield entry;
  }
}

/** A bookmark only tells a watcher the current revision, so it is no change. */
function loadKindOf(body: Body): LoadKind | undefined {
  if (hasType(body, 'watch-event')) return body.event === 'BOOKMARK' ? undefined : 'change';
  if (!hasType(body, 'api-request')) return undefined;

  const renewsNodeLease = body.resource === 'leases' && body.namespace === 'kube-node-lease' && body.verb === 'update';
  return renewsNodeLease ? 'heartbeat' : 'request';
}

function countsOf(messages: readonly LoadMessage[]): Readonly<Record<LoadKind, number>> {
  const counts = { heartbeat: 0, request: 0, change: 0 };
  for (const { kind } of messages) counts[kind]++;
  return counts;
}

function clientOf(node: string, messages: readonly LoadMessage[]): LoadClient {
  const secondsOf = (wanted: LoadKind): readonly number[] => [
    ...new Set(messages.filter(({ kind }) => kind === wanted).map(({ second }) => second)),
  ];
  return {
    node,
    servers: [...new Set(messages.filter(({ kind }) => kind !== 'change').map(({ server }) => server))],
    seconds: { heartbeat: secondsOf('heartbeat'), request: secondsOf('request'), change: secondsOf('change') },
  };
}

export function apiLoadAnswer(kernel: Kernel): ApiLoadAnswer {
  const instancesOfKind = (kind: string): readonly string[] => kernel.actorIds().filter((id) => kindOf(id) === kind);
  const nodes = instancesOfKind('kubelet').map(instanceOf);
  const messagesByNode = new Map<string, LoadMessage[]>([...nodes, ''].map((node) => [node, []]));

  const fromUs = kernel.nowUs - WINDOW_US;
  for (const { from, to, body, deliverUs } of deliveredAfter(kernel, fromUs)) {
    const kind = loadKindOf(body);
    if (!kind) continue;

    const [server, client] = kind === 'change' ? [kernel.actorId(from), kernel.actorId(to)] : [kernel.actorId(to), kernel.actorId(from)];
    if (kindOf(server) !== API_SERVER) continue;

    const node = !isOnMachine(client) && messagesByNode.has(instanceOf(client)) ? instanceOf(client) : '';
    messagesByNode.get(node)?.push({ kind, server, node, atUs: deliverUs, second: Math.ceil((deliverUs - fromUs) / SECOND_US) });
  }

  const isServing = (id: string): boolean => kernel.isRunning(id) && (kernel.stateOf(id) as Server).phase !== 'stopped';
  const messages = [...messagesByNode.values()].flat();
  const servers = instancesOfKind(API_SERVER)
    .filter(isServing)
    .map((id) => {
      const own = messages.filter(({ server }) => server === id);
      return { id, nodes: countsOf(own.filter(({ node }) => node !== '')), others: countsOf(own.filter(({ node }) => node === '')) };
    });
  return {
    type: 'apiLoad',
    nowUs: kernel.nowUs,
    messages: messages.filter(({ node }) => node !== ''),
    windowSeconds: WINDOW_US / SECOND_US,
    clients: nodes.map((node) => clientOf(node, messagesByNode.get(node) ?? [])),
    servers,
  };
}

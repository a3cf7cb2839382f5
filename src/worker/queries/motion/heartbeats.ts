// The heartbeats that the other kubelets send while a node is silent. At any other time, heartbeats are routine and are not played.
import { groupBy } from '#lib/base/group-by.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { hasType } from '#sim/wire/message.ts';
import type { CauseSources } from '../../reading/cause/choose.ts';
import { API_SERVER } from '../../reading/cause/route.ts';
import type { TimedEvent } from './timed-event.ts';

interface Renewal {
  readonly node: string;
  readonly position: number;
  readonly messageId: number;
}

/** Of each kubelet's heartbeats, counted from 0, these are played. */
const PLAYED_ROUNDS = [0, 2];
const NODES_MAX = 6;

/** A heartbeat is the renewal of the Lease that has the node's name. */
function renewalsWithin(kernel: Kernel, from: number, to: number): readonly Renewal[] {
  const { trace } = kernel;
  const renewals: Renewal[] = [];

  for (let position = from + 1; position < to; position++) {
    const messageId = trace.idAt(position);
    const body = trace.bodyOf(messageId);
    if (!hasType(body, 'api-request') || body.resource !== 'leases' || body.verb !== 'update') continue;

    const entry = trace.get(messageId);
    if (entry && kindOf(kernel.actorId(entry.from)) === 'kubelet') renewals.push({ node: body.name, position, messageId });
  }
  return renewals;
}

function heartbeatOf({ node, messageId }: Renewal, silentNode: string): ClusterCause {
  return {
    kind: 'heartbeat',
    actor: { type: 'kubelet' },
    target: { type: 'node', name: silentNode },
    deed: { code: 'heartbeat' },
    detail: { code: 'silentNode', params: { node: silentNode } },
    tone: 'now',
    messageIds: [messageId],
    route: [{ type: 'kubelet', node }, API_SERVER],
  };
}

/** The kubelets are out of step with each other, so a round is played when its last heartbeat is sent. */
export function heartbeatEvents(events: readonly TimedEvent[], { kernel, scope }: CauseSources): readonly TimedEvent[] {
  const index = events.findIndex(({ cause }) => cause.deed.code === 'markNotReady');
  const marking = events[index];
  if (marking?.cause.target.type !== 'node') return [];

  const silentNode = marking.cause.target.name;
  const from = events.slice(0, index).findLast(({ cause }) => cause.kind === 'fault')?.position ?? scope.span.from.position;
  const renewals = renewalsWithin(kernel, from, marking.position);
  const whileSilent = renewals.slice(renewals.findLastIndex(({ node }) => node === silentNode) + 1);
  const byNode = [...groupBy(whileSilent, ({ node }) => node).values()].slice(0, NODES_MAX);

  return PLAYED_ROUNDS.flatMap((round) => {
    const sent = byNode.flatMap((own) => own[round] ?? []);
    const position = Math.max(...sent.map((renewal) => renewal.position));
    return sent.map((renewal) => ({ cause: heartbeatOf(renewal, silentNode), position }));
  });
}

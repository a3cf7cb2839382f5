// The API servers' load at any moment between two answers, each of which lists the nodes' messages of its last minute.
import { SECOND_US } from '#lib/base/time.ts';
import type { ApiLoadAnswer, LoadKind, NodeMessage } from '#protocol/explorers.ts';

/** A message is drawn on its way for this long before it is delivered. */
const UNDER_WAY_US = 6 * SECOND_US;

export interface PlayedLoad {
  readonly answer: ApiLoadAnswer;
  /** For each node, the messages that are about to be delivered, and how far each has come, from 0 to 1. */
  readonly underWay: readonly (NodeMessage & { readonly share: number })[];
}

function byKind<T>(valueOf: (kind: LoadKind) => T): Readonly<Record<LoadKind, T>> {
  return { heartbeat: valueOf('heartbeat'), request: valueOf('request'), change: valueOf('change') };
}

/** A node's messages of one kind that are delivered in the same second travel as one. */
function distinctMessages(messages: readonly NodeMessage[]): readonly NodeMessage[] {
  return [...new Map(messages.map((each) => [`${each.node} ${each.kind} ${Math.floor(each.atUs / SECOND_US)}`, each])).values()];
}

/** Example: half way between answers at second 60 and second 120, the window has the messages from second 30 to second 90. */
export function loadBetween(before: ApiLoadAnswer, after: ApiLoadAnswer, share: number): PlayedLoad {
  const windowUs = after.windowSeconds * SECOND_US;
  const nowUs = before.nowUs + (after.nowUs - before.nowUs) * share;
  const known = [...before.messages, ...after.messages.filter(({ atUs }) => atUs > before.nowUs)];
  const inWindow = known.filter(({ atUs }) => atUs > nowUs - windowUs && atUs <= nowUs);
  const coming = known.filter(({ atUs }) => atUs > nowUs && atUs <= nowUs + UNDER_WAY_US);

  const clients = after.clients.map(({ node }) => {
    const own = inWindow.filter((message) => message.node === node);
    const sent = [...own, ...coming].filter((message) => message.node === node && message.kind !== 'change');
    const seconds = byKind((kind) =>
      distinctMessages(own.filter((each) => each.kind === kind)).map(({ atUs }) => (atUs - nowUs + windowUs) / SECOND_US),
    );
    return { node, servers: [...new Set(sent.map(({ server }) => server))], seconds };
  });
  const servers = after.servers.map((server) => {
    const nodes = byKind((kind) => inWindow.filter((each) => each.server === server.id && each.kind === kind).length);
    return { ...server, nodes };
  });

  const underWay = distinctMessages(coming).map((message) => ({ ...message, share: 1 - (message.atUs - nowUs) / UNDER_WAY_US }));
  return { answer: { ...after, clients, servers }, underWay };
}

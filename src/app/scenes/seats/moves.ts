// The moves that a seat offers, and the request that each of them is.
import type { SeatMove } from '#protocol/seat-inputs.ts';
import type { KnownNode, SeatDeed, SeatKnowledge } from '#protocol/seats.ts';

export interface OfferedMove {
  /** Stays the same from turn to turn. */
  readonly id: string;
  readonly move: SeatMove;
  /** The seat knows nothing that the move could be about. */
  readonly lacksTarget: boolean;
  readonly node?: KnownNode;
}

/** Not in the order in which they work, which is the user's to find. */
const KUBELET_MOVES = ['sandbox', 'mount', 'start', 'pull', 'report'] as const;

export function offeredMoves(knowledge: SeatKnowledge): readonly OfferedMove[] {
  const target = knowledge.items[0]?.key;
  const lacksTarget = target === undefined;
  const offer = (type: Exclude<SeatMove['type'], 'bind' | 'wait'>): OfferedMove => ({ id: type, move: { type, target }, lacksTarget });
  const wait: OfferedMove = { id: 'wait', move: { type: 'wait' }, lacksTarget: false };

  switch (knowledge.part) {
    case 'controller':
      return [offer('create'), { ...offer('delete'), lacksTarget: !knowledge.items[0]?.pods.length }, wait];
    case 'scheduler': {
      const bind = (node: KnownNode): OfferedMove => ({
        id: node.name,
        move: { type: 'bind', target, node: node.name },
        lacksTarget,
        node,
      });
      const isSent = Boolean(knowledge.items[0]?.sentTo);
      return [...knowledge.nodes.map(bind), { ...offer('leavePending'), lacksTarget: lacksTarget || isSent }, wait];
    }
    case 'kubelet':
      return [...KUBELET_MOVES.map(offer), wait];
  }
}

/** Returns a move as the HTTP request or the gRPC call that it is. */
export function callOf({ type, key }: SeatDeed): string {
  const [namespace, name] = key.split('/');
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const calls: Readonly<Record<SeatDeed['type'], string>> = {
    create: `POST ${pods}`,
    delete: `DELETE ${pods}/${name}`,
    bind: `POST ${pods}/${name}/binding`,
    leavePending: `PATCH ${pods}/${name}/status`,
    mount: 'CSI NodeStageVolume, NodePublishVolume',
    sandbox: 'CRI RunPodSandbox → CNI ADD',
    pull: 'CRI ImageStatus, PullImage',
    start: 'CRI CreateContainer, StartContainer',
    report: `PATCH ${pods}/${name}/status`,
  };
  return calls[type];
}

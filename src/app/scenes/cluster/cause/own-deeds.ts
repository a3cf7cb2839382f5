// Recognises the causes that are the user's own moves in a seat.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { SeatFacts, SeatPart } from '#protocol/seat-inputs.ts';

/** A seated part still does its other deeds by itself, as a kubelet stops pods. */
const PARTS_BY_DEED = {
  create: 'controller',
  createNamed: 'controller',
  replace: 'controller',
  deleteSpare: 'controller',
  place: 'scheduler',
  findNoNode: 'scheduler',
  mountVolumes: 'kubelet',
  createSandbox: 'kubelet',
  pull: 'kubelet',
  start: 'kubelet',
  run: 'kubelet',
  failToStart: 'kubelet',
  reportStatus: 'kubelet',
} as const satisfies Record<string, SeatPart>;

type OwnDeed = keyof typeof PARTS_BY_DEED;

const canBeOwn = (code: string): code is OwnDeed => Object.hasOwn(PARTS_BY_DEED, code);

function isByPart({ actor, route }: ClusterCause, part: SeatPart, node: string | undefined): boolean {
  if (actor.type !== part) return false;
  if (actor.type === 'controller') return actor.name === 'ReplicaSet';

  const isOtherKubelet = route.some((stop) => stop.type === 'kubelet' && node !== undefined && stop.node !== node);
  return part === 'scheduler' || !isOtherKubelet;
}

/** Returns the code of a cause's deed, if the user has done it in this seat. */
export function ownDeedOf(cause: ClusterCause, seat: SeatFacts | undefined): OwnDeed | undefined {
  const { code } = cause.deed;
  if (!seat || seat.isLeft || !canBeOwn(code)) return undefined;

  const part = PARTS_BY_DEED[code];
  return seat.parts.includes(part) && isByPart(cause, part, seat.node) ? code : undefined;
}

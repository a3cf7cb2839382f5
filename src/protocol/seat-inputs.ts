// The inputs by which a user takes a seat, makes its moves and leaves it.
import type { KubeletStep } from '#sim/wire/seat.ts';

/** In the order in which a new pod passes them. */
export const SEAT_PARTS = ['controller', 'scheduler', 'kubelet'] as const;
export type SeatPart = (typeof SEAT_PARTS)[number];

/**
 * `target` is the `namespace/name` of a pod or, for `create`, of a ReplicaSet. It may end in `*`. Without it, the move is about the one
 * that the seat shows first.
 */
export type SeatMove =
  | { readonly type: 'wait' }
  | { readonly type: 'create' | 'delete' | 'leavePending' | KubeletStep; readonly target?: string | undefined }
  | { readonly type: 'bind'; readonly target?: string | undefined; readonly node: string };

export interface TakeSeat<Event> {
  readonly type: 'take';
  readonly parts: readonly SeatPart[];
  /** The node whose kubelet stops; by default all do. */
  readonly node?: string | undefined;
  /** Makes a round. The first event happens at once, and each later one when the user waits and the watch has nothing to tell. */
  readonly events?: readonly Event[] | undefined;
  /** The id of a built-in round. */
  readonly round?: string | undefined;
}

export type SeatAction<Event> = TakeSeat<Event> | SeatMove | { readonly type: 'leave' };

export interface SeatFacts extends Pick<TakeSeat<unknown>, 'parts' | 'node' | 'round'> {
  /** The position at which the seat was taken. */
  readonly position: number;
  readonly isLeft: boolean;
}

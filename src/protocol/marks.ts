// Delivered messages in the column format that the timeline reads.

/** The style in which a message is drawn. Rejected and lost messages also carry a flag. */
export type MessageKind = 'write' | 'read' | 'watch' | 'node';

/**
 * Delivered messages as columns, in delivery order. Background messages are included only on request. `from` and `to` index Update.actors;
 * `label` indexes `labels`.
 */
export interface Marks {
  readonly count: number;
  readonly id: Int32Array;
  readonly cause: Int32Array;
  /** The number of deliveries up to and including this one. Seeking there shows the state just after it. */
  readonly position: Int32Array;
  readonly sentUs: Float64Array;
  readonly deliverUs: Float64Array;
  readonly from: Uint16Array;
  readonly to: Uint16Array;
  /** Index into MESSAGE_KINDS. */
  readonly kind: Uint8Array;
  /** A bit mask of FLAG values. */
  readonly flags: Uint8Array;
  readonly label: Uint32Array;
  readonly labels: readonly string[];
}
export const MESSAGE_KINDS: readonly MessageKind[] = ['write', 'read', 'watch', 'node'];
export const FLAG = { response: 1, refused: 2, lost: 4, background: 8, input: 16, milestone: 32 } as const;

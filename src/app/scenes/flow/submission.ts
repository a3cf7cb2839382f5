// The path of the user's object: from kubectl to the API server, through its stages, and into etcd.
import type { Submission } from '#protocol/index.ts';
import { centreOf, clamp } from '../diagram/curve.ts';
import type { Point } from '../diagram/curve.ts';
import type { Scene } from './scene.ts';
import { PHASES } from './stages.ts';

/** The room that the API server's name needs, in px. */
const TITLE_WIDTH = 104;
/** The middle of etcd's first row, below its heading, in px from its top. */
const FIRST_ROW = { roomy: 68, tight: 44 } as const;

/** Returns the points that the centre of a card of this width passes in one step. */
export function submissionPath(
  { slots: { client, api, store }, variant, plane, isTight }: Scene,
  { state, stage }: Submission,
  width: number,
): readonly Point[] {
  // In a roomy card the name is centred, and the object passes below it.
  const isBelowName = variant === 'wide' && !isTight && !plane;
  const y = (plane?.balancer ?? api).y + (isBelowName ? 45 : variant === 'low' || plane ? 11 : 17);
  const rightmost = api.x + api.width - width / 2 - 6;
  const indent = isBelowName ? 6 : TITLE_WIDTH + (variant === 'low' ? 0 : 16);
  const leftmost = Math.min(rightmost, api.x + indent + width / 2);
  const above = (phase: number): Point => ({ x: clamp(api.x + (api.width * (phase + 0.5)) / PHASES.length, leftmost, rightmost), y });
  const arrival = { x: leftmost, y };
  if (state === 'sent') return [centreOf(client), arrival];
  if (state === 'refused') return [arrival, above(PHASES.findIndex((phase) => phase === stage))];
  const end = above(PHASES.length - 1);
  const halfway = { x: (arrival.x + end.x) / 2, y };
  return [arrival, halfway, end, { x: centreOf(store).x, y: store.y + Math.min(FIRST_ROW[isTight ? 'tight' : 'roomy'], store.height / 2) }];
}

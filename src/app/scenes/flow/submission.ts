// The path of the user's object: from kubectl to the API server, through its stages, and into etcd.
import type { Submission } from '#protocol/index.ts';
import { centreOf, clamp } from '../diagram/curve.ts';
import type { Point } from '../diagram/curve.ts';
import type { Scene } from './scene.ts';
import { PHASES } from './stages.ts';

/** The room that the API server's name needs, in px. */
const TITLE_WIDTH = 104;
const CARD_HEIGHT = 22;
/** The middle of etcd's first row, below its heading, in px from its top. */
const FIRST_ROW = { roomy: 68, tight: 44 } as const;

/** In a roomy card the API server's name is centred, and objects pass below it. */
const passesBelowName = ({ variant, isTight, plane }: Scene): boolean => variant === 'wide' && !isTight && !plane;

/** Returns the height at which objects pass through the API server. */
export function passageY(scene: Scene): number {
  const { slots, variant, plane } = scene;
  return (plane?.balancer ?? slots.api).y + (passesBelowName(scene) ? 45 : variant === 'low' || plane ? 11 : 17);
}

/** The share of its travel after which a stored object has passed the API server's stages, and leaves for etcd. */
export const STAGES_SHARE = 0.62;

/** Returns the points that the centre of a card of this width passes in one step. */
export function submissionPath(scene: Scene, { state, stage }: Submission, width: number): readonly Point[] {
  const { slots, variant, isTight } = scene;
  const { client, api, store } = slots;
  const isBelowName = passesBelowName(scene);
  const y = passageY(scene);
  const rightmost = api.x + api.width - width / 2 - 6;
  const indent = isBelowName ? 6 : TITLE_WIDTH + (variant === 'low' ? 0 : 16);
  const leftmost = Math.min(rightmost, api.x + indent + width / 2);
  const above = (phase: number): Point => ({ x: clamp(api.x + (api.width * (phase + 0.5)) / PHASES.length, leftmost, rightmost), y });
  const arrival = { x: leftmost, y };
  // The card sets out below the user, and inside the scene.
  const departure = { x: Math.max(centreOf(client).x, width / 2), y: client.y + client.height + CARD_HEIGHT / 2 };
  if (state === 'sent') return [departure, arrival];
  if (state === 'refused') return [arrival, above(PHASES.findIndex((phase) => phase === stage))];
  const end = above(PHASES.length - 1);
  const halfway = { x: (arrival.x + end.x) / 2, y };
  return [arrival, halfway, end, { x: centreOf(store).x, y: store.y + Math.min(FIRST_ROW[isTight ? 'tight' : 'roomy'], store.height / 2) }];
}

// The things that travel in one wave of a story step, and their paths. A path leads through the API server, and ends at a row of etcd.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { type Curve, type Point, centreOf, clamp, endOf, startOf, through } from '../diagram/curve.ts';
import { type Scene, anchorOf } from './scene.ts';
import type { Arrow } from './story.ts';
import { passageY } from './submission.ts';

export interface Token {
  readonly key: string;
  readonly label: string;
  readonly path: Curve;
  /** The arrow along which it travels. */
  readonly arrow: Arrow;
}

/** Half the width of a usual token. */
const TOKEN_REACH_PX = 52;

const isApiServer = (scene: Scene, actor: string): boolean => !scene.plane && anchorOf(scene, actor)?.role === 'api';

/** Returns the place inside the API server that is nearest to the end of an arrow. */
function insideApiServer(scene: Scene, { x }: Point): Point {
  const { api } = scene.slots;
  return { x: clamp(x, api.x + TOKEN_REACH_PX, api.x + api.width - TOKEN_REACH_PX), y: passageY(scene) };
}

function extended(from: Point | undefined, curve: Curve, to: Point | undefined): Curve {
  const [first, ...rest] = from ? [...through(from, startOf(curve)).pieces, ...curve.pieces] : curve.pieces;
  return { pieces: [first, ...rest, ...(to ? through(endOf(curve), to).pieces : [])] };
}

/** @param rowHeights for each stored object, the distance of its row's middle from the bottom of etcd's card */
export function tokensOf(scene: Scene, arrows: readonly Arrow[], wave: number, rowHeights: ReadonlyMap<string, number>): readonly Token[] {
  const { store } = scene.slots;
  const request = arrows.find((arrow) => arrow.wave === wave - 1 && isApiServer(scene, arrow.hop.to));

  return arrows.flatMap((arrow): readonly Token[] => {
    const { key, hop, curve } = arrow;
    if (arrow.wave !== wave || hop.label === '') return [];

    // A write goes on from where its request has arrived.
    const start = isApiServer(scene, hop.from) ? insideApiServer(scene, request ? endOf(request.curve) : startOf(curve)) : undefined;
    const end = isApiServer(scene, hop.to) ? insideApiServer(scene, endOf(curve)) : undefined;
    const written = kindOf(hop.to) === 'etcd' && !scene.plane ? (hop.written ?? []) : [];
    if (written.length === 0) return [{ key, label: hop.label, path: extended(start, curve, end), arrow }];

    return written.map((object) => {
      const height = rowHeights.get(object.key);
      const row = height === undefined ? undefined : { x: centreOf(store).x, y: store.y + store.height - height };
      return { key: `${key} ${object.key}`, label: object.label, path: extended(start, curve, row), arrow };
    });
  });
}

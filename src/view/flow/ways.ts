// The ways that messages take on the stage.
import { instanceOf, kindOf } from '../../base/actor-id.ts';
import type { ProgramKind } from '../../sim/wire/programs.ts';
import { arc, around, between, outBelow, reversed, upTo } from './curve.ts';
import type { Box, Curve } from './curve.ts';
import { DESIGNS, LOAD_BALANCER, MEMBERS, PASSING, besideCards, underClient } from './scene.ts';
import type { Scene } from './scene.ts';

const API_SERVER = 'kube-apiserver';
/** Who has connections that do not go through the API server. */
const OUTSIDE = new Set(['kubectl', LOAD_BALANCER]);
/** Processes live in the runtime's part of their node. */
const PROGRAMS: ReadonlySet<string> = new Set<ProgramKind>(['coredns', 'dra-example-driver', 'ingress-nginx', 'nginx-gateway']);

const isMember = (actor: string): boolean => kindOf(actor) === 'etcd' && instanceOf(actor) !== '';
const isPassing = (actor: string): boolean => PASSING.some((id) => id === actor);

/** The way that a message between two actors takes; undefined if one of them is not on the stage. */
export function curveBetween(scene: Scene, from: string, to: string): Curve | undefined {
  const isOutside = (actor: string): boolean => OUTSIDE.has(actor);
  if (isOutside(from) && to !== API_SERVER) return intoCluster(scene, from, to);
  if (isOutside(to) && from !== API_SERVER) {
    const way = intoCluster(scene, to, from);
    return way && reversed(way);
  }
  const [a, b] = [boxOf(scene, from), boxOf(scene, to)];
  if (!a || !b) return undefined;
  if (isMember(from) && isMember(to)) return arc(a, b, MEMBERS.arc);
  if (isMember(from) || isMember(to)) return between(isMember(from) ? doorOf(scene, a) : a, isMember(to) ? doorOf(scene, b) : b);
  if (instanceOf(from) !== '' && instanceOf(from) === instanceOf(to)) return arc(a, b, 1 / scene.nearness);
  if (isPassing(to)) return upTo(a, b);
  if (isPassing(from)) return reversed(upTo(b, a));
  if (behind(scene, b)) return wayInto(scene, a, b);
  return behind(scene, a) ? reversed(wayInto(scene, b, a)) : between(a, b);
}

/** Who comes from outside reaches a member through the edge of the card. */
function doorOf({ components: { etcd } }: Scene, member: Box): Box {
  return { ...member, y: etcd.y, height: etcd.height };
}

/** From outside to a node, or to the balancer in front of them. */
function intoCluster(scene: Scene, from: string, to: string): Curve | undefined {
  const design = DESIGNS[scene.variant];
  const balancer = scene.anchors.get(LOAD_BALANCER);
  if (!balancer) return undefined;
  const y = underClient(design);
  if (to === LOAD_BALANCER) return { pieces: [outBelow(scene.components.kubectl, { x: balancer.x, y })] };
  if (to === 'cloud-controller-manager') return between(balancer, besideCards(design, to));
  const tile = scene.tiles.find(({ node }) => node === instanceOf(to))?.box;
  if (!tile) return undefined;
  const door: Box = from === LOAD_BALANCER ? balancer : { x: balancer.x + balancer.width / 2, y, width: 0, height: 0 };
  const way = behind(scene, tile) ? wayInto(scene, door, tile) : reversed(upTo(tile, door));
  return from === LOAD_BALANCER ? way : { pieces: [outBelow(scene.components.kubectl, door), ...way.pieces] };
}

function boxOf(scene: Scene, actor: string): Box | undefined {
  if (PROGRAMS.has(kindOf(actor))) return scene.anchors.get(`container-runtime/${instanceOf(actor)}`);
  return scene.anchors.get(actor) ?? scene.anchors.get(kindOf(actor));
}

/** Whether tiles stand between the control plane and this box. */
function behind({ variant, tiles }: Scene, { x }: Box): boolean {
  return x > DESIGNS[variant].nodesAt.x + (tiles[0]?.box.width ?? 0);
}

function wayInto({ variant, tiles, gap }: Scene, from: Box, to: Box): Curve {
  const tile = tiles.find(({ box }) => to.x >= box.x && to.x < box.x + box.width && to.y >= box.y && to.y < box.y + box.height);
  return tile ? around(from, to, tile.box, DESIGNS[variant].nodesAt.x, gap) : between(from, to);
}

/** Where nodes are many, one line stands for all of theirs: from the API server to the edge of the grid. */
export function trunkOf(scene: Scene): Curve {
  const { nodesAt } = DESIGNS[scene.variant];
  const edge: Box = { x: nodesAt.x - 4, y: nodesAt.y, width: 0, height: scene.extent.height - nodesAt.y };
  return between(scene.components['kube-apiserver'], edge);
}

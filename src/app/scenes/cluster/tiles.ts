// The things that are drawn on a machine: pods, their ghosts, and Docker's containers.
import type { ClusterPodDetails, DockerContainer, Ghost } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { type PodLook, isPodDown, podLook } from '../diagram/pods.ts';
import { isOlderPod, revisionBadge, versionOf } from '../diagram/revisions.ts';
import type { Model } from '../model.ts';

interface TileBase {
  /** Stays the same for as long as the thing exists, and for its ghost. */
  readonly id: string;
  readonly name: string;
  /** The workload whose colour it has. */
  readonly workload: string | undefined;
  readonly namespace: string;
  readonly look: PodLook;
  readonly isOlder: boolean;
  /** The tag of its revision; '' if versions are not shown. */
  readonly badge: string;
  /** Chooses the colour and the mark of its containers. */
  readonly version: number;
}

export interface PodTile extends TileBase {
  readonly type: 'pod';
  readonly pod: PodSummary;
  readonly details: ClusterPodDetails | undefined;
  /** Set once the action has removed it. A pod that is still terminating keeps its own look. */
  readonly ghost: Ghost | undefined;
}

/** Several pods of one workload that look alike. The stack of all remaining pods has no workload. */
interface StackTile extends TileBase {
  readonly type: 'stack';
  readonly pods: readonly PodSummary[];
  /** Those of the first pod. */
  readonly details: ClusterPodDetails | undefined;
  readonly ghost: Ghost | undefined;
}

export type Tile = PodTile | StackTile | (TileBase & { readonly type: 'container'; readonly container: DockerContainer });

const NO_VERSION = { isOlder: false, badge: '', version: 0 } as const;

export function podTile(pod: PodSummary, model: Model, hasVersions: boolean, known: Pick<PodTile, 'details' | 'ghost'>): PodTile {
  const isDown = isPodDown(pod, model);
  // A pod that is evicted from a machine without power stays Terminating, because no kubelet confirms its end.
  const isGone = model.pods.get(pod.key)?.uid !== pod.uid || (isDown && known.ghost !== undefined);
  const tag = hasVersions ? { isOlder: isOlderPod(pod, model.objects), badge: revisionBadge(pod, model.objects) } : NO_VERSION;
  const look = isGone ? 'ghost' : podLook(pod.phase, isDown);
  const { uid: id, name, workload, namespace } = pod;
  return { type: 'pod', id, name, workload, namespace, look, pod, ...known, ...tag, version: versionOf(pod, model.objects) };
}

function containerLook({ state, exitCode = 0 }: DockerContainer): PodLook {
  if (state === 'running') return 'ready';
  if (state === 'down') return 'down';
  if (state === 'created') return 'notReady';
  return state === 'exited' && exitCode === 0 ? 'finished' : 'failed';
}

export const containerId = (node: string, name: string): string => `containers/${node}/${name}`;

export function containerTile(container: DockerContainer): Tile {
  const { node, name } = container;
  const look = containerLook(container);
  return {
    type: 'container',
    id: containerId(node, name),
    name,
    workload: `docker/${name}`,
    namespace: '',
    look,
    container,
    ...NO_VERSION,
  };
}

export const podsOf = (tile: Tile): readonly PodSummary[] => (tile.type === 'stack' ? tile.pods : tile.type === 'pod' ? [tile.pod] : []);

function stackOf(id: string, first: Tile, members: readonly Tile[]): Tile {
  if (members.length === 1) return first;

  const { workload, namespace, look, isOlder, badge, version } = first;
  const name = workload?.slice(namespace.length + 1) ?? '';
  const { details, ghost } = first.type === 'pod' ? first : {};
  return { type: 'stack', id, name, workload, namespace, look, isOlder, badge, version, details, ghost, pods: members.flatMap(podsOf) };
}

/**
 * Stacks the pods that look alike, if there are more tiles than `limit`. If that is not enough, the last ready ones become one stack.
 * @param place makes the stacks' ids unique
 */
export function stackTiles(tiles: readonly Tile[], limit: number, place: string): readonly Tile[] {
  if (tiles.length <= limit) return tiles;

  const groups = new Map<string, Tile[]>();
  for (const tile of tiles) {
    const id = tile.type === 'pod' ? [place, tile.workload, tile.look, tile.version].join(' ') : tile.id;
    const group = groups.get(id) ?? [];
    groups.set(id, group);
    group.push(tile);
  }
  const stacks = [...groups].flatMap(([id, members]) => (members[0] ? stackOf(id, members[0], members) : []));
  if (stacks.length <= limit) return stacks;

  const troubledFirst = stacks.toSorted((a, b) => Number(a.look === 'ready') - Number(b.look === 'ready'));
  const rest = troubledFirst.slice(limit - 1).filter(({ look }) => look !== 'ghost');
  const look = rest.every((tile) => tile.look === 'ready') ? 'ready' : 'notReady';
  const pods = rest.flatMap(podsOf);
  const unnamed = { name: '', workload: undefined, namespace: '', details: undefined, ghost: undefined, ...NO_VERSION };
  const others: Tile = { type: 'stack', id: `${place} others`, look, pods, ...unnamed };
  return [...troubledFirst.slice(0, limit - 1), ...(pods.length > 0 ? [others] : [])];
}

/** Lists the keys (`namespace/name`) of the existing pods that a tile represents. */
export const podKeysOf = (tile: Tile): readonly string[] => (tile.look === 'ghost' ? [] : podsOf(tile).map(({ key }) => key));

export const detailsOf = (tile: Tile): ClusterPodDetails | undefined => ('details' in tile ? tile.details : undefined);

/** Splits a generated name into its workload and its end: `web-7867c9d5f-9dw7x` is `web` and `…9dw7x`. Other names stay whole. */
export function nameParts({ name, namespace, workload, owner }: PodSummary): { readonly title: string; readonly id?: string } {
  const isGenerated = owner !== '' && !owner.startsWith('StatefulSet/') && !owner.startsWith('Node/');
  // A pod that its owner has adopted keeps the name that its author gave it.
  const isAdopted = !name.includes('-');
  return isGenerated && !isAdopted ? { title: workload.slice(namespace.length + 1), id: `…${name.slice(-5)}` } : { title: name };
}

/** Returns the name that is written at a tile. */
export const nameOfTile = (tile: Tile): string => (tile.type === 'pod' ? nameParts(tile.pod).title : tile.name);

// Turns the cluster's objects into the things that the Cluster picture draws.
import { groupBy } from '#lib/base/group-by.ts';
import { isBuiltInWorkload, isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { ClusterAnswer, ClusterRequest, ClusterService, ClusterWorkload } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { wasUpdated } from '../diagram/revisions.ts';
import type { Model } from '../model.ts';
import { type Door, type Outsider, doorsOf, outsidersOf } from './entrances.ts';
import type { Footprint } from './footprint.ts';
import { type LayerChoices, type Layers, decidingLayers, hasSeveralVersions, podWithLastingFiles, withChoices } from './layers.ts';
import { BLANK_MACHINE, type Machine, controlPlaneMachines, groupMachines, listMachines } from './machines.ts';
import { type SlotMemory, assignSlots } from './slots.ts';
import { type PodTile, type Tile, containerTile, podTile, stackTiles } from './tiles.ts';
import { type PlaceGroup, placesOf } from './workload-places.ts';

/** The size of the picture in px, at the scale at which its smallest text has 12 px. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

export interface SceneOptions {
  readonly room: Room;
  readonly choices: LayerChoices;
  readonly showSystem: boolean;
  readonly showsCauses: boolean;
  /** The key of the selected object. A selected pod is the one that is opened, and a selected Service is never folded. */
  readonly selected: string | undefined;
  /** The `slots` of the previous scene. */
  readonly slots: SlotMemory;
  /** The room to keep for the parts of other scenes. */
  readonly kept?: Partial<Footprint> | undefined;
}

export interface DrawnWorkload extends ClusterWorkload {
  /** Set while it has pods of an older revision: the number of ready pods of the newest. */
  readonly updatedReady?: number;
  readonly groups: readonly PlaceGroup[];
}

export interface ClusterScene
  extends Pick<ClusterAnswer, 'routers' | 'disks' | 'cause' | 'request' | 'traffic'>, Pick<SceneOptions, 'kept'> {
  readonly workloads: readonly DrawnWorkload[];
  readonly layers: Layers;
  readonly nowUs: number;
  /** From left to right. The place of the waiting pods is the last. */
  readonly machines: readonly Machine[];
  /** New pods that the scheduler has yet to place. */
  readonly arriving: readonly Tile[];
  /** The pod whose containers and volumes are drawn. */
  readonly opened: PodTile | undefined;
  /** The namespaces that lie across the machines as bands. Empty if there are none or too many. */
  readonly bands: readonly string[];
  readonly slots: SlotMemory;
  /** The number of pods that each node will probably hold. */
  readonly plannedSlots: number;
  readonly services: readonly ClusterService[];
  /** The Services for which there is no room as bars. */
  readonly foldedServices: readonly ClusterService[];
  readonly doors: readonly Door[];
  readonly outsiders: readonly Outsider[];
  /** The pods that exist, by `namespace/name`. */
  readonly pods: Model['pods'];
  /** The pods on each node that take resources, those of the system namespaces too. */
  readonly podsByNode: Model['podsByNode'];
}

export const NO_ANSWER: ClusterAnswer = {
  type: 'cluster',
  workloads: [],
  services: [],
  routers: [],
  disks: [],
  containers: [],
  pods: [],
  hiddenPods: [],
  ghosts: [],
  machines: [],
  usesZones: false,
  usesNodeLabels: false,
  hasChangedLabels: false,
  request: undefined,
  traffic: [],
};

export const NARROW_BELOW_PX = 520;
const MACHINES_MAX = { usual: 12, besideOpenPod: 4, besideOpenPodIfNarrow: 2 };
/** The tiles of all machines together, and the range for one machine. */
const TILES_MAX = { all: 120, least: 9, most: 64, waiting: 6, arriving: 4 };
const GHOSTS_MAX = 12;
const BANDS_MAX = 4;
const ROUTERS_MAX = 2;
/** Each bar needs this much of the picture's height, so that the machines keep most of it. */
const HEIGHT_PER_BAR_PX = 72;

const isStaticSystemPod = ({ namespace, owner }: PodSummary): boolean => isSystemNamespace(namespace) && owner.startsWith('Node/');

function drawnPods({ pods }: Model, { hiddenPods, pods: details }: ClusterAnswer, { showSystem }: SceneOptions): readonly PodSummary[] {
  const hidden = new Set(showSystem ? [] : hiddenPods);
  const order = new Map(details.map(({ key }, index) => [key, index]));
  const isShown = ({ key, namespace }: PodSummary): boolean => (showSystem || !isSystemNamespace(namespace)) && !hidden.has(key);

  const shown = [...pods.values()].filter(isShown);
  return order.size === 0 ? shown : shown.sort((a, b) => (order.get(a.key) ?? order.size) - (order.get(b.key) ?? order.size));
}

function podTiles(
  model: Model,
  answer: ClusterAnswer,
  pods: readonly PodSummary[],
  hasVersion: (pod: PodSummary) => boolean,
): readonly PodTile[] {
  const details = new Map(answer.pods.map((each) => [each.key, each]));
  const ghosts = new Map(answer.ghosts.map((ghost) => [ghost.pod.uid, ghost]));
  const gone = answer.ghosts.filter(({ pod }) => model.pods.get(pod.key)?.uid !== pod.uid).slice(-GHOSTS_MAX);

  return [
    ...gone.map((ghost) => podTile(ghost.pod, model, hasVersion(ghost.pod), { details: undefined, ghost })),
    ...pods.map((pod) => podTile(pod, model, hasVersion(pod), { details: details.get(pod.key), ghost: ghosts.get(pod.uid) })),
  ];
}

function tilesByNode(tiles: readonly PodTile[], { containers }: ClusterAnswer): ReadonlyMap<string, readonly Tile[]> {
  const byNode = new Map<string, Tile[]>();
  const add = (node: string, tile: Tile): void => {
    const own = byNode.get(node) ?? [];
    byNode.set(node, own);
    own.push(tile);
  };

  for (const container of containers) add(container.node, containerTile(container));
  for (const tile of tiles) add(tile.pod.node, tile);
  return byNode;
}

/** The pod to open is the one that called localhost, the selected one, or else the one with the most to see, on the selected node first. */
function podToOpen(tiles: readonly PodTile[], answer: ClusterAnswer, selected: string | undefined): PodTile | undefined {
  const { request } = answer;
  const placed = tiles.filter(({ look, pod }) => look !== 'ghost' && pod.node !== '');
  const [caller] = request?.loopback && !request.isOutdated ? request.route : [];
  const withKey = (key: string | undefined): PodTile | undefined => placed.find(({ pod }) => `pods/${pod.key}` === key);

  const onSelectedNode = placed.filter(({ pod }) => `nodes//${pod.node}` === selected);
  const others = onSelectedNode.length > 0 ? onSelectedNode : placed;
  const withFiles = podWithLastingFiles(answer);

  return (
    withKey(caller?.type === 'pod' ? `pods/${caller.key}` : undefined) ??
    withKey(selected) ??
    others.find(({ pod }) => pod.key === withFiles) ??
    others.findLast(({ pod }) => pod.containers > 1) ??
    others.findLast(({ workload = '' }) => !isBuiltInWorkload(workload))
  );
}

/** Whether a pod without a node has only just been created, and will be placed in a moment. */
function isArriving(tile: Tile, { facts }: Model): boolean {
  if (tile.type !== 'pod' || tile.look === 'ghost') return false;

  const { active, backoff, unschedulable, gated } = facts.scheduler;
  const hasScheduler = !facts.parts.some(({ id, stopped }) => stopped && id === 'kube-scheduler');
  const isHeld = !tile.details && active.length === 0 && backoff.length + unschedulable.length + gated.length > 0;
  const { type = 'untried' } = tile.details?.queued ?? {};
  return hasScheduler && !isHeld && (type === 'untried' || type === 'binding');
}

function nodesOnRoute(request: ClusterRequest | undefined, { pods }: Model): readonly string[] {
  return (request?.route ?? []).flatMap((stop) => {
    if (stop.type === 'pod') return pods.get(stop.key)?.node ?? [];
    return 'node' in stop ? stop.node : [];
  });
}

/** Keeps the `limit` bars that matter most, in their own order. */
function mostRelevant<T extends { readonly key: string }>(bars: readonly T[], limit: number, wanted: readonly string[]): readonly T[] {
  const rankOf = ({ key }: T): number => (wanted.includes(key) ? wanted.indexOf(key) : wanted.length);
  const kept = new Set(bars.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, limit));
  return bars.filter((bar) => kept.has(bar));
}

function chooseBars(answer: ClusterAnswer, options: SceneOptions): Pick<ClusterScene, 'routers' | 'services' | 'foldedServices'> {
  const { request, traffic, services: all } = answer;
  const wanted = [
    options.selected ?? '',
    ...(request?.route ?? []).flatMap((stop) => (stop.type === 'service' || stop.type === 'router' ? stop.key : [])).toReversed(),
    ...traffic.flatMap(({ target }) => target ?? []),
    ...answer.routers.flatMap(({ rules }) => rules.map(({ service }) => service)),
    ...all.filter(({ type }) => type === 'NodePort' || type === 'LoadBalancer').map(({ key }) => key),
  ];
  const routers = mostRelevant(answer.routers, ROUTERS_MAX, wanted);

  // The folded Services need a row themselves.
  const rows = Math.max(2, Math.floor(options.room.height / HEIGHT_PER_BAR_PX) + 1 - routers.length);
  const services = mostRelevant(all, all.length > rows ? rows - 1 : rows, wanted);
  return { routers, services, foldedServices: all.filter((service) => !services.includes(service)) };
}

function bandsOf(machines: readonly Machine[], layers: Layers): readonly string[] {
  if (!layers.has('namespaces')) return [];

  const namespaces = new Set(machines.flatMap(({ tiles }) => tiles.map(({ namespace }) => namespace)));
  return namespaces.size > BANDS_MAX || namespaces.has('') ? [] : [...namespaces].sort();
}

/** Names the area in which a tile has its slot: its machine, or the part of the machine that lies in its namespace's band. */
export function areaOf(machine: Machine, namespace: string, bands: readonly string[]): string {
  return hasBands(machine) && bands.length > 0 ? `${machine.id}/${namespace}` : machine.id;
}

export const hasBands = ({ type }: Machine): boolean => type === 'node' || type === 'group';

function slotsOf(machines: readonly Machine[], bands: readonly string[], memory: SlotMemory): SlotMemory {
  const areas = new Map<string, string[]>();
  for (const machine of machines) {
    for (const { id, namespace } of machine.tiles) {
      const area = areaOf(machine, namespace, bands);
      areas.set(area, [...(areas.get(area) ?? []), id]);
    }
  }
  return assignSlots(areas, memory);
}

function drawnWorkloads(
  all: readonly ClusterWorkload[],
  tiles: readonly PodTile[],
  model: Model,
  showsRevisions: boolean,
): DrawnWorkload[] {
  const tilesByWorkload = groupBy(tiles, ({ workload }) => workload);

  return all.map((workload) => {
    const groups = placesOf(workload, tilesByWorkload.get(workload.workload) ?? [], model, showsRevisions);
    const places = groups.flatMap((group) => group.places);
    if (!places.some(({ isOlder }) => isOlder)) return { ...workload, groups };

    return { ...workload, groups, updatedReady: places.filter(({ state, isOlder }) => state === 'ready' && !isOlder).length };
  });
}

const withTile = (machine: Machine, tile: Tile): Machine => ({ ...machine, tiles: [...machine.tiles, tile] });

function machineLimit({ room }: SceneOptions, opened: PodTile | undefined): number {
  if (!opened) return MACHINES_MAX.usual;
  return room.width < NARROW_BELOW_PX ? MACHINES_MAX.besideOpenPodIfNarrow : MACHINES_MAX.besideOpenPod;
}

export function clusterScene(model: Model, answer: ClusterAnswer, options: SceneOptions): ClusterScene {
  const pods = drawnPods(model, answer, options);
  const layers = withChoices(decidingLayers(model, answer, pods, options.showsCauses), options.choices);
  const planePods = layers.has('control-plane') && !options.showSystem ? [...model.pods.values()].filter(isStaticSystemPod) : [];
  // After a rollout, the version stays only on the pods that it concerned, so that the others keep the room for their names.
  const isOnAllPods = options.choices.versions === true || hasSeveralVersions(answer, pods, model.pods);
  const hasVersion = (pod: PodSummary): boolean => layers.has('versions') && (isOnAllPods || wasUpdated(pod, model.objects));
  const tiles = podTiles(model, answer, [...planePods, ...pods], hasVersion);
  const opened =
    layers.has('inside') || layers.has('processes') || layers.has('process-ids') ? podToOpen(tiles, answer, options.selected) : undefined;
  const byNode = tilesByNode(tiles, answer);

  const wanted = new Set(opened ? [opened.pod.node] : nodesOnRoute(answer.request, model));
  const grouped = groupMachines(listMachines(model, answer, byNode), machineLimit(options, opened), wanted, layers.has('zones'));
  const tileLimit = Math.min(TILES_MAX.most, Math.max(TILES_MAX.least, Math.floor(TILES_MAX.all / grouped.length)));
  const nodes = grouped.map((machine) => {
    const closed = machine.tiles.filter((tile) => tile !== opened);
    return { ...machine, tiles: stackTiles(closed, machine.type === 'group' ? TILES_MAX.waiting : tileLimit, machine.id) };
  });

  const unplaced = byNode.get('') ?? [];
  const arriving = unplaced.filter((tile) => isArriving(tile, model));
  const stuck = unplaced.filter((tile) => !isArriving(tile, model));
  const waiting: Machine = { ...BLANK_MACHINE, id: 'waiting', type: 'waiting', name: '', tiles: stackTiles(stuck, TILES_MAX.waiting, '') };
  const plane = layers.has('control-plane') ? controlPlaneMachines(model.facts) : [];
  const machines = [...plane, ...nodes, ...(stuck.length > 0 ? [waiting] : [])];

  // The opened pod keeps its slot.
  const withOpened = nodes.map((node) => (opened && node.members.includes(opened.pod.node) ? withTile(node, opened) : node));
  const bands = bandsOf(nodes, layers);
  const bars = chooseBars(answer, options);
  const doors = doorsOf({ ...answer, ...bars }, layers.has('addresses'));
  const wantedPods = answer.workloads.reduce((sum, { progress }) => sum + (progress.type === 'replicas' ? progress.wanted : 0), 0);
  return {
    ...bars,
    layers,
    nowUs: model.nowUs,
    workloads: drawnWorkloads(answer.workloads, tiles, model, options.choices.versions === true),
    disks: answer.disks,
    cause: options.showsCauses ? answer.cause : undefined,
    request: answer.request,
    traffic: answer.traffic,
    machines,
    arriving: stackTiles(arriving, TILES_MAX.arriving, 'arriving'),
    opened,
    bands,
    slots: slotsOf([...plane, ...withOpened, waiting], bands, options.slots),
    kept: options.kept,
    plannedSlots: plannedSlots(wantedPods - stuck.length, model.nodes.size, tileLimit),
    doors,
    outsiders: outsidersOf({ ...answer, ...bars }, doors),
    pods: model.pods,
    podsByNode: model.podsByNode,
  };
}

/** Pods that will be stacked need no slots of their own. */
function plannedSlots(pods: number, nodes: number, tileLimit: number): number {
  const perNode = Math.ceil(pods / Math.max(1, nodes));
  return perNode > tileLimit ? 1 : Math.max(1, perNode);
}

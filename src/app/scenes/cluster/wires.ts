// The standing connections of the picture: from Services to their endpoints, from the outside to its entrances, and from pods to disks.
import type { ClusterService } from '#protocol/cluster.ts';
import type { Point } from '../diagram/curve.ts';
import type { Call } from './call-legs.ts';
import { CLIENT, balancerId } from './entrances.ts';
import { WIRED_GAP_PX } from './grid.ts';
import { type ClusterLayout, bottomOf, rightOf } from './layout.ts';
import { type Paths, middleOf, ruleX } from './paths.ts';
import type { ClusterScene } from './scene.ts';

export interface Wire {
  /** The ids of its two ends, with a space between them. */
  readonly id: string;
  /** `cut`: the Service selects the pod, but sends it nothing. `possible`: a way that requests could take. `traffic`: one that they do. */
  readonly type: 'live' | 'cut' | 'possible' | 'traffic';
  readonly points: readonly Point[];
  readonly workload: string | undefined;
  /** The point at which it is joined to a bar, and the one at which it is cut. */
  readonly joint?: Point;
  readonly end?: Point;
}

/** A pod that is no endpoint has only the stub of a connection. */
const STUB_SHARE = 0.45;
const WIRE_SPACING_PX = 6;

function endpointWires(service: ClusterService, shift: number, layout: ClusterLayout, paths: Paths): readonly Wire[] {
  const bar = layout.bars.get(service.key);
  if (!bar) return [];

  const wires = new Map<string, Wire>();
  // A ready endpoint comes last, and so replaces another one that ends at the same machine or stack.
  for (const { id, isReady } of service.endpoints.toSorted((a, b) => Number(a.isReady) - Number(b.isReady))) {
    const pod = paths.placeOf(`pods/${id}`);
    const place = pod?.type === 'onMachine' && pod.gap < WIRED_GAP_PX ? paths.placeOf(pod.machine.machine.id) : pod;
    if (place?.type !== 'onMachine' || place.machine.machine.type === 'waiting') continue;

    const descent = paths.descent(place, 'arrival', shift);
    const joint = { x: descent[0]?.x ?? 0, y: bottomOf(bar) };
    const stubEnd = { x: joint.x, y: layout.gutter.y + Math.min(14, layout.gutter.height * STUB_SHARE) };
    const points = [joint, ...(isReady ? descent : [stubEnd])];
    if (!isReady && (place.depth > 0 || place.machine.row > 0)) continue;

    const placeId = `${service.key} ${place.box.x} ${place.box.y}`;
    wires.set(placeId, {
      id: `${service.key} pods/${id}`,
      type: isReady ? 'live' : 'cut',
      points,
      workload: service.workload,
      joint,
      end: stubEnd,
    });
  }
  return [...wires.values()];
}

/**
 * Moves a Service's connections aside, so that they lie beside those of other Services: in turn not at all, to the left, and to the right.
 */
function shiftOf(index: number): number {
  return Math.ceil(index / 2) * WIRE_SPACING_PX * (index % 2 === 0 ? 1 : -1);
}

function ruleWires({ routers, services }: ClusterScene, { bars }: ClusterLayout): readonly Wire[] {
  return routers.flatMap(({ key, rules, address }) =>
    services.flatMap((service): Wire[] => {
      const [from, to] = [bars.get(key), bars.get(service.key)];
      if (!from || !to || !rules.some((rule) => rule.service === service.key)) return [];

      const joint = { x: ruleX(from, to), y: to.y };
      const points = [{ x: joint.x, y: bottomOf(from) }, joint];
      return [{ id: `${key} ${service.key}`, type: address === '' ? 'possible' : 'live', points, workload: service.workload, joint }];
    }),
  );
}

function doorWires({ doors, bars, outsiders }: ClusterLayout, client: string, paths: Paths): readonly Wire[] {
  return doors.flatMap(({ id, door: { target, workload }, machine }): Wire[] => {
    const balancer = outsiders.find(({ outsider }) => outsider.type === 'balancer' && outsider.bar === target && outsider.address !== '');
    const from = balancer?.outsider.id ?? client;
    const street: Wire = { id: `${from} ${id}`, type: 'possible', points: paths.through([from, id]).flat(), workload: undefined };
    if (machine.row > 0 || !bars.has(target)) return [street];

    const points = paths.through([id, target]).flat();
    return [street, { id: `${id} ${target}`, type: 'possible', points, workload, joint: points.at(-1) }];
  });
}

function outsideWires({ outsiders, routers, services, doors }: ClusterScene, client: string, paths: Paths): readonly Wire[] {
  const wire = (ids: readonly string[], type: Wire['type'], workload?: string): Wire => ({
    id: ids.join(' '),
    type,
    points: paths.through(ids).flat(),
    workload,
  });
  const workloadOf = (key: string | undefined): string | undefined => services.find((service) => service.key === key)?.workload;

  const isAttached = (key: string): boolean =>
    routers.some((each) => each.key === key && routers.some((other) => other.key === each.gateway));
  const attachments = routers.flatMap(({ key, gateway = '' }) => (isAttached(key) ? wire([gateway, key], 'live') : []));

  const own = outsiders.flatMap((outsider): Wire[] => {
    const { id, type, bar } = outsider;
    if (bar === undefined) return [];
    if (type === 'external') return [wire([id, bar], outsider.isAlias ? 'possible' : 'live')];
    if (type !== 'balancer' || outsider.address === '') return [];

    // A load balancer whose node ports are drawn leads to those.
    const shared = routers
      .filter(({ key, address }) => key !== bar && address === outsider.address && !isAttached(key))
      .map(({ key }) => key);
    const served = [bar, ...shared].filter((key) => !doors.some(({ target }) => target === key));
    return [wire([client, id], 'possible'), ...served.map((key) => wire([balancerId(bar), key], 'live', workloadOf(key)))];
  });
  const toRouters = routers.filter(
    ({ key, address, hasBalancer }) => address !== '' && !hasBalancer && !isAttached(key) && !doors.some(({ target }) => target === key),
  );
  return [...own, ...attachments, ...toRouters.map(({ key }) => wire([client, key], 'possible'))];
}

/** A disk's connection leaves its pod at the bottom, or at the side if other tiles may lie below. It runs behind the machine's plate. */
function diskWires({ pods }: ClusterScene, layout: ClusterLayout, paths: Paths): readonly Wire[] {
  return layout.shelves.flatMap(({ disks, box: shelf }) =>
    disks.flatMap(({ disk, box }) =>
      disk.users.flatMap(({ pod, isMounted, holdsIt }): Wire[] => {
        // A pod that was evicted from a dead node is drawn as a ghost, which has only its UID.
        const place = paths.placeOf(`pods/${pod}`) ?? paths.placeOf(pods.get(pod)?.uid ?? '');
        if (place?.type !== 'onMachine' || place.machine.machine.type === 'waiting') return [];

        const middle = middleOf(place.box);
        const isLowestRow = layout.machines.every(({ row }) => row <= place.machine.row);
        const isClear = isLowestRow && place.machine.tiles.every((tile) => tile.box.y <= place.box.y);
        const sideX = isLowestRow ? rightOf(place.box) + place.gap / 2 : rightOf(place.machine.box) + layout.sizes.machineGap / 2;
        const start = isClear ? [{ x: middle.x, y: bottomOf(place.box) }] : [rightOf(place.box), sideX].map((x) => ({ x, y: middle.y }));

        const x = isClear ? middle.x : sideX;
        const endX = Math.min(rightOf(box) - 12, Math.max(box.x + 12, x));
        const points = [...start, { x, y: shelf.y - 4 }, { x: endX, y: shelf.y - 4 }, { x: endX, y: box.y }];
        return [{ id: `${disk.key} ${pod}`, type: isMounted || holdsIt ? 'live' : 'possible', points, workload: pods.get(pod)?.workload }];
      }),
    ),
  );
}

export function wiresOf(scene: ClusterScene, layout: ClusterLayout, paths: Paths): readonly Wire[] {
  const client = scene.outsiders.find(({ type }) => type === 'client' || type === 'visitors')?.id ?? CLIENT;
  const wires = [
    ...doorWires(layout, client, paths),
    ...outsideWires(scene, client, paths),
    ...ruleWires(scene, layout),
    ...scene.services.flatMap((service, index) => endpointWires(service, shiftOf(index), layout, paths)),
    ...diskWires(scene, layout, paths),
  ];
  return wires.filter(({ points }) => points.length > 0);
}

/** Leaves out the connections that the legs of a call replace, and the ways from outside that it did not take. */
export function wiresBeside({ legs, request }: Call, wires: readonly Wire[]): readonly Wire[] {
  if (request.isOutdated) return wires;

  const replaced = new Set(legs.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  return wires.filter(({ id, type, joint }) => !replaced.has(id) && (type !== 'possible' || joint !== undefined));
}

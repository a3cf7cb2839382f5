// Decides which machines the picture draws, and which it groups.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { MACHINE, MACHINE_NAMES, machineId } from '#lib/kubernetes/control-plane.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { ComponentFacts, NodeSummary } from '#protocol/index.ts';
import { type NodeState, type PodLook, nodeState } from '../diagram/pods.ts';
import { lacksQuorum } from '../diagram/quorum.ts';
import type { Model } from '../model.ts';
import { isPlaneComponent } from './layers.ts';
import { type Tile, componentTile } from './tiles.ts';

export interface Machine {
  readonly id: string;
  /** `group`: the nodes that are not drawn one by one. `waiting`: the place of the pods for which there is no node. */
  readonly type: 'node' | 'controlPlane' | 'group' | 'waiting';
  readonly name: string;
  /** `bare`: it has not joined the cluster. `gone`: its Node has been deleted. */
  readonly state: NodeState | 'bare' | 'gone';
  readonly node: NodeSummary | undefined;
  /** The names of the nodes that it stands for. */
  readonly members: readonly string[];
  readonly zone: string;
  readonly address: string;
  readonly podRange?: string | undefined;
  readonly offSinceUs: number | undefined;
  readonly tiles: readonly Tile[];
}

export const BLANK_MACHINE = { state: 'ready', node: undefined, members: [], zone: '', address: '', offSinceUs: undefined } as const;
/** More zones than this share one group. */
const GROUPED_ZONES_MAX = 3;

/** Puts `node-2` before `node-10`. */
const { compare } = new Intl.Collator('en', { numeric: true });
const sortedNames = new WeakMap<Model['nodes'], readonly string[]>();

function namesOf({ nodes, facts }: Model, others: Iterable<string>): readonly string[] {
  const known = sortedNames.get(nodes) ?? [...nodes.keys()].sort(compare);
  sortedNames.set(nodes, known);

  const bare = facts.setup?.machines.map(({ name }) => name) ?? [];
  const unknown = [...new Set([...bare, ...others])].filter((name) => name !== '' && !nodes.has(name));
  return unknown.length === 0 ? known : [...known, ...unknown].sort(compare);
}

function stateOf(name: string, { nodes, facts }: Model): Machine['state'] {
  const node = nodes.get(name);
  if (node) return nodeState(node);

  const bare = facts.setup?.machines.find((each) => each.name === name);
  if (!bare) return 'gone';
  return bare.isOn ? 'bare' : 'off';
}

/** Lists every machine of the cluster, and those on which a ghost has stayed behind. */
export function listMachines(model: Model, answer: ClusterAnswer, tilesByNode: ReadonlyMap<string, readonly Tile[]>): readonly Machine[] {
  const known = new Map(answer.machines.map((machine) => [machine.name, machine]));

  return namesOf(model, tilesByNode.keys()).map((name) => {
    const node = model.nodes.get(name);
    const { address = '', podRange, offSinceUs } = known.get(name) ?? {};
    const [state, tiles] = [stateOf(name, model), tilesByNode.get(name) ?? []];
    return {
      id: `nodes//${name}`,
      type: 'node',
      name,
      state,
      node,
      members: [name],
      zone: node?.zone ?? '',
      address,
      podRange,
      offSinceUs,
      tiles,
    };
  });
}

/** Ranks a machine by how much there is to see on it. The lowest rank is drawn first. */
function rankOf({ name, state, tiles }: Machine, wanted: ReadonlySet<string>): number {
  const isTroubled = tiles.some(({ look }) => look === 'failed' || look === 'ghost');
  return [wanted.has(name), state !== 'ready', isTroubled, tiles.length > 0, true].indexOf(true);
}

function groupOf(zone: string, machines: readonly Machine[]): Machine {
  const members = machines.map(({ name }) => name);
  const state = machines.every((machine) => machine.state === 'ready') ? 'ready' : 'notReady';
  return {
    ...BLANK_MACHINE,
    id: `group ${zone}`,
    type: 'group',
    name: '',
    state,
    members,
    zone,
    tiles: machines.flatMap(({ tiles }) => tiles),
  };
}

/**
 * Keeps at most `limit` machines. The ones with the least to see become one group, or one for each zone.
 * @param wanted the names of the machines that must stay, such as those that a request has passed
 */
export function groupMachines(all: readonly Machine[], limit: number, wanted: ReadonlySet<string>, isByZone: boolean): readonly Machine[] {
  if (all.length <= limit) return all;

  const zones = [...new Set(all.map(({ zone }) => zone))];
  const groupZones = isByZone && zones.length <= Math.min(GROUPED_ZONES_MAX, limit - 1) ? zones : undefined;
  const ranked = all.map((machine) => ({ machine, rank: rankOf(machine, wanted) })).sort((a, b) => a.rank - b.rank);
  const kept = new Set(ranked.slice(0, limit - (groupZones?.length ?? 1)).map(({ machine }) => machine));

  const rest = all.filter((machine) => !kept.has(machine));
  const inZone = (zone: string): readonly Machine[] => rest.filter((machine) => machine.zone === zone);
  const groups = groupZones?.map((zone) => groupOf(zone, inZone(zone))) ?? [groupOf('', rest)];
  return [...all.filter((machine) => kept.has(machine)), ...groups.filter(({ members }) => members.length > 0)];
}

/** Lists the machines of a simulated control plane with their components. Elsewhere, the components are static pods on a node. */
export function controlPlaneMachines({ parts, controlPlane, etcd }: ComponentFacts): readonly Machine[] {
  const components = parts.filter(({ id }) => isPlaneComponent(id) && kindOf(id) !== MACHINE);
  if (components.length === 0) return [];

  const runningLook = (id: string): PodLook => (kindOf(id) === 'etcd' && lacksQuorum(etcd.members) ? 'notReady' : 'ready');
  return (controlPlane ? MACHINE_NAMES : ['']).map((name) => {
    const isOff = parts.some(({ id, stopped }) => stopped && id === machineId(name));
    const own = components.filter(({ id }) => name === '' || instanceOf(id) === name);
    const tiles = own.map(({ id, stopped }) => componentTile(id, isOff ? 'down' : stopped ? 'failed' : runningLook(id)));
    return { ...BLANK_MACHINE, id: machineId(name), type: 'controlPlane', name, state: isOff ? 'off' : 'ready', tiles };
  });
}

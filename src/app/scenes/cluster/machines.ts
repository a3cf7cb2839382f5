// Decides which machines the picture draws, and which it groups.
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { NodeSummary } from '#protocol/index.ts';
import { distinctForms } from '../diagram/distinct-names.ts';
import { type NodeState, nodeState } from '../diagram/pods.ts';
import type { Model } from '../model.ts';
import type { Tile } from './tiles.ts';

export interface Machine {
  readonly id: string;
  /** `group`: the nodes that are not drawn one by one. */
  readonly type: 'node' | 'group';
  readonly name: string;
  /** `bare`: it has not joined the cluster. `gone`: its Node has been deleted. */
  readonly state: NodeState | 'bare' | 'gone';
  readonly node: NodeSummary | undefined;
  /** The names of the nodes that it represents. */
  readonly members: readonly string[];
  readonly zone: string;
  readonly address: string;
  readonly podRange?: string | undefined;
  readonly offSinceUs: number | undefined;
  readonly tiles: readonly Tile[];
}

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
    id: `group ${zone}`,
    type: 'group',
    name: '',
    state,
    node: undefined,
    members,
    zone,
    address: '',
    offSinceUs: undefined,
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

/** Lists the ways to write a machine's name: whole, only its last words for as long as they tell it from the others, and what differs. */
export function machineNames(name: string, all: readonly string[]): readonly string[] {
  const words = name.split(/(?<=[-.])/);
  const ends = words.slice(1).map((_, index) => words.slice(index + 1).join(''));
  const distinct = ends.filter(
    (end) => !all.some((other) => other !== name && /[-.]$/.test(other.slice(0, -end.length)) && other.endsWith(end)),
  );
  return [name, ...distinct.map((end) => (/^\d+$/.test(end) ? end : `…${end}`)), ...distinctForms(name, all).slice(1)];
}

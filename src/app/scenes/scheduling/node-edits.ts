// Applies the edits on the picture to the settings of the nodes, and finds the commands and inputs that do the same in the cluster.
import type { NodeSettings, UserInput } from '#protocol/index.ts';
import type { Taint } from '#sim/api/generated/types.ts';
import type { MachineSpec } from '#sim/wire/machine.ts';
import { HOSTNAME, ZONE } from './pod-edits.ts';

export type Tag = 'labels' | 'taints';

export type NodeEdit =
  /** Adds a label or a taint, or removes it if the node has it. `text` is as kubectl writes it: `disk=ssd`, `team=a:NoSchedule`. */
  | { readonly type: 'toggle'; readonly node: string; readonly tag: Tag; readonly text: string }
  | { readonly type: 'cordon'; readonly node: string; readonly isCordoned: boolean }
  | { readonly type: 'resize'; readonly node: string; readonly resource: 'cpu' | 'memory'; readonly quantity: string }
  | { readonly type: 'add'; readonly node: string; readonly zone: string };

const NEW_MACHINE = { cpu: '4', memory: '8Gi', pods: 110 };

export function tagsOn({ taints, labels }: NodeSettings, tag: Tag): readonly string[] {
  return tag === 'taints' ? taints : Object.entries(labels).map((label) => label.join('='));
}

/** Whether a label or a taint is the user's, rather than one that Kubernetes sets. */
export const isOwnTag = (text: string): boolean => !/^((beta|node|topology)\.)?kubernetes\.io\//.test(text);

/** A node has one label per key, and one taint per key and effect. */
const slotOf = (text: string): string => text.replace(/=[^:]*/, '');

function toggled(node: NodeSettings, tag: Tag, text: string): NodeSettings {
  const before = tagsOn(node, tag);
  const after = [...before.filter((each) => slotOf(each) !== slotOf(text)), ...(before.includes(text) ? [] : [text])];
  if (tag === 'taints') return { ...node, taints: after };
  return { ...node, labels: Object.fromEntries(after.map((label) => [label.split('=', 1)[0], label.slice(label.indexOf('=') + 1)])) };
}

function resized(machine: MachineSpec, resource: 'cpu' | 'memory', quantity: string): MachineSpec {
  const { allocatable } = machine;
  return { ...machine, [resource]: quantity, ...(allocatable && { allocatable: { ...allocatable, [resource]: quantity } }) };
}

function newNode(name: string, zone: string): NodeSettings {
  const labels = { [HOSTNAME]: name, ...(zone !== '' && { [ZONE]: zone }) };
  return { name, labels, taints: [], isCordoned: false, machine: { name, zone, ...NEW_MACHINE }, requested: { cpu: 0, memory: 0 } };
}

function editedNode(node: NodeSettings, edit: NodeEdit): NodeSettings {
  if (edit.type === 'toggle') return toggled(node, edit.tag, edit.text);
  if (edit.type === 'cordon') return { ...node, isCordoned: edit.isCordoned };
  return edit.type === 'resize' ? { ...node, machine: resized(node.machine, edit.resource, edit.quantity) } : node;
}

/** A node that no edit names stays the same object. */
export function nodesWithEdits(nodes: readonly NodeSettings[], edits: readonly NodeEdit[]): readonly NodeSettings[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  for (const edit of edits) {
    const node = byName.get(edit.node);
    if (node) byName.set(edit.node, editedNode(node, edit));
    else if (edit.type === 'add') byName.set(edit.node, newNode(edit.node, edit.zone));
  }
  return [...byName.values()];
}

/** Returns the edit that adds a node with a free name to the zone that has the fewest. */
export function nodeAddition(nodes: readonly NodeSettings[]): NodeEdit {
  let number = nodes.length + 1;
  while (nodes.some(({ name }) => name === `node-${number}`)) number++;

  const zones = nodes.map(({ labels }) => labels[ZONE] ?? '').sort();
  const countOf = (zone: string): number => zones.filter((each) => each === zone).length;
  const [zone = ''] = [...new Set(zones)].sort((a, b) => countOf(a) - countOf(b));
  return { type: 'add', node: `node-${number}`, zone };
}

function tagCommands(before: NodeSettings, after: NodeSettings, tag: Tag): readonly string[] {
  const [old, now] = [tagsOn(before, tag), tagsOn(after, tag)];
  const removed = old.filter((text) => !now.some((each) => slotOf(each) === slotOf(text))).map((text) => `${slotOf(text)}-`);
  const added = now.filter((text) => !old.includes(text));
  const replaces = added.some((text) => old.some((each) => slotOf(each) === slotOf(text)));

  const changes = [...added, ...removed, ...(replaces ? ['--overwrite'] : [])];
  return changes.length === 0 ? [] : [`kubectl ${tag === 'taints' ? 'taint' : 'label'} node ${after.name} ${changes.join(' ')}`];
}

/** Reads kubectl's notation, such as `team=a:NoSchedule`. */
export function parseTaint(text: string): Taint {
  const [pair = '', effect] = text.split(':');
  const [key = '', value] = pair.split('=');
  return { key, ...(value && { value }), effect: effect as Taint['effect'] };
}

/** The machine registers with the node's labels, taints and cordon. */
function machineOf({ machine, labels, taints, isCordoned }: NodeSettings): MachineSpec {
  const { unschedulable: _before, ...rest } = machine;
  return { ...rest, labels, taints: taints.filter(isOwnTag).map(parseTaint), ...(isCordoned && { unschedulable: true }) };
}

export interface NodeChange {
  readonly settings: NodeSettings;
  /** No command adds a machine or changes its size. A machine of another size takes the place of the old one, under its name. */
  readonly inputs: readonly UserInput[];
  /** The changes with which a new machine registers, such as `+ taints: team=a:NoSchedule`. They need no command. */
  readonly registered: readonly string[];
  readonly commands: readonly string[];
}

function registeredChanges(before: NodeSettings, after: NodeSettings): readonly string[] {
  const ofTags = (['labels', 'taints'] as const).flatMap((tag) => {
    const [old, now] = [tagsOn(before, tag), tagsOn(after, tag)];
    const removed = old.filter((text) => !now.includes(text)).map((text) => `− ${tag}: ${text}`);
    const added = now.filter((text) => !old.includes(text)).map((text) => `+ ${tag}: ${text}`);
    return [...removed, ...added];
  });
  return before.isCordoned === after.isCordoned ? ofTags : [...ofTags, `${after.isCordoned ? '+' : '−'} unschedulable: true`];
}

function changeOf(before: NodeSettings | undefined, settings: NodeSettings): NodeChange {
  const { name, machine, isCordoned } = settings;
  if (!before || before.machine.cpu !== machine.cpu || before.machine.memory !== machine.memory) {
    const addition: UserInput = { type: 'nodeAdd', node: machineOf(settings) };
    const registered = registeredChanges(before ?? newNode(name, machine.zone), settings);
    return { settings, inputs: before ? [{ type: 'nodeRemove', node: name }, addition] : [addition], registered, commands: [] };
  }

  const cordon = isCordoned === before.isCordoned ? [] : [`kubectl ${isCordoned ? 'cordon' : 'uncordon'} ${name}`];
  return {
    settings,
    inputs: [],
    registered: [],
    commands: [...tagCommands(before, settings, 'labels'), ...tagCommands(before, settings, 'taints'), ...cordon],
  };
}

export function nodeChanges(nodes: readonly NodeSettings[], edits: readonly NodeEdit[]): readonly NodeChange[] {
  return nodesWithEdits(nodes, edits)
    .flatMap((node, index) => (node === nodes[index] ? [] : changeOf(nodes[index], node)))
    .filter(({ inputs, commands }) => inputs.length + commands.length > 0);
}

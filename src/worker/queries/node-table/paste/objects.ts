// Reads Nodes and kind configurations from YAML or JSON.
import { fieldPath } from '#lib/go/unmarshal.ts';
import { locateField } from '#lib/yaml/locate-field.ts';
import type { NodeField } from '#protocol/node-table.ts';
import type { JsonObject } from '#sim/api/generated/types.ts';
import { readSavedOutput } from '../../real-cluster/saved-output.ts';
import { HOSTNAME_LABEL, scalarsOf } from '../table-node.ts';
import { fieldAt, itemsAt, taintsAt } from './fields.ts';
import { findKindMismatch, isKindConfiguration, kindNodes } from './kind.ts';
import { type Line, unreadLine } from './lines.ts';
import type { Reading, StatedNode } from './stated-node.ts';

/** The kind may be mistyped, or in a part that was cut out. */
function isNode(object: JsonObject): boolean {
  const { kind } = scalarsOf(object);
  if (kind === undefined) return (fieldAt(object, 'status', 'allocatable') ?? fieldAt(object, 'spec', 'taints')) !== undefined;
  return /^\W*node\W*$/i.test(kind);
}

/** In a text with cuts, any list may lack entries. */
function statedNode(node: JsonObject, hasCuts: boolean): StatedNode {
  const labels = scalarsOf(fieldAt(node, 'metadata', 'labels'));
  const name = scalarsOf(node['metadata'])['name'] ?? labels[HOSTNAME_LABEL];
  const taints = taintsAt(node['spec']) ?? (hasCuts ? undefined : []);
  const allocatable = fieldAt(node, 'status', 'allocatable');
  const ready = itemsAt(node['status'], 'conditions').find((condition) => fieldAt(condition, 'type') === 'Ready');

  const whole = new Set<NodeField>(hasCuts ? [] : ['labels', 'taints']);
  if (!hasCuts && allocatable) whole.add('devices');
  return {
    whole,
    labels,
    ...(name && { name }),
    ...(taints && { taints }),
    capacity: scalarsOf(fieldAt(node, 'status', 'capacity')),
    allocatable: scalarsOf(allocatable),
    isCordoned: fieldAt(node, 'spec', 'unschedulable') === true,
    isNotReady: /^(?:false|unknown)$/i.test(scalarsOf(ready)['status'] ?? ''),
  };
}

export function readObjects(lines: readonly Line[]): Reading {
  const kept = lines.filter(({ isCut }) => !isCut);
  const source = kept.map(({ indent, text }) => ' '.repeat(indent) + text).join('\n');
  const unreadAt = (number = 1): Reading => {
    const line = kept[number - 1] ?? kept.at(-1);
    return { nodes: [], unread: line ? [unreadLine(line)] : [] };
  };

  const objects = readSavedOutput(source);
  if ('code' in objects) return unreadAt(objects.line);

  for (const [document, object] of objects.entries()) {
    const mismatch = isKindConfiguration(object) && findKindMismatch(object);
    if (mismatch) return unreadAt(locateField(source, document, fieldPath(mismatch.path), true)?.startLine);
  }

  const hasCuts = lines.some(({ isCut, text }) => isCut || /\.\.\.[ \]},]{0,3}$/.test(text));
  const nodes: (readonly StatedNode[])[] = [];
  const otherKinds: string[] = [];
  for (const object of objects) {
    if (isNode(object)) nodes.push([statedNode(object, hasCuts)]);
    else if (isKindConfiguration(object)) nodes.push(kindNodes(object));
    else if (typeof object['kind'] === 'string') otherKinds.push(object['kind']);
  }

  const isAllKnown = nodes.length + otherKinds.length === objects.length;
  return { nodes: nodes.flat(), otherKinds, unread: isAllKnown ? [] : kept.slice(0, 1).map(unreadLine) };
}

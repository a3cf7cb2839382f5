// Counts what is wrong with a text, without guessing what was meant.
import { type Pair, isMap, isNode, visit } from 'yaml';
import { nearest } from '#lib/base/spelling.ts';
import { splitDocuments } from '#lib/yaml/locate-field.ts';
import { leadOf, spanOf } from './edits.ts';
import { parseObjects, walk } from './field-locations.ts';
import { anyObjectSchema, schemaOfKind } from './known-schema.ts';
import { toolSchemaOf } from './tool-schema.ts';
import { findValueMistakes } from './values.ts';

/** The most serious first. Correcting one kind may reveal more of the later ones. */
const NO_FAULTS = {
  /** The lines from the first syntax error on. Nothing below it is counted in a document that has one. */
  unreadLines: 0,
  syntaxErrors: 0,
  unknownKinds: 0,
  /** A refused key or value counts with all that it contains, so correcting it never adds to this number. */
  refusedNodes: 0,
  missingFields: 0,
  valueMistakes: 0,
};

type FaultKind = keyof typeof NO_FAULTS;
export const SEVERITY = Object.keys(NO_FAULTS) as readonly FaultKind[];

export interface Faults extends Record<FaultKind, number> {
  /** The lines whose key is not a field of its object, nor a misspelling of one. */
  readonly strayLines: string[];
}

function sizeOf(node: unknown): number {
  let size = 0;
  const count = (): void => {
    size++;
  };

  if (isNode(node)) visit(node, { Node: count });
  return size;
}

function countInObject(text: string, node: unknown, faults: Faults): void {
  if (!isMap(node)) {
    faults.unknownKinds++;
    return;
  }

  const schema = schemaOfKind(node.get('apiVersion'), node.get('kind'));
  if (!schema) faults.unknownKinds++;

  const refuseField = ({ value }: Pair): number => (faults.refusedNodes += 1 + sizeOf(value));
  walk(node, schema ?? toolSchemaOf(text) ?? anyObjectSchema(), {
    refused: (value) => (faults.refusedNodes += sizeOf(value)),
    duplicate: refuseField,
    missing: () => faults.missingFields++,
    unknown(pair, name, owner) {
      refuseField(pair);
      const isStray = nearest(name, Object.keys(owner.schema.properties ?? {})) === undefined;
      const [start] = spanOf(pair.key);
      if (isStray) faults.strayLines.push(leadOf(text, start) + (text.slice(start).split('\n', 1)[0] ?? ''));
    },
  });
}

export function countFaults(file: string): Faults {
  const faults: Faults = { ...NO_FAULTS, strayLines: [] };

  for (const { start, end } of splitDocuments(file)) {
    const text = file.slice(start, end);
    const { document, objects } = parseObjects(text);
    const { errors } = document;
    if (errors.length > 0) {
      faults.unreadLines += text.slice(Math.min(...errors.map(({ pos }) => pos[0]))).split('\n').length;
      faults.syntaxErrors += errors.length;
      continue;
    }

    for (const object of objects) countInObject(text, object, faults);
    faults.valueMistakes += findValueMistakes(text, document).length;
  }
  return faults;
}

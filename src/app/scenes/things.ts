// The things of a scene that a step can be about, and the names by which files refer to them.
//
//     pods/default/web     an object, by its key. A final `*` matches the rest of a generated name.
//     kubelet/node-1       a component, by its actor's id
//     variable:PRICE       a part of an object or of a view, by its kind in parts.ts and perhaps its name
//     #copy-PRICE          the same part by its test id, as earlier releases wrote it
import { PARTS, type PartKind, type PartMark } from './parts.ts';

export interface Part {
  readonly type: 'part';
  readonly kind: PartKind;
  /** Without a name, every part of the kind is meant. */
  readonly name?: string | undefined;
}

/** An element that a file names by a test id which no kind of part has. It can be outlined, but no scene knows it. */
export interface MarkedElement {
  readonly type: 'element';
  /** A final `*` matches the rest of the id. */
  readonly testId: string;
  readonly attribute?: string | undefined;
  readonly value?: string | undefined;
}

export type Thing =
  | { readonly type: 'object'; readonly key: string }
  | { readonly type: 'component'; readonly actor: string }
  | Part
  | MarkedElement;

/** Matches `#packet-hop`, `#member-*` and `#packet-hop:code=dnat`. */
const TEST_ID = /^#([\w./-]+\*?)(?::([a-z-]+)=([\w./-]+))?$/;
/** Matches `output` and `variable:PRICE`. */
const PART_NAME = /^([a-zA-Z]+)(?::([\w./-]+))?$/;

const isPartKind = (word: string): word is PartKind => Object.hasOwn(PARTS, word);

function partMarkedAs({ testId, attribute, value }: MarkedElement): Part | undefined {
  const kinds = testId.endsWith('*') ? [] : Object.keys(PARTS).filter(isPartKind);
  const markOf = (kind: PartKind): PartMark => PARTS[kind];

  const exact = kinds.find((kind) => {
    const { testId: own, nameIn } = markOf(kind);
    return own === testId && nameIn !== 'testId' && (attribute === undefined || attribute === nameIn);
  });
  if (exact) return { type: 'part', kind: exact, name: value };

  const prefixed = kinds.find((kind) => markOf(kind).nameIn === 'testId' && testId.startsWith(`${markOf(kind).testId}-`));
  if (!prefixed || attribute !== undefined) return undefined;
  return { type: 'part', kind: prefixed, name: testId.slice(markOf(prefixed).testId.length + 1) };
}

export function parseThing(written: string): Thing {
  const [, testId, attribute, value] = TEST_ID.exec(written) ?? [];
  if (testId !== undefined) {
    const element = { type: 'element', testId, attribute, value } as const;
    return partMarkedAs(element) ?? element;
  }

  const [, kind = '', name] = PART_NAME.exec(written) ?? [];
  if (isPartKind(kind)) return { type: 'part', kind, name };

  // A key has a resource, a namespace and a name, while an actor's id has at most two parts.
  const isKey = written.split('/').length > 2;
  return isKey ? { type: 'object', key: written } : { type: 'component', actor: written };
}

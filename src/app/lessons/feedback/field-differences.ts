// Compares two YAML files field by field, whatever their order and style.
import { type Document, type Node, isMap, isNode, isScalar, isSeq, parseAllDocuments } from 'yaml';

/** The student's file with one field as the solution has it. */
export interface FieldCorrection {
  readonly text: string;
  /** A value or a key was replaced where it stands. */
  readonly isValue: boolean;
  /** Names a field that was added or removed. The whole file is then written anew. */
  readonly words?: { readonly typed: string; readonly meant: string; readonly line: number } | undefined;
}

type Path = readonly unknown[];

/** The nodes of both files at a path. One is absent if only the other file has the field. */
interface Mismatch {
  readonly path: Path;
  readonly own: unknown;
  readonly right: unknown;
  /** The student's node that has, or should have, the field. */
  readonly near: Node;
}

function mismatchesOf(own: unknown, right: unknown, path: Path, parent: Node): readonly Mismatch[] {
  if (isScalar(own) && isScalar(right) && own.value === right.value) return [];

  if (isSeq(own) && isSeq(right)) {
    const longer = own.items.length > right.items.length ? own : right;
    return longer.items.flatMap((_item, index) => mismatchesOf(own.items[index], right.items[index], [...path, index], own));
  }
  if (!isMap(own) || !isMap(right)) return [{ path, own, right, near: isNode(own) && isSeq(parent) ? own : parent }];

  const extra = own.items.filter(({ key }) => !right.has(key));
  const missing = right.items.filter(({ key }) => !own.has(key));
  const isRenamed = extra.length === 1 && missing.length === 1;
  return [
    ...(isRenamed ? [{ path, own: extra[0]?.key, right: missing[0]?.key, near: own }] : []),
    ...[...right.items, ...extra].flatMap(({ key }) => {
      const ownKey = own.items.find((pair) => String(pair.key) === String(key))?.key;
      return mismatchesOf(own.get(key, true), right.get(key, true), [...path, String(key)], isNode(ownKey) ? ownKey : own);
    }),
  ];
}

const sourceOf = (text: string, { range }: Node): string => text.slice(range?.[0], range?.[1]);

function counterpartOf(document: Document, others: readonly Document[]): Document | undefined {
  const alike = others.filter((other) => other.get('kind') === document.get('kind'));
  const named = alike.find((other) => other.getIn(['metadata', 'name']) === document.getIn(['metadata', 'name']));
  return named ?? (alike.length === 1 ? alike[0] : undefined);
}

export function fieldCorrections(ownText: string, rightText: string): readonly FieldCorrection[] {
  const [documents = [], rights = []] = [ownText, rightText].map((text): readonly Document[] => parseAllDocuments(text));
  // Removing a field with an anchor would leave its aliases without a value.
  if ([...documents, ...rights].some(({ errors }) => errors.length > 0) || /[-:,[] *[&*][\w.]/.test(ownText + rightText)) return [];

  return documents.flatMap((document, index) => {
    const [contents, other] = [document.contents, counterpartOf(document, rights)?.contents];
    if (!isMap(contents) || !isMap(other)) return [];

    return mismatchesOf(contents, other, [], contents).map(({ path, own, right, near }): FieldCorrection => {
      if (isScalar(own) && isScalar(right) && own.range && sourceOf(ownText, own) !== '')
        return { text: ownText.slice(0, own.range[0]) + sourceOf(rightText, right) + ownText.slice(own.range[1]), isValue: true };

      const changed = document.clone();
      if (right === undefined) changed.deleteIn(path);
      else changed.setIn(path, right);

      const isItem = typeof path.at(-1) === 'number';
      const prefix = isItem ? '-' : `${String(path.at(-1))}:`;
      const meant = isNode(right) ? `${prefix} ${sourceOf(rightText, right)}` : '';
      const line = ownText.slice(0, near.range?.[0]).split('\n').length;
      const typed = own === undefined ? '' : ownText.slice(near.range?.[0], isNode(own) ? own.range?.[1] : near.range?.[1]).trim();
      return { text: documents.with(index, changed).map(String).join(''), isValue: false, words: { typed, meant, line } };
    });
  });
}

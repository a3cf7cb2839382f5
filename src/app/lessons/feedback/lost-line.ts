// Finds a line of a lesson's file that the student has deleted or overwritten by accident. The parser blames the lines below it.
import { splitDocuments } from '#lib/yaml/locate-field.ts';
import { documentValue } from '#lib/yaml/rewrite.ts';

export interface LostLine {
  /** The line's key with its colon, such as `template:`. */
  readonly key: string;
  /** The number of the line in the repaired text. */
  readonly line: number;
  readonly isOverwritten: boolean;
  readonly repaired: string;
}

/** An error further below than this many lines has another cause. */
const DISTANCE_MAX = 4;

/** Matches a line that only opens a block. */
const OPENS_BLOCK = /^ *([\w-]+:)\s*$/;

/** Returns a line up to its colon, because the student may have changed any value. */
const shapeOf = (line: string | undefined): string | undefined => line?.replace(/:.*/s, ':');

const isValid = (text: string): boolean =>
  splitDocuments(text).every(({ start, end }) => documentValue(text.slice(start, end)) !== undefined);

/**
 * Looks for a line of `original` whose two neighbours are still in `text`, at or just above `blamedLine`.
 *
 *     original            text
 *       selector: {}        selector: {}
 *       template:           replicas: 2     <- overwritten
 *         metadata:           metadata:     <- blamed
 */
export function findLostLine(text: string, original: string, blamedLine: number): LostLine | undefined {
  const [lines, originals] = [text.split('\n'), original.split('\n')];

  for (const [at, lost] of originals.entries()) {
    const key = OPENS_BLOCK.exec(lost)?.[1];
    if (key === undefined) continue;

    const [above, below] = [shapeOf(originals[at - 1]), shapeOf(originals[at + 1])];
    for (let index = Math.max(1, blamedLine - DISTANCE_MAX); index < blamedLine; index++) {
      if (shapeOf(lines[index - 1]) !== above) continue;

      const isDeleted = shapeOf(lines[index]) === below;
      // The usual advice finds a misspelt or shifted key at its own line.
      const isBlamed = index + 1 === blamedLine && !lines[index]?.includes(': ');
      const isOverwritten = shapeOf(lines[index + 1]) === below && shapeOf(lines[index])?.trim() !== key && !isBlamed;
      if (!isDeleted && !isOverwritten) continue;

      const repaired = lines.toSpliced(index, isDeleted ? 0 : 1, lost).join('\n');
      if (isValid(repaired)) return { key, line: index + 1, isOverwritten: !isDeleted, repaired };
    }
  }
  return undefined;
}

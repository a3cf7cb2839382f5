// Decides whether a change leaves a file closer to valid. The editor offers no other Fix.
import { splitDocuments } from '#lib/yaml/locate-field.ts';
import { type Slip, findYamlSlips } from '#lib/yaml/slips.ts';
import { type Advice, MAX_FILE_LENGTH } from './documents.ts';
import { type Faults, SEVERITY, countFaults } from './faults.ts';
import { cachedByText } from './known-schema.ts';

/** Returns the documents of a text that the other text does not have. */
function ownDocuments(text: string, other: string): string {
  const documentsOf = (whole: string): readonly string[] => splitDocuments(whole).map(({ start, end }) => whole.slice(start, end));
  const shared = new Set(documentsOf(other));
  const own = documentsOf(text).filter((document) => !shared.has(document));
  return own.join('');
}

/** Whether the first kind of fault whose number differs is rarer in `faults`. */
function isFewer(faults: Faults, others: Faults): boolean {
  const kind = SEVERITY.find((each) => faults[each] !== others[each]);
  return kind !== undefined && faults[kind] < others[kind];
}

/** Whether some kind of slip is rarer afterwards. Not all need be, because line numbers and line ends hide the others. */
function removesSlips(slips: readonly Slip[], after: string): boolean {
  if (slips.length === 0) return false;
  const left = new Map(findYamlSlips(after).map(({ kind, edits }) => [kind, edits.length]));
  return slips.some(({ kind, edits }) => (left.get(kind) ?? 0) < edits.length);
}

/**
 * Whether most lines that a change indents differently end up in an object that has no such field. That makes a text parse, and destroys
 * its meaning: the `- key: room` of a toleration becomes the pod's `key: room`.
 */
function misplacesLines(before: string, after: string, { strayLines }: Faults): boolean {
  const contentOf = (line: string): string => line.replace(/^[ -]*/, '');
  const oldLines = new Set(before.split('\n'));
  const oldContents = new Set(Array.from(oldLines, contentOf));
  const moved = after.split('\n').filter((line) => !oldLines.has(line) && oldContents.has(contentOf(line)));
  return moved.filter((line) => strayLines.includes(line)).length * 2 > moved.length;
}

/** All Fixes for a document are compared with the same text, so it is examined once. */
const baselineOf = cachedByText((text) => ({ faults: countFaults(text), slips: findYamlSlips(text) }));

/** Whether `text` has fewer faults than `other`. */
export function hasFewerFaults(text: string, other: string): boolean {
  return isFewer(countFaults(ownDocuments(text, other)), countFaults(ownDocuments(other, text)));
}

export function isCloserToValid(before: string, after: string): boolean {
  const [oldText, newText] = [ownDocuments(before, after), ownDocuments(after, before)];
  if (oldText.length > MAX_FILE_LENGTH) return false;

  const { faults: oldFaults, slips } = baselineOf(oldText);
  const newFaults = countFaults(newText);
  if (removesSlips(slips, newText)) {
    // A text with slips may parse by accident, as one long string, so only the syntax of known objects must survive.
    const wasReadable = oldFaults.syntaxErrors === 0 && oldFaults.unknownKinds === 0;
    return !wasReadable || newFaults.syntaxErrors === 0;
  }
  return isFewer(newFaults, oldFaults) && !misplacesLines(oldText, newText, newFaults);
}

/** Takes the Fix off some advice unless it leaves the file closer to valid. */
export function withHelpfulFix<A extends Advice>(text: string, advice: A): A {
  const isHelpful = advice.mended === undefined || isCloserToValid(text, advice.mended());
  return isHelpful ? advice : { ...advice, mended: undefined };
}

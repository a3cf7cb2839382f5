// Lists the ways in which a student's input differs from an action of the solution. Most differences are harmless, so proof.ts tries them.
import { diffArrays } from 'diff';
import type { UserInput } from '#protocol/index.ts';
import { commandLineOf, splitCommand } from '#app/state/command-line.ts';
import { typedLine } from './actions.ts';
import { fieldCorrections } from './field-differences.ts';

export interface Difference {
  /** The student's words. Empty if something is missing. Both texts are empty if only spaces differ. */
  readonly typed: string;
  /** The solution's words. Empty if something is too much. */
  readonly meant: string;
  /** Absent for a difference in a command. */
  readonly place?: { readonly file: string; readonly line: number };
  /** The student's input with only this difference corrected. */
  readonly corrected: UserInput;
  /** The correction has rewritten the whole file, so it must not replace the student's text. */
  readonly isReformatted?: boolean;
}

/** Returns a copy of `own` for each run of parts that differs from `right`, with that run replaced. Runs of equal length go part by part. */
function corrections(own: readonly string[], right: readonly string[], keyOf: (part: string) => string): readonly string[] {
  const runs: { at: number; count: number; parts: readonly string[] }[] = [];
  let [ownAt, rightAt] = [0, 0];
  for (const { added, removed, count } of diffArrays(own.map(keyOf), right.map(keyOf))) {
    const last = runs.at(-1);
    const parts = right.slice(rightAt, rightAt + count);
    if (removed) runs.push({ at: ownAt, count, parts: [] });
    else if (added && last && last.at + last.count === ownAt) last.parts = parts;
    else if (added) runs.push({ at: ownAt, count: 0, parts });

    if (!added) ownAt += count;
    if (!removed) rightAt += count;
  }

  return runs.flatMap(({ at, count, parts }) => {
    const isBlank = [...own.slice(at, at + count), ...parts].every((part) => keyOf(part) === '');
    const singles = count > 1 && count === parts.length ? parts.map((part, index) => own.with(at + index, part)) : [];
    return isBlank ? [] : [...singles, own.toSpliced(at, count, ...parts)].map((each) => each.join(''));
  });
}

/** Finds the words that a correction changes: from `color: gren` to `color: green`, they are `gren` and `green`. */
function changedWords(before: string, after: string): Pick<Difference, 'typed' | 'meant'> & { readonly line: number } {
  const [own = [], right = []] = [before, after].map((text) => text.match(/[^\s{}[\],"]+|[^]/g) ?? []);
  let [start, end] = [0, 0];
  const shorter = Math.min(own.length, right.length);
  while (start < shorter && own[start] === right[start]) start++;
  while (start + end < shorter && own.at(-1 - end) === right.at(-1 - end)) end++;

  const middles = [own, right].map((parts) => parts.slice(start, parts.length - end));
  const [typed = '', meant = ''] = middles.map((parts) => parts.join('').trim());
  const line = own.slice(0, start).filter((part) => part === '\n').length + 1;
  return typed.split(/\s+/).join() === meant.split(/\s+/).join() ? { typed: '', meant: '', line } : { typed, meant, line };
}

const linesOf = (text: string): readonly string[] => `${text.trimEnd()}\n`.split(/(?<=\n)/);
/** Each word keeps the separator before it, which is not compared: `deploy/web` and `deploy web` are the same. */
const partsOf = (line: string): readonly string[] => line.match(/[ =/']*[^ =/']+|[/']+$/g) ?? [];

function inFiles(input: UserInput, solution: UserInput): readonly Difference[] {
  if (input.type !== 'kubectl' || solution.type !== 'kubectl') return [];

  return input.files.flatMap(({ name, text: written }, index) => {
    const right = solution.files.find((file) => file.name === name)?.text ?? written;
    const own = linesOf(written).join('');
    const byLine = corrections(linesOf(own), linesOf(right), (line) => line.replace(/(?:^| )# .*/, '').trimEnd());
    // A student who writes in another order or style differs in many lines, but in few fields.
    const byField = fieldCorrections(own, right);
    const isOneEdit = byLine.length === 1 && byField.length === 1 && !byField[0]?.isValue;
    const edits = isOneEdit || byField.length === 0 ? [] : byField;

    return [...edits, ...byLine.map((text) => ({ text, words: undefined }))].map(({ text, words }) => {
      const { line, ...changed } = words ?? changedWords(own, text);
      const corrected = { ...input, files: input.files.with(index, { name, text }) };
      return { ...changed, place: { file: name, line }, corrected, isReformatted: words !== undefined };
    });
  });
}

/** Returns the input with another line. It also gets the files that only the solution's line reads. */
function withLine(input: UserInput, line: string, solution: UserInput): UserInput | undefined {
  if (input.type === 'kubectlType') return { ...input, sent: { ...input.sent, text: `${line.trim()}\n` } };
  if (input.type !== 'kubectl' || solution.type !== 'kubectl' || typeof splitCommand(line) === 'string') return undefined;

  const { program, args } = commandLineOf(line);
  const others = solution.files.filter(({ name }) => !input.files.some((file) => file.name === name));
  return { ...input, program, args, files: [...input.files, ...others] };
}

function inCommand(input: UserInput, solution: UserInput): readonly Difference[] {
  const [own, right] = [typedLine(input), typedLine(solution)];
  if (own === right) return [];
  if (input.type !== 'kubectl' && input.type !== 'kubectlType') return [{ ...changedWords(own, right), corrected: solution }];

  const lines = corrections(partsOf(own), partsOf(right), (part) => part.replace(/^[ =/']+/, ''));
  // A separator may be at fault after all, as in `-l app web`.
  return (lines.length > 1 ? lines : [...lines, right]).flatMap((line) => {
    const corrected = withLine(input, line, solution);
    return corrected ? { ...changedWords(own, line), corrected } : [];
  });
}

export function differencesOf(input: UserInput, solution: UserInput): readonly Difference[] {
  const all = [...inFiles(input, solution), ...inCommand(input, solution)];
  return [...new Map(all.map((each) => [JSON.stringify(each.corrected), each])).values()];
}

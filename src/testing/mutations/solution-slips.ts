// Changes a task's solution in one small way.
import type { FileText, UserInput } from '#protocol/index.ts';

export const SLIP_KINDS = ['word', 'flag', 'value', 'indentation', 'missing step'] as const;
type SlipKind = (typeof SLIP_KINDS)[number];

export interface SlippedSolution {
  readonly kind: SlipKind;
  /** The index of the first action that is not the solution's. */
  readonly step: number;
  readonly inputs: readonly UserInput[];
}

const swapLetters = (text: string): string => text.replace(/([a-z])([a-z])([a-z])(?=[^a-z]*$)/i, '$1$3$2');
/** A number changes by two where it stays positive, so that a rollout passes through the right one. */
const changeNumber = (text: string): string =>
  text.replace(/\d+(?=\D*$)/, (digits) => String(Number(digits) + (Number(digits) > 2 ? -2 : 2)));

type Changes = Partial<Record<SlipKind, (text: string) => readonly string[]>>;

const IN_ARGUMENT: Changes = {
  word: (arg) => (arg.startsWith('-') ? [] : [swapLetters(arg)]),
  flag: (arg) => (arg.startsWith('-') ? ['', arg.replace(/^[^=]+/, swapLetters)] : []),
  value: (arg) => [changeNumber(arg)],
};

const IN_LINE: Changes = {
  word: (line) => [swapLetters(line), line.replace(/^[^:]+/, swapLetters)],
  value: (line) => [changeNumber(line)],
  indentation: (line) => [` ${line}`, `  ${line}`, line.replace(/^ {2}/, '')],
};

/** Lists the slips of one kind in an action: in the lines that the student writes, or else anywhere in it. */
function slipsIn(input: UserInput, kind: SlipKind, given: readonly FileText[]): readonly UserInput[] {
  if (input.type !== 'kubectl') return [];

  const inFiles = input.files.flatMap(({ name, text }, fileIndex) => {
    const original = given.find((file) => file.name === name)?.text.split('\n') ?? [];
    return text.split('\n').flatMap((line, index, lines) => {
      const changed = /^\s*(?:#|$)/.test(line) ? [] : (IN_LINE[kind]?.(line) ?? []).filter((each) => each !== line);
      const filesWith = (each: string) => input.files.with(fileIndex, { name, text: lines.with(index, each).join('\n') });
      return changed.map((each) => ({ isWritten: !original.includes(line), slip: { ...input, files: filesWith(each) } }));
    });
  });
  const inCommand = input.args.flatMap((arg, index) =>
    (IN_ARGUMENT[kind]?.(arg) ?? [])
      .filter((each) => each !== arg)
      .map((each) => ({ ...input, args: input.args.with(index, each).filter(Boolean) })),
  );

  const written = inFiles.filter(({ isWritten }) => isWritten);
  if (written.length > 0) return written.map(({ slip }) => slip);
  // A button applies a file, so that command has no slips.
  return input.args[0] === 'apply' ? inFiles.map(({ slip }) => slip) : inCommand;
}

/** Five seeds in a row give every kind that fits. A solution of clicks, or of waiting, gets an unrelated command in its place. */
export function withSlip(solution: readonly UserInput[], given: readonly FileText[], seed: number): SlippedSolution {
  const ofKind = (kind: SlipKind): readonly SlippedSolution[] =>
    kind === 'missing step'
      ? solution.flatMap((_input, step) => (solution.length > 1 ? { kind, step, inputs: solution.toSpliced(step, 1) } : []))
      : solution.flatMap((input, step) => slipsIn(input, kind, given).map((slip) => ({ kind, step, inputs: solution.with(step, slip) })));

  const fitting = SLIP_KINDS.map(ofKind).filter(({ length }) => length > 0);
  const slips = fitting[seed % fitting.length] ?? [];
  return (
    slips[(seed * 7) % slips.length] ?? { kind: 'missing step', step: 0, inputs: [{ type: 'kubectl', args: ['get', 'pods'], files: [] }] }
  );
}

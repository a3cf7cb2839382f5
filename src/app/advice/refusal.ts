// Explains why a command or a file was refused: one root cause, its place, and its fix.
import { type TextRange, offsetsOf } from '#lib/base/text-range.ts';
import { type LocatedObject, locateObjects, splitDocuments } from '#lib/yaml/locate-field.ts';
import type { FieldProblem, FileText } from '#protocol/index.ts';
import type { NameSource } from './commands/command-names.ts';
import { adviseOnCommand } from './commands/command.ts';
import { adviceAt } from './files/advice.ts';
import { ensureSchema } from './files/known-schema.ts';
import { locateProblems } from './files/locate-problems.ts';
import { findMistakes, mistakeAt } from './files/mistakes.ts';
import { shapeAdvice } from './files/shapes.ts';
import { explainError, remedyFor } from './remedies.ts';

/** The whole corrected text of a file, with the line that changes, or a corrected command line. */
export type Fix =
  | { readonly kind: 'file'; readonly name: string; readonly text: string; readonly line: number }
  | { readonly kind: 'command'; readonly line: string };

export interface FailedRun {
  readonly typed: string;
  readonly stderr: string;
  readonly problems: readonly FieldProblem[];
  /** The files as the command got them. */
  readonly files: readonly FileText[];
}

export type RefusedObject = Pick<LocatedObject, 'kind' | 'name' | 'namespace' | 'value'>;

export interface Refusal {
  readonly typed: string;
  readonly stderr: string;
  /** The root cause in the page's language. Undefined if there are no better words than the program's. */
  readonly sentence: string | undefined;
  readonly place: { readonly file: string; readonly line: number } | undefined;
  readonly fix: Fix | undefined;
  /** The objects of the files that were not stored. */
  readonly refused: readonly RefusedObject[];
}

/** An error that names no object, such as one of syntax, also keeps kubectl from the rest of the file. */
function refusedObjects(text: string, range: TextRange, { object }: FieldProblem): readonly RefusedObject[] {
  const [offset] = offsetsOf(text, range);
  const slice = splitDocuments(text).findLast(({ start }) => start <= offset);
  const objects = slice ? locateObjects(text.slice(slice.start, object === '' ? undefined : slice.end)) : [];
  return objects.map(({ kind, name, namespace, value }) => ({ kind, name, namespace, value }));
}

type FileAdvice = Pick<Refusal, 'sentence' | 'place' | 'fix'>;

const NO_ADVICE: FileAdvice = { sentence: undefined, place: undefined, fix: undefined };
const NO_NAMES: NameSource = { runReadOnly: () => Promise.resolve({ stdout: '' }), files: { all: () => [] } };

function adviseOnProblem({ name, text }: FileText, range: TextRange, problem: FieldProblem): FileAdvice {
  const { message, field } = problem;
  const advice =
    mistakeAt(findMistakes(text, true), text, range) ?? shapeAdvice(text, range, problem) ?? adviceAt(text, range, message, field);
  const sentence = advice?.sentence ?? remedyFor(message, field);
  // Standard input is no file that could be opened.
  if (name === '-') return { ...NO_ADVICE, sentence };

  const line = (advice?.range ?? range).startLine;
  return { sentence, place: { file: name, line }, fix: advice?.mended && { kind: 'file', name, text: advice.mended(), line } };
}

/** Finds the refused objects. `advise` explains the first problem that has a place in a file, in the language of the moment. */
export async function examineFiles(
  files: readonly FileText[],
  problems: readonly FieldProblem[],
): Promise<Pick<Refusal, 'refused'> & { readonly advise: () => FileAdvice }> {
  const withIds = files.map((file) => ({ ...file, id: file.name }));
  const located = (await locateProblems(withIds, problems)).flatMap(({ fileId, range, problem }) => {
    const file = files.find(({ name }) => name === fileId);
    return file && range ? { file, range, problem } : [];
  });

  const [first] = located;
  if (first) await ensureSchema();
  return {
    refused: located.flatMap(({ file, range, problem }) => refusedObjects(file.text, range, problem)),
    advise: () => (first ? adviseOnProblem(first.file, first.range, first.problem) : NO_ADVICE),
  };
}

export async function explainRefusal({ typed, stderr, files, problems }: FailedRun, source = NO_NAMES): Promise<Refusal> {
  // The output of another program may resemble a message of the cluster by chance.
  const isOfCluster = /\b(?:kubectl|k|helm) (?!exec)/.test(typed);
  const { refused, advise } = await examineFiles(files, problems);
  const refusal = { typed, stderr, refused, ...advise() };
  if (refusal.sentence !== undefined) return refusal;

  const advice = await adviseOnCommand(typed, stderr, source);
  const sentence = advice?.sentence ?? (isOfCluster ? explainError(stderr) : remedyFor(stderr));
  return { ...refusal, sentence, fix: advice?.fixed === undefined ? undefined : { kind: 'command', line: advice.fixed } };
}

// Explains why a command or a file was refused: one root cause, its place, and its fix.
import './texts.ts';
import i18next from 'i18next';
import { type Translate, reasonText } from '#app/scenes/story/reason-text.ts';
import { type ErrorCode, classifyMessage, findError } from '#lib/kubernetes/messages/classify.ts';
import { type LocatedObject, locateObjects, splitDocuments } from '#lib/yaml/locate-field.ts';
import type { FieldProblem, FileText } from '#protocol/index.ts';
import type { NameSource } from './commands/command-names.ts';
import { adviseOnCommand } from './commands/command.ts';
import { adviceAt } from './files/advice.ts';
import { ensureSchema } from './files/documents.ts';
import { locateProblems } from './files/locate-problems.ts';
import { findMistakes, mistakeAt } from './files/mistakes.ts';
import { REMEDIED, remedyFor } from './remedies.ts';

export type { NameSource };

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
  readonly code: ErrorCode | undefined;
  /** The root cause in the page's language. Undefined if there are no better words than the program's. */
  readonly sentence: string | undefined;
  readonly place: { readonly file: string; readonly line: number } | undefined;
  readonly fix: Fix | undefined;
  /** The objects of the files that were not stored. */
  readonly refused: readonly RefusedObject[];
}

/** An error that names no object, such as one of syntax, also keeps kubectl from the rest of the file. */
function refusedObjects(text: string, { document, object }: FieldProblem): readonly RefusedObject[] {
  const slice = splitDocuments(text)[document];
  const objects = slice ? locateObjects(text.slice(slice.start, object === '' ? undefined : slice.end)) : [];
  return objects.map(({ kind, name, namespace, value }) => ({ kind, name, namespace, value }));
}

/** Explains the first problem that has a place in a file. */
async function explainInFiles({ files, problems }: FailedRun): Promise<Pick<Refusal, 'sentence' | 'place' | 'fix' | 'refused'>> {
  const textOf = (name: string | undefined): string => files.find((file) => file.name === name)?.text ?? '';
  const withIds = files.map((file) => ({ ...file, id: file.name }));
  const located = (await locateProblems(withIds, problems)).filter(({ range }) => range !== undefined);
  const refused = located.flatMap(({ fileId, problem }) => refusedObjects(textOf(fileId), problem));
  const [first] = located;
  if (!first?.range || first.fileId === undefined) return { sentence: undefined, place: undefined, fix: undefined, refused };

  await ensureSchema();
  const { fileId: name, range, problem } = first;
  const text = textOf(name);
  const advice = mistakeAt(findMistakes(text, true), text, range) ?? adviceAt(text, range, problem.message, problem.field);
  const line = (advice?.range ?? range).startLine;
  const fixed = advice?.mended?.();
  return {
    sentence: advice?.sentence ?? remedyFor(problem.message, problem.field),
    place: { file: name, line },
    fix: fixed === undefined ? undefined : { kind: 'file', name, text: fixed, line },
    refused,
  };
}

export async function explainRefusal(run: FailedRun, source: NameSource): Promise<Refusal> {
  const { typed, stderr } = run;
  // The output of another program may resemble a message of the cluster by chance.
  const isOfCluster = /\b(?:kubectl|k|helm) (?!exec)/.test(typed);
  const reason = isOfCluster ? classifyMessage('cluster', stderr) : undefined;
  const refusal = { typed, stderr, code: (findError(stderr, REMEDIED) ?? reason)?.code, ...(await explainInFiles(run)) };
  if (refusal.sentence !== undefined) return refusal;

  const advice = await adviseOnCommand(typed, stderr, source);
  if (advice?.fixed !== undefined) return { ...refusal, sentence: advice.sentence, fix: { kind: 'command', line: advice.fixed } };

  const why = reason && reason.code !== 'usage' ? reasonText(reason.code, reason.params, i18next.t as Translate) : '';
  const restated = why === '' ? undefined : i18next.t('remedy.refused', { ns: 'advice', why });
  return { ...refusal, sentence: advice?.sentence ?? remedyFor(stderr) ?? restated };
}

// The API server's response to the last command, with the positions of its problems in the text.
import { create } from 'zustand';
import { usePorts } from '../ports.ts';
import { notify, reasonOf } from '../../kit/notices.ts';
import i18next from 'i18next';
import type { Progress } from '../../../protocol/index.ts';
import type { ApplyAnswer, DiffAnswer, FieldProblem } from '../session/editor-port.ts';
import { activeFile, type EditorFile, flushEdits, setText, useFiles } from './files.ts';
import type { TextRange } from '../../../base/text-range.ts';
import { fileTypeOf } from '../../../base/file-type.ts';

export interface LocatedProblem {
  readonly problem: FieldProblem;
  /** Absent if the problem cannot be located in the file. */
  readonly range?: TextRange;
}

export interface ShownAnswer {
  readonly fileId: string;
  readonly dryRun: boolean;
  readonly lines: ApplyAnswer['lines'];
  readonly problems: readonly LocatedProblem[];
}

export interface Note {
  readonly sentence: string;
  readonly range: TextRange;
}

interface AnswersState {
  readonly pending: 'apply' | 'dryRun' | undefined;
  /** The pending command's progress through the file's objects. */
  readonly progress: Progress | undefined;
  readonly answer: ShownAnswer | undefined;
  /** The mistakes that the editor has found in the answer's file, whether or not kubectl accepted it. */
  readonly notes: readonly Note[];
  /** Counts commands, so that a late response to an earlier command does not replace a newer response. */
  readonly turn: number;
  /** A range to scroll to and select. Each request is a new object. */
  readonly reveal: { readonly fileId: string; readonly range: TextRange } | undefined;
}

export const useAnswers = create<AnswersState>()(() => ({
  pending: undefined,
  progress: undefined,
  answer: undefined,
  notes: [],
  turn: 0,
  reveal: undefined,
}));

const reason = (error: unknown): string => i18next.t('problem.failed', { ns: 'editor', reason: reasonOf(error) });

const UNKNOWN = /unknown field "(.+?)"/;

/** Admission refuses a pod for these missing objects without naming the field that refers to them. */
const REFERENCES: readonly (readonly [message: RegExp, field: string])[] = [
  [/no PriorityClass with name/, 'spec.priorityClassName'],
  [/serviceaccount "[^"]+" not found/, 'spec.serviceAccountName'],
  [/RuntimeClass "[^"]+" not found/, 'spec.runtimeClassName'],
];

const referringField = (message: string): string => REFERENCES.find(([pattern]) => pattern.test(message))?.[1] ?? '';

/**
 * Returns a problem's field path in the file. Adds the item of a List, replaces `patch` with the unknown field that the message names, and
 * accounts for CRD fields that were top-level in v1beta1 but are per version in v1.
 */
function pathOf({ item, field, message }: FieldProblem): string {
  const meant = field === 'patch' ? (UNKNOWN.exec(message)?.[1] ?? field) : field || referringField(message);
  return `${item === undefined ? '' : `items[${item}].`}${meant.replace(/^spec\.validation\./, 'spec.versions[0].schema.').replace('clusterIPs[0]', 'clusterIP')}`;
}

/** Further problems are only counted: a longer list is unreadable, and each one costs a search of the text. */
export const MAX_PROBLEMS = 40;

/** Locates the displayed problems in the text. The YAML library loads on demand, because most responses have no problems. */
export async function locateProblems(text: string, problems: readonly FieldProblem[]): Promise<readonly LocatedProblem[]> {
  if (problems.length === 0) return [];
  const { locateField } = await import('../../../base/locate-field.ts');
  return problems.map((problem, index) => {
    if (index >= MAX_PROBLEMS) return { problem };
    const { line, column } = problem;
    const given =
      line > 0 ? { startLine: line, startColumn: Math.max(1, column), endLine: line, endColumn: Math.max(1, column) + 1 } : undefined;
    const range = given ?? locateField(text, problem.document, pathOf(problem), UNKNOWN.test(problem.message));
    return { problem, ...(range && { range }) };
  });
}

function fileToSend(): EditorFile | undefined {
  flushEdits();
  const file = activeFile(useFiles.getState());
  if (file === undefined || file.text.trim() === '') {
    notify(i18next.t('emptyFile', { ns: 'editor' }));
    return undefined;
  }
  if (fileTypeOf(file.name) === 'manifest') return file;
  notify(i18next.t('notManifest', { ns: 'editor', name: file.name }));
  return undefined;
}

/** Applies the active file, as kubectl apply does, and shows the result when the command ends. Builds a Dockerfile, and saves a machine's file. */
export async function applyFile(dryRun: boolean): Promise<void> {
  const name = activeFile(useFiles.getState())?.name ?? '';
  if (!dryRun && fileTypeOf(name) === 'dockerfile') return (await import('./build-image.ts')).buildImage(name);
  if (!dryRun && fileTypeOf(name) === 'machine') return (await import('./machine-files.ts')).saveMachineFile(name);
  const port = usePorts.getState().editor;
  const file = fileToSend();
  if (file === undefined) return;
  if (port === undefined) {
    notify(i18next.t('notConnected', { ns: 'editor' }));
    return;
  }
  const turn = useAnswers.getState().turn + 1;
  useAnswers.setState({ turn, pending: dryRun ? 'dryRun' : 'apply', progress: undefined, answer: undefined, notes: [] });
  const isCurrent = (): boolean => useAnswers.getState().turn === turn;
  try {
    const onProgress = (progress: Progress): void => {
      if (isCurrent()) useAnswers.setState({ progress });
    };
    const { lines, problems } = await port.apply({ fileName: file.name, text: file.text, dryRun }, onProgress);
    const located = await locateProblems(file.text, problems);
    if (isCurrent()) useAnswers.setState({ pending: undefined, answer: { fileId: file.id, dryRun, lines, problems: located } });
  } catch (error) {
    if (!isCurrent()) return;
    useAnswers.setState({ pending: undefined });
    notify(reason(error), { kind: 'problem' });
  }
}

/** Returns what applying the active file would change, or undefined if there is no file or no session. */
export async function diffFile(): Promise<{ readonly file: EditorFile; readonly diff: DiffAnswer } | undefined> {
  const port = usePorts.getState().editor;
  const file = fileToSend();
  if (file === undefined || port === undefined) return undefined;
  const diff = await port.diff({ fileName: file.name, text: file.text });
  return { file, diff };
}

export function clearAnswer(): void {
  useAnswers.setState({ answer: undefined });
}

/** Whether two problems refer to the same field. */
export const isSameField = (a: FieldProblem, b: FieldProblem): boolean =>
  a.field !== '' && a.field === b.field && a.item === b.item && a.document === b.document;

/** Applies the fix for one problem, and locates the remaining problems in the new text. */
export async function fixProblem(fixedText: string, solved: FieldProblem): Promise<void> {
  const { answer, turn } = useAnswers.getState();
  if (answer === undefined) return;
  setText(answer.fileId, fixedText);
  const others = answer.problems.map(({ problem }) => problem).filter((problem) => problem !== solved && !isSameField(problem, solved));
  const problems = await locateProblems(fixedText, others);
  if (useAnswers.getState().turn !== turn) return;
  // Drop kubectl's error lines, which still include the fixed problem.
  const lines = answer.lines.filter(({ problem }) => !problem);
  useAnswers.setState({ answer: problems.length === 0 ? undefined : { ...answer, lines, problems } });
}

export function revealRange(fileId: string, range: TextRange): void {
  useFiles.setState({ activeId: fileId });
  useAnswers.setState({ reveal: { fileId, range } });
}

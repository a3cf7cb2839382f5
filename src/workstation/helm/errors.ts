import { HELM_DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { cleanPath } from '#lib/shell/paths.ts';
import { type FieldProblem, KubectlError } from '#workstation/kubectl/errors.ts';
import type { Task } from '#workstation/kubectl/program.ts';

/** Ends a command, which prints the message after `Error: `. */
export class HelmError extends Error {
  /** The error's place in a file. Its `file` is empty until `inPath` names it. */
  readonly problem: FieldProblem | undefined;

  constructor(message: string, { problem, ...options }: ErrorOptions & { readonly problem?: FieldProblem | undefined } = {}) {
    super(message, options);
    this.problem = problem;
  }
}

/** Runs a function that reads a file or a folder, and puts that path before the file of its error. */
export function inPath<Result>(path: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof HelmError) || !error.problem) throw error;
    throw new HelmError(error.message, {
      problem: { ...error.problem, file: cleanPath([path, error.problem.file].filter(Boolean).join('/')) },
    });
  }
}

/** A limit of Wheelhouse, and no mistake of the user's. No command puts its own words before the message. */
export class NotSimulatedError extends Error {}

export const packedChart = (name: string): NotSimulatedError =>
  new NotSimulatedError(`Wheelhouse's helm cannot read the packed chart ${name}. Unpack it into a folder.`);

/** `what` is a command, a flag or a field, as the user writes it. */
export const notSimulated = (what: string): NotSimulatedError =>
  new NotSimulatedError(`${HELM_DOES_NOT_SIMULATE} ${what}. Run helm --help to see what it has.`);

/** Runs a task, and returns its error if it fails or the API server refuses a request. */
export function* failureOf(task: Task): Task<HelmError | undefined> {
  try {
    yield* task;
    return undefined;
  } catch (error) {
    if (error instanceof HelmError) return error;
    if (error instanceof KubectlError && error.status?.code) return new HelmError(error.message);
    throw error;
  }
}

/** Runs a task, and puts `context` before the message of its HelmError. */
export function* withContext(context: string, task: Task): Task {
  const failure = yield* failureOf(task);
  if (failure) throw new HelmError(`${context}: ${failure.message}`, { problem: failure.problem });
}

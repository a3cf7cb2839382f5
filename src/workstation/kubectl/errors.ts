// kubectl's errors and how they are printed on exit (models cmd/util's CheckErr).
import type { ShapeFault } from '#lib/go/unmarshal.ts';
import type { ApiResponse } from '#sim/wire/api.ts';
import { CONNECTION_REFUSED } from '#sim/apiserver/process.ts';
import { statusOf } from '#sim/client/errors.ts';

interface Cause {
  readonly field?: string;
  readonly message?: string;
}
export interface Status {
  readonly reason?: string;
  readonly message?: string;
  readonly code?: number;
  readonly details?: { readonly kind?: string; readonly group?: string; readonly name?: string; readonly causes?: readonly Cause[] };
}

/** An error that ends a command, or a per-object error that is reported at the end. */
export class KubectlError extends Error {
  /** The API server's Status, if the error came from the server. */
  readonly status: Status | undefined;
  readonly exitCode: number;
  /** The error's locations in input files. */
  readonly problems: readonly FieldProblem[];
  /** If true, the message is printed without the `error: ` prefix. */
  readonly isPlain: boolean;
  /** The stream on which to print the command's help before the message. */
  readonly help: 'stdout' | 'stderr' | undefined;

  constructor(
    message: string,
    {
      status,
      exitCode = 1,
      problems = [],
      isPlain = false,
      help,
    }: Partial<Pick<KubectlError, 'status' | 'exitCode' | 'problems' | 'isPlain' | 'help'>> = {},
  ) {
    super(message);
    this.help = help;
    this.isPlain = isPlain;
    this.name = 'KubectlError';
    this.status = status;
    this.exitCode = exitCode;
    this.problems = problems;
  }

  /** Copies the error with some fields changed. */
  copyWith(changes: Partial<Pick<KubectlError, 'exitCode' | 'problems'>>): KubectlError {
    const { message, status, exitCode, problems, isPlain } = this;
    return new KubectlError(message, { status, exitCode, problems, isPlain, ...changes });
  }
}

/** A command-line error, followed by a pointer to the help. */
export function usageError(command: string, message: string): KubectlError {
  return new KubectlError(`${message}\nSee 'kubectl ${command} -h' for help and examples`);
}

export function isErrorResponse({ code }: ApiResponse): boolean {
  return code < 200 || code >= 300;
}

/** An error from the API server. `context` prefixes its message: `error when creating "shop.yaml": `. */
export function serverError(response: ApiResponse, context = '', problems: readonly FieldProblem[] = []): KubectlError {
  const { code } = response;
  const status = statusOf(response) as Status;
  const message = `${context}${status.message ?? `unexpected code ${code}`}`;
  return new KubectlError(message, { status: { ...status, message, code }, problems });
}

/** `Error from server (Reason): …`. Errors that did not come from the server have no such prefix. */
function standardText({ message, status }: KubectlError): string | undefined {
  if (!status) return undefined;
  if (status.reason === CONNECTION_REFUSED) return message;
  if (status.code === 0) return `Unable to connect to the server: ${message}`;
  if (status.reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`;
  return `Error from server${status.reason ? ` (${status.reason})` : ''}: ${message}`;
}

/** Formats an Invalid error with its list of causes. */
function invalidText({ status }: KubectlError): string | undefined {
  if (status?.reason !== 'Invalid' || status.details === undefined) return undefined;
  const { kind = '', name = '', causes = [] } = status.details;
  const errors = [...new Set(causes.map(({ field = '', message = '' }) => (field === '' ? message : `${field}: ${message}`)))];
  const isUnnamed = kind === '' && name === '';
  if (isUnnamed && errors.length === 0 && status.message) return `The request is invalid: ${status.message}`;
  const subject = isUnnamed ? 'The request is invalid' : `The ${kind} ${JSON.stringify(name)} is invalid`;
  if (errors.length === 0) return subject;
  return errors.length === 1 ? `${subject}: ${errors[0] ?? ''}` : `${subject}: \n${errors.map((error) => `* ${error}`).join('\n')}`;
}

/** The final stderr output: a single error in full, or several errors on one line each. */
export function finalText(errors: readonly KubectlError[]): string {
  const [only] = errors;
  if (!only) return '';
  if (errors.length > 1) return errors.map((error) => `${standardText(error) ?? error.message}\n`).join('');
  const invalid = invalidText(only);
  if (invalid !== undefined) return `${invalid}\n`;
  const text = standardText(only) ?? (only.isPlain || only.message.startsWith('error: ') ? only.message : `error: ${only.message}`);
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** A parser or API server error, with its position in a file. `line` and `column` are 1-based; 0 means unknown. */
export interface FieldProblem {
  readonly file: string;
  /** The index of the document in the file, or -1 if the file is not at fault. */
  readonly document: number;
  /** The index of the item, if the document is a List. */
  readonly item?: number;
  /** The object's name, such as `deployment.apps/web`. Empty if not yet known. */
  readonly object: string;
  /** The field path, such as `spec.template.spec.containers[0].image`. Empty if the error concerns the whole object. */
  readonly field: string;
  readonly message: string;
  readonly line: number;
  readonly column: number;
  /** Set for a file that is not an API object, and so has no schema that could tell what is wrong with the field. */
  readonly shape?: ShapeFault;
}

/** Several messages as one: `[a, b]`. */
export function joinMessages(messages: readonly string[]): string {
  return messages.length === 1 ? (messages[0] ?? '') : `[${messages.join(', ')}]`;
}

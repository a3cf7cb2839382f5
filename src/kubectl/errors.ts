// Errors as kubectl has them, and how it words them at the end (models cmd/util's CheckErr).
import type { ApiResponse } from '../sim/wire/api.ts';
import { CONNECTION_REFUSED } from '../sim/apiserver/process.ts';
import { statusOf } from '../sim/client/errors.ts';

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

/** What ends a command, or what it says at its end of one object among several. */
export class KubectlError extends Error {
  /** What the API server answered, if it was that. */
  readonly status: Status | undefined;
  readonly exitCode: number;
  /** Where it stands in a file. */
  readonly problems: readonly FieldProblem[];
  /** Printed without `error: ` before it. */
  readonly isPlain: boolean;
  /** Where the help of the command goes before the message. */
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

  /** The same error, but for this. */
  but(changes: Partial<Pick<KubectlError, 'exitCode' | 'problems'>>): KubectlError {
    const { message, status, exitCode, problems, isPlain } = this;
    return new KubectlError(message, { status, exitCode, problems, isPlain, ...changes });
  }
}

/** An error of the command line itself: kubectl says where the help is. */
export function usageError(command: string, message: string): KubectlError {
  return new KubectlError(`${message}\nSee 'kubectl ${command} -h' for help and examples`);
}

export function isRefused({ code }: ApiResponse): boolean {
  return code < 200 || code >= 300;
}

/** What the API server refused. `context` stands before its message: `error when creating "shop.yaml": `. */
export function refusal(response: ApiResponse, context = '', problems: readonly FieldProblem[] = []): KubectlError {
  const { code } = response;
  const status = statusOf(response) as Status;
  const message = `${context}${status.message ?? `unexpected code ${code}`}`;
  return new KubectlError(message, { status: { ...status, message, code }, problems });
}

/** `Error from server (Reason): …`; what did not come from a server has no such beginning. */
function standardText({ message, status }: KubectlError): string | undefined {
  if (!status) return undefined;
  if (status.reason === CONNECTION_REFUSED) return message;
  if (status.code === 0) return `Unable to connect to the server: ${message}`;
  if (status.reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`;
  return `Error from server${status.reason ? ` (${status.reason})` : ''}: ${message}`;
}

/** An invalid object has its causes in a list. */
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

/** The last lines on stderr: a single error is told at length, several each in a line. */
export function finalText(errors: readonly KubectlError[]): string {
  const [only] = errors;
  if (!only) return '';
  if (errors.length > 1) return errors.map((error) => `${standardText(error) ?? error.message}\n`).join('');
  const invalid = invalidText(only);
  if (invalid !== undefined) return `${invalid}\n`;
  const text = standardText(only) ?? (only.isPlain || only.message.startsWith('error: ') ? only.message : `error: ${only.message}`);
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** An error of the parser or the API server, pointing into a file. `line` and `column` count from 1; 0 is unknown. */
export interface FieldProblem {
  readonly file: string;
  /** Index of the document in the file; -1 where nothing is wrong with the file. */
  readonly document: number;
  /** Index of the object where the document is a List. */
  readonly item?: number;
  /** `deployment.apps/web`; '' before it is known. */
  readonly object: string;
  /** `spec.template.spec.containers[0].image`; '' when the whole object is meant. */
  readonly field: string;
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

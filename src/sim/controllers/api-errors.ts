// Classifies API server errors for controllers (models apimachinery's api/errors).
import type { WriteResult } from './controller.ts';

interface Status {
  readonly reason?: string;
  readonly message?: string;
  readonly details?: { readonly causes?: readonly { readonly reason?: string }[] };
}

function statusOf(result: WriteResult): Status {
  return result.body as unknown as Status;
}

export function isSuccess(result: WriteResult): boolean {
  return result.code >= 200 && result.code < 300;
}

export function isNotFound(result: WriteResult): boolean {
  return result.code === 404;
}

export function isAlreadyExists(result: WriteResult): boolean {
  return result.code === 409 && statusOf(result).reason === 'AlreadyExists';
}

/** Sorts an answer into the few kinds by which a controller looks up what to do next. */
export function answerKind(result: WriteResult): 'success' | 'notFound' | 'alreadyExists' | 'failure' {
  if (isSuccess(result)) return 'success';
  return isNotFound(result) ? 'notFound' : isAlreadyExists(result) ? 'alreadyExists' : 'failure';
}

export function isInvalid(result: WriteResult): boolean {
  return result.code === 422;
}

/** Whether a create failed because the namespace is terminating, which controllers do not treat as an error. */
export function isNamespaceTerminating(result: WriteResult): boolean {
  return statusOf(result).details?.causes?.some((cause) => cause.reason === 'NamespaceTerminating') ?? false;
}

/** The error as Go prints it. */
export function errorText(result: WriteResult): string {
  return statusOf(result).message ?? `the server responded with the status code ${result.code}`;
}

// Helpers to build rounds and read their results.
import type { RequestSpec } from '../client/requests.ts';
import { errorText, isSuccess } from './api-errors.ts';
import type { Round, Write, WriteResult } from './controller.ts';

/** The empty round, which ends a sync. */
export const END: Round<never> = {};

export function write(purpose: string, spec: RequestSpec): Write {
  return { purpose, spec };
}

/** Ends a sync after its only write. Fails the sync unless the write succeeded or `accepts` tolerates the error. */
export function endAfter(results: readonly WriteResult[], accepts?: (result: WriteResult) => boolean): Round<never> {
  const result = onlyResult(results);
  return isSuccess(result) || accepts?.(result) ? END : { error: errorText(result) };
}

/** Returns the result of a round with one write. */
export function onlyResult(results: readonly WriteResult[]): WriteResult {
  const result = results[0];
  if (!result) throw new Error('a round with one write got no answer');
  return result;
}

// Validates the options of writes and of pods/log.
import type { LogOptions } from '../wire/streams.ts';
import type { FieldError } from '../api/meta.ts';
import { Errors, byteLength } from '../api/validation/field.ts';
import type { PatchType } from '../wire/api.ts';
import type { Query } from './routes.ts';
import { StatusError, badRequest, invalid } from '../api/status.ts';
import type { Status } from '../api/status.ts';
import { readTime } from '../../go/time.ts';

/** Models ValidatePodLogOptions. The `stream` option is behind a feature gate that is off. */
export function logError(query: Query, pod: string, { tailLines = 0, limitBytes = 1, sinceSeconds }: LogOptions): Status | undefined {
  const sinceTime = query.get('sinceTime')?.[0];
  const time = sinceTime ? readTime(sinceTime) : undefined;
  if (time?.ok === false) return badRequest(time.message);
  const errors = new Errors();
  if (tailLines < 0) errors.invalid('tailLines', tailLines, 'must be greater than or equal to 0');
  if (limitBytes < 1) errors.invalid('limitBytes', limitBytes, 'must be greater than 0');
  if (query.has('sinceSeconds') && sinceTime !== undefined)
    errors.forbidden('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified');
  else if (query.has('sinceSeconds') && sinceSeconds < 1) errors.invalid('sinceSeconds', sinceSeconds, 'must be greater than 0');
  if (query.has('stream')) errors.forbidden('stream', 'may not be specified');
  return errors.list.length > 0 ? invalid('', 'PodLogOptions', pod, errors.list) : undefined;
}

const MANAGER_MAX = 128;

/** Throws StatusError (422). */
export function checkWriteOptions(query: Query, kind: string, patchType: PatchType | undefined): void {
  const errors = new Errors();
  const force = query.has('force') || undefined;
  const fieldManager = query.get('fieldManager')?.[0];
  if (kind === 'PatchOptions') checkPatch(patchType, fieldManager, force, errors);
  checkManager(fieldManager ?? '', errors);
  checkDryRun(query, errors);
  const fieldValidation = query.get('fieldValidation')?.[0];
  if (fieldValidation !== undefined && !['', 'Ignore', 'Warn', 'Strict'].includes(fieldValidation)) {
    errors.notSupported('fieldValidation', fieldValidation, ['', 'Ignore', 'Strict', 'Warn']);
  }
  requireValidOptions(kind, errors.list);
}

function requireValidOptions(kind: string, errors: readonly FieldError[]): void {
  if (errors.length > 0) throw new StatusError(invalid('meta.k8s.io', kind, '', errors));
}

function checkPatch(patchType: PatchType | undefined, fieldManager: string | undefined, force: boolean | undefined, errors: Errors): void {
  if (patchType === 'apply') {
    if (!fieldManager) errors.required('fieldManager', 'is required for apply patch');
  } else if (force !== undefined) errors.forbidden('force', 'may not be specified for non-apply patch');
}

function checkManager(manager: string, errors: Errors): void {
  if (byteLength(manager) > MANAGER_MAX) errors.tooLong('fieldManager', MANAGER_MAX);
  let at = 0;
  for (const character of manager) {
    const code = character.codePointAt(0) ?? 0;
    if (code < 0x20 || (code >= 0x7f && code < 0xa0)) {
      errors.invalid(
        'fieldManager',
        manager,
        `invalid character U+${code.toString(16).toUpperCase().padStart(4, '0')} (at position ${at})`,
      );
    }
    at += character.length;
  }
}

function checkDryRun(query: Query, errors: Errors): void {
  const values = query.get('dryRun');
  if (!values) return;
  if (values.some((value) => value !== 'All')) errors.notSupported('dryRun', values, ['All']);
}

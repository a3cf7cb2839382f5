// UID and resourceVersion preconditions (models storage.Preconditions).
import type { ApiObject } from '../../api/meta.ts';
import { subjectOf } from '../call.ts';
import type { Call } from '../call.ts';
import { StatusError, conflict } from '../../api/status.ts';

/** Throws StatusError (409) if the submitted object has a different uid or, if `revision` is true, a different resourceVersion. */
export function checkSameObject(call: Call, key: string, sent: ApiObject, existing: ApiObject, revision = false): void {
  compare(call, key, 'UID', sent.metadata.uid, existing.metadata.uid);
  if (revision) compare(call, key, 'ResourceVersion', sent.metadata.resourceVersion, existing.metadata.resourceVersion);
}

function compare(call: Call, key: string, what: 'UID' | 'ResourceVersion', wanted: string | undefined, found: string | undefined): void {
  if (!wanted || wanted === found) return;
  const why = `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: ${what} in precondition: ${wanted}, ${what} in object meta: ${found ?? ''}`;
  throw new StatusError(conflict(subjectOf(call), call.request.name, why));
}

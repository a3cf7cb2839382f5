import { splitGroupVersion } from '../../api/meta.ts';
import type { Kind } from '../../api/kind.ts';
import type { ApiObject, FieldError } from '../../api/meta.ts';
import { record, resourceOf } from '../call.ts';
import type { Call } from '../call.ts';
import type { StageOutcome } from '../explanations.ts';
import { StatusError, invalid } from '../../api/status.ts';

const VALID: StageOutcome = { stage: 'validation', outcome: 'passed', code: 'valid', params: {} };

/** The group of the storage version, which is the only one that validation uses. */
function groupOf({ group, storedAs }: Kind): string {
  return storedAs ? (splitGroupVersion(storedAs.apiVersion)?.group ?? '') : group;
}

/** Rejects the request with 422 if the kind's strategy found errors. */
export function validation(call: Call, object: ApiObject, errors: readonly FieldError[]): void {
  call.stage = 'validation';
  const { kind } = resourceOf(call);
  if (errors.length > 0) throw new StatusError(invalid(groupOf(kind), object.kind, object.metadata.name ?? '', errors));
  record(call, VALID);
}

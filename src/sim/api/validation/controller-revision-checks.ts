// Validation for kinds/controller-revision.ts.
import type { ControllerRevision } from '../generated/types.ts';
import { goJson } from '../../../go/format.ts';
import { Path, Preformatted } from './field.ts';
import { immutable, nonNegative } from './metadata.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const dataPath = new Path('data');
const revisionPath = new Path('revision');

export function validateControllerRevisionCreate({ data, revision }: ControllerRevision, errors: Errors): void {
  nonNegative(revision, revisionPath, errors);
  if (data === undefined || data === null) errors.required(dataPath, 'data is mandatory');
  else if (typeof data !== 'object' || Array.isArray(data)) errors.required(dataPath, 'data must be a valid JSON object');
}

export function validateControllerRevisionUpdate(
  next: ControllerRevision,
  old: ControllerRevision,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  checks.names();
  nonNegative(next.revision, revisionPath, errors);
  immutable(next.data, old.data, dataPath, errors, next.data === undefined ? null : new Preformatted(goJson(next.data)));
}

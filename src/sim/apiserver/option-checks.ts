// Validates DeleteOptions and ListOptions.
import type { FieldError } from '../api/meta.ts';
import { Errors } from '../api/validation/field.ts';
import type { DeleteOptions } from '../rest/query-options.ts';
import type { RequestOptions } from '../wire/api.ts';
import { StatusError, invalid } from '../api/status.ts';

const PROPAGATION = ['Foreground', 'Background', 'Orphan', 'nil'];
const MATCH = 'resourceVersionMatch';

export function validateDeleteOptions({ propagationPolicy, orphanDependents, dryRun }: DeleteOptions): readonly FieldError[] {
  const errors = new Errors();
  if (orphanDependents !== undefined && propagationPolicy !== undefined) {
    errors.invalid('propagationPolicy', propagationPolicy, 'orphanDependents and deletionPropagation cannot be both set');
  }
  if (propagationPolicy !== undefined && !PROPAGATION.includes(propagationPolicy))
    errors.notSupported('propagationPolicy', propagationPolicy, PROPAGATION);
  if ((dryRun ?? []).some((value) => value !== 'All')) errors.notSupported('dryRun', dryRun, ['All']);
  return errors.list;
}

/** Models metainternalversion validation of ListOptions; throws StatusError (422). */
export function checkListOptions(options: RequestOptions, watch: boolean): void {
  const errors = new Errors();
  if (watch) checkWatchOptions(options, errors);
  else checkList(options, errors);
  if (errors.length > 0) throw new StatusError(invalid('meta.k8s.io', 'ListOptions', '', errors.list));
}

function checkList(options: RequestOptions, errors: Errors): void {
  const { resourceVersionMatch: match, resourceVersion = '' } = options;
  if (match) {
    if (resourceVersion === '') errors.forbidden(MATCH, 'resourceVersionMatch is forbidden unless resourceVersion is provided');
    if (options.continue) errors.forbidden(MATCH, 'resourceVersionMatch is forbidden when continue is provided');
    if (match !== 'Exact' && match !== 'NotOlderThan') errors.notSupported(MATCH, match, ['Exact', 'NotOlderThan', '']);
    if (match === 'Exact' && resourceVersion === '0')
      errors.forbidden(MATCH, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"');
  }
  if (options.sendInitialEvents !== undefined) errors.forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list');
}

function checkWatchOptions(options: RequestOptions, errors: Errors): void {
  const { resourceVersionMatch: match } = options;
  if (options.sendInitialEvents !== undefined && match !== 'NotOlderThan') {
    errors.forbidden(MATCH, 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan');
  }
  // A watch from the current state implies sendInitialEvents.
  const startsNow = !match && options.sendInitialEvents === undefined && ['', '0'].includes(options.resourceVersion ?? '');
  if (options.continue && startsNow) errors.forbidden(MATCH, 'resourceVersionMatch is forbidden when continue is provided');
  if (!match) return;
  if (options.sendInitialEvents === undefined)
    errors.forbidden(MATCH, 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided');
  if (match !== 'NotOlderThan') errors.notSupported(MATCH, match, ['NotOlderThan']);
  if (options.continue) errors.forbidden(MATCH, 'resourceVersionMatch is forbidden when continue is provided');
}

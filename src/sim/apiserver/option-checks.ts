// Rules for the options of lists, watches and deletions.
import type { FieldError } from '../api/meta.ts';
import { StatusError, invalid } from '../api/status.ts';
import { validate } from '../api/validation/engine.ts';
import type { Rules } from '../api/validation/engine.ts';
import { Errors } from '../api/validation/field.ts';
import { forbidden, must, oneOf, optional, reportAt, unsupported, when } from '../api/validation/rules.ts';
import type { DeleteOptions } from '../rest/query-options.ts';
import type { RequestOptions } from '../wire/api.ts';

const DELETE: Rules<DeleteOptions> = {
  propagationPolicy: [
    must((_, { parent }) => parent.orphanDependents === undefined, 'orphanDependents and deletionPropagation cannot be both set'),
    oneOf(['Foreground', 'Background', 'Orphan', 'nil']),
  ],
  dryRun: when((values) => values.some((value) => value !== 'All'), unsupported(['All'])),
};

export function validateDeleteOptions(options: DeleteOptions): readonly FieldError[] {
  const errors = new Errors();
  validate<DeleteOptions>(DELETE, options, errors);
  return errors.list;
}

const MATCH = 'resourceVersionMatch';
const barred = (test: (options: RequestOptions) => unknown, text: string): Rules<RequestOptions> =>
  when(test, reportAt(MATCH, forbidden(text)));
const WITH_CONTINUE = `${MATCH} is forbidden when continue is provided`;

const LIST: Rules<RequestOptions> = [
  barred((options) => options[MATCH] && !options.resourceVersion, `${MATCH} is forbidden unless resourceVersion is provided`),
  barred((options) => options[MATCH] && options.continue, WITH_CONTINUE),
  { [MATCH]: oneOf(['Exact', 'NotOlderThan', '']) },
  barred(
    (options) => options[MATCH] === 'Exact' && options.resourceVersion === '0',
    `${MATCH} "exact" is forbidden for resourceVersion "0"`,
  ),
  { sendInitialEvents: forbidden('sendInitialEvents is forbidden for list') },
];

const asksForEvents = ({ sendInitialEvents }: RequestOptions): boolean => sendInitialEvents !== undefined;
/** A watch from no particular version begins with the existing objects, as if it had asked for that with a match. */
const impliesMatch = (options: RequestOptions): boolean => !asksForEvents(options) && (options.resourceVersion || '0') === '0';

const WATCH: Rules<RequestOptions> = [
  barred(
    (options) => asksForEvents(options) && options[MATCH] !== 'NotOlderThan',
    `sendInitialEvents requires setting ${MATCH} to NotOlderThan`,
  ),
  barred((options) => options[MATCH] && !asksForEvents(options), `${MATCH} is forbidden for watch unless sendInitialEvents is provided`),
  { [MATCH]: optional(oneOf(['NotOlderThan'])) },
  barred((options) => options.continue && (options[MATCH] || impliesMatch(options)), WITH_CONTINUE),
];

/** Throws StatusError (422). */
export function checkListOptions(options: RequestOptions, watch: boolean): void {
  const errors = new Errors();
  validate<RequestOptions>(watch ? WATCH : LIST, options, errors);
  if (errors.length > 0) throw new StatusError(invalid('meta.k8s.io', 'ListOptions', '', errors.list));
}

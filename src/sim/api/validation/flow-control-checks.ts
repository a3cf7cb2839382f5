// Validation for kinds/flow-control.ts.
import type { Errors } from './field.ts';
import { Path } from './field.ts';

const conditionsPath = new Path('status').child('conditions');

/** Each condition needs a unique type. */
export function validateFlowConditions(conditions: readonly { readonly type?: string }[], errors: Errors): void {
  const seen = new Set<string>();
  conditions.forEach(({ type = '' }, i) => {
    if (seen.has(type)) errors.duplicate(conditionsPath.index(i).child('type'), type);
    seen.add(type);
    if (type === '') errors.required(conditionsPath.index(i).child('type'), 'must not be empty');
  });
}

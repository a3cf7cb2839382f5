import type { ApiObject } from '../../api/meta.ts';
import { validatingFor } from '../admission/index.ts';
import type { Attributes } from '../admission/plugin.ts';
import { record } from '../call.ts';
import type { StageOutcome } from '../explanations.ts';

const ADMITTED: StageOutcome = { stage: 'validatingAdmission', outcome: 'passed', code: 'admitted', params: {} };

/** Runs the validating plugins, stopping at the first rejection. */
export function validatingAdmission(object: ApiObject | undefined, attributes: Attributes): void {
  const { call } = attributes;
  call.stage = 'validatingAdmission';
  validatingFor(attributes).forEach((plugin) => plugin.validate?.(object, attributes));
  record(call, ADMITTED);
}

import { record } from '../call.ts';
import type { Call } from '../call.ts';
import type { StageOutcome } from '../explanations.ts';

const NO_POLICY: StageOutcome = { stage: 'audit', outcome: 'skipped', code: 'noAuditPolicy', params: {} };

/** Logs nothing, because there is no audit policy file by default. */
export function audit(call: Call): void {
  record(call, NO_POLICY);
}

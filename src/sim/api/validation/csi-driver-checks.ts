// Validation for kinds/csi-driver.ts.
import type { CSIDriver, CSIDriverSpec, TokenRequest } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { immutable } from './metadata.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const groupPolicies = ['File', 'None', 'ReadWriteOnceWithFSType'];
const modes = ['Persistent', 'Ephemeral'];
const minTokenSeconds = 600;
const maxTokenSeconds = 2 ** 32;

function validateTokens(requests: readonly TokenRequest[], path: Path, errors: Errors): void {
  const audiences = new Set<string>();
  requests.forEach(({ audience, expirationSeconds: seconds }, i) => {
    const at = path.index(i);
    if (audiences.has(audience)) {
      errors.duplicate(at.child('audience'), audience);
      return;
    }
    audiences.add(audience);
    if (seconds === undefined) return;
    if (seconds < minTokenSeconds)
      errors.invalid(at.child('expirationSeconds'), seconds, 'may not specify a duration less than 10 minutes');
    if (seconds > maxTokenSeconds)
      errors.invalid(at.child('expirationSeconds'), seconds, 'may not specify a duration larger than 2^32 seconds');
  });
}

function validateSpec(spec: CSIDriverSpec, errors: Errors): void {
  for (const [name, shown] of [
    ['attachRequired', 'attachedRequired'],
    ['podInfoOnMount', 'podInfoOnMount'],
    ['storageCapacity', 'storageCapacity'],
  ] as const) {
    if (spec[name] === undefined) errors.required(specPath.child(shown));
  }
  const policy = spec.fsGroupPolicy;
  if (policy !== undefined && !groupPolicies.includes(policy)) errors.notSupported(specPath.child('fsGroupPolicy'), policy, groupPolicies);
  validateTokens(spec.tokenRequests ?? [], specPath.child('tokenRequests'), errors);
  for (const mode of spec.volumeLifecycleModes ?? [])
    if (!modes.includes(mode)) errors.notSupported(specPath.child('volumeLifecycleModes'), mode, modes);
  if (spec.seLinuxMount === undefined) errors.required(specPath.child('seLinuxMount'));
  const period = spec.nodeAllocatableUpdatePeriodSeconds;
  if (period !== undefined && period < 10)
    errors.invalid(specPath.child('nodeAllocatableUpdatePeriodSeconds'), period, 'must be greater than or equal to 10 seconds');
  const inSecrets = spec.serviceAccountTokenInSecrets;
  if (inSecrets !== undefined && (spec.tokenRequests ?? []).length === 0) {
    errors.invalid(
      specPath.child('serviceAccountTokenInSecrets'),
      inSecrets,
      'serviceAccountTokenInSecrets is set but no tokenRequests are specified',
    );
  }
}

export function validateCSIDriverCreate({ spec }: CSIDriver, errors: Errors): void {
  validateSpec(spec, errors);
}

export function validateCSIDriverUpdate(next: CSIDriver, old: CSIDriver, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateSpec(next.spec, errors);
  immutable(next.spec?.attachRequired, old.spec?.attachRequired, specPath.child('attachedRequired'), errors);
  immutable(next.spec?.volumeLifecycleModes, old.spec?.volumeLifecycleModes, specPath.child('volumeLifecycleModes'), errors);
}

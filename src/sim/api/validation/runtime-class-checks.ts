// Validation for kinds/runtime-class.ts.
import type { RuntimeClass, Toleration } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { validateTolerations } from './affinity.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { immutable, validateLabels } from './metadata.ts';
import { dns1123Label } from './names.ts';
import { validateContainerResourceName, validateRequirements } from './requirements.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const handlerPath = new Path('handler');
const schedulingPath = new Path('scheduling');

function validateUnique(tolerations: readonly Toleration[], path: Path, errors: Errors): void {
  const seen = new Set<string>();
  tolerations.forEach((toleration, i) => {
    const { key = '', operator = '', value = '', effect = '' } = toleration;
    const text = JSON.stringify([key, operator, value, effect]);
    if (seen.has(text)) errors.duplicate(path.index(i), internalForm(toleration, 'core.Toleration'));
    seen.add(text);
  });
}

export function validateRuntimeClassCreate({ handler, overhead, scheduling }: RuntimeClass, errors: Errors): void {
  if (!handler) errors.required(handlerPath);
  else errors.invalidAll(handlerPath, handler, dns1123Label(handler));
  if (overhead?.podFixed)
    validateRequirements({ limits: overhead.podFixed }, validateContainerResourceName, [], new Path('overhead'), errors);
  if (scheduling?.nodeSelector) validateLabels(scheduling.nodeSelector, schedulingPath.child('nodeSelector'), errors);
  const at = schedulingPath.child('tolerations');
  validateTolerations(scheduling?.tolerations ?? [], at, errors);
  validateUnique(scheduling?.tolerations ?? [], at, errors);
}

export function validateRuntimeClassUpdate(next: RuntimeClass, old: RuntimeClass, errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
  immutable(next.handler, old.handler, handlerPath, errors);
}

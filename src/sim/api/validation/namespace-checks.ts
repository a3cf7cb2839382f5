// Validation for kinds/namespace.ts.
import type { Namespace } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { validateStandardFinalizer } from './metadata.ts';
import { qualifiedName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const finalizersPath = new Path('spec').child('finalizers');

function validateFinalizer(name: string, path: Path, errors: Errors): void {
  errors.invalidAll(path, name, qualifiedName(name));
  validateStandardFinalizer(name, path, errors);
}

export function validateNamespaceCreate(namespace: Namespace, errors: Errors): void {
  for (const name of namespace.spec?.finalizers ?? []) validateFinalizer(name, finalizersPath, errors);
}

export function validateNamespaceUpdate(_next: Namespace, _old: Namespace, _errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
}

export function validateNamespaceStatusWrite(next: Namespace, _old: Namespace, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  const terminating = next.metadata.deletionTimestamp !== undefined;
  const expected = terminating ? 'Terminating' : 'Active';
  const phase = next.status?.phase ?? '';
  if (phase !== expected)
    errors.invalid('status.Phase', phase, `may only be '${expected}' if \`deletionTimestamp\` is ${terminating ? 'not empty' : 'empty'}`);
}

export function validateNamespaceFinalizeWrite(next: Namespace, _old: Namespace, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  next.spec?.finalizers?.forEach((name, i) => validateFinalizer(name, finalizersPath.index(i), errors));
}

// Validation for kinds/ingress-class.ts.
import type { IngressClass, IngressClassParametersReference, IngressClassSpec } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { byteLength, Path } from './field.ts';
import { immutable } from './metadata.ts';
import { dns1123Subdomain, domainPrefixedPathProblems, labelName, pathSegmentName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const controllerPath = specPath.child('controller');
const parametersPath = specPath.child('parameters');
const maxControllerBytes = 250;
const scopes = ['Cluster', 'Namespace'];

function validateParameters({ apiGroup, kind, name, scope, namespace }: IngressClassParametersReference, path: Path, errors: Errors): void {
  if (apiGroup !== undefined) errors.invalidAll(path.child('apiGroup'), apiGroup, dns1123Subdomain(apiGroup));
  for (const [part, text] of [
    ['kind', kind],
    ['name', name],
  ] as const) {
    if (text === '') errors.required(path.child(part));
    else errors.invalidAll(path.child(part), text, pathSegmentName(text, false));
  }
  const namespacePath = path.child('namespace');
  if (scope === undefined || scope === null) errors.required(path.child('scope'));
  else if (!scopes.includes(scope)) errors.notSupported(path.child('scope'), scope, scopes);
  else if (scope === 'Namespace') {
    if (namespace === undefined) errors.required(namespacePath, "`parameters.scope` is set to 'Namespace'");
    else errors.invalidAll(namespacePath, namespace, labelName(namespace, false));
  } else if (namespace !== undefined) {
    errors.forbidden(namespacePath, "`parameters.scope` is set to 'Cluster'");
  }
}

function validateSpec({ controller = '', parameters }: IngressClassSpec, errors: Errors): void {
  if (byteLength(controller) > maxControllerBytes) errors.tooLong(controllerPath, maxControllerBytes);
  if (controller === '') errors.required(controllerPath);
  else for (const { value, message } of domainPrefixedPathProblems(controller)) errors.invalid(controllerPath, value, message);
  if (parameters) validateParameters(parameters, parametersPath, errors);
}

export function validateIngressClassCreate({ spec }: IngressClass, errors: Errors): void {
  validateSpec(spec ?? {}, errors);
}

export function validateIngressClassUpdate(next: IngressClass, old: IngressClass, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  immutable(next.spec?.controller ?? '', old.spec?.controller ?? '', controllerPath, errors);
  checks.all();
}

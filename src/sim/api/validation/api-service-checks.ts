// Validation for kinds/api-service.ts.
import type { APIService, APIServiceSpec } from '../generated/types.ts';
import { byteLength as decodedLength } from '../../../base/base64.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { metadataPath, validateObjectMeta } from './metadata.ts';
import { dns1035Label, dns1123Subdomain, pathSegmentName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const empty: APIServiceSpec = { groupPriorityMinimum: 0, versionPriority: 0 };
const conditionStatuses = ['True', 'False', 'Unknown'];

function validateSpec(
  {
    group = '',
    version = '',
    groupPriorityMinimum,
    versionPriority,
    service,
    caBundle = '',
    insecureSkipTLSVerify = false,
  }: APIServiceSpec,
  errors: Errors,
): void {
  if (group === '' && version !== 'v1')
    errors.required(specPath.child('group'), 'only v1 may have an empty group and it better be legacy kube');
  if (group !== '') errors.invalidAll(specPath.child('group'), group, dns1123Subdomain(group));
  errors.invalidAll(specPath.child('version'), version, dns1035Label(version));
  if (groupPriorityMinimum <= 0 || groupPriorityMinimum > 20_000)
    errors.invalid(specPath.child('groupPriorityMinimum'), groupPriorityMinimum, 'must be positive and less than 20000');
  if (versionPriority <= 0 || versionPriority > 1000)
    errors.invalid(specPath.child('versionPriority'), versionPriority, 'must be positive and less than 1000');
  const insecurePath = specPath.child('insecureSkipTLSVerify');
  if (service === undefined) {
    if (caBundle !== '')
      errors.invalid(specPath.child('caBundle'), `${decodedLength(caBundle)} bytes`, 'local APIServices may not have a caBundle');
    if (insecureSkipTLSVerify) errors.invalid(insecurePath, true, 'local APIServices may not have insecureSkipTLSVerify');
    return;
  }
  for (const name of ['namespace', 'name'] as const)
    if ((service[name] ?? '') === '') errors.required(specPath.child('service').child(name));
  if (insecureSkipTLSVerify && caBundle !== '') errors.invalid(insecurePath, true, 'may not be true if caBundle is present');
}

export function validateAll({ metadata, spec = empty }: APIService, errors: Errors): void {
  const required = `${spec.version ?? ''}.${spec.group ?? ''}`;
  validateObjectMeta(
    metadata,
    false,
    (name, prefix) => {
      const problems = pathSegmentName(name, prefix);
      if (problems.length > 0 || name === required) return problems;
      return [`must be \`spec.version+"."+spec.group\`: ${JSON.stringify(required)}`];
    },
    metadataPath,
    errors,
  );
  validateSpec(spec, errors);
}

export function validateAPIServiceUpdate(next: APIService, _old: APIService, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateAll(next, errors);
}

export function validateAPIServiceStatusWrite({ status }: APIService, _old: APIService, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  status?.conditions?.forEach((condition, i) => {
    if (!conditionStatuses.includes(condition.status))
      errors.notSupported(new Path('status').child('conditions').index(i).child('status'), condition.status, conditionStatuses);
  });
}

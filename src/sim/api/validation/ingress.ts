// Validates the spec of an Ingress (models pkg/apis/networking/validation).
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressRule,
  IngressServiceBackend,
  IngressSpec,
  IngressTLS,
  TypedLocalObjectReference,
} from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { parseIp } from './ip-address.ts';
import { collect } from './metadata.ts';
import { dns1123Label, dns1123Subdomain, pathSegmentName, portName, portNumber, subdomainName, wildcardSubdomain } from './names.ts';

const specPath = new Path('spec');
const pathTypes = ['Exact', 'ImplementationSpecific', 'Prefix'];
const badSequences = ['//', '/./', '/../', '%2f', '%2F'];
const badSuffixes = ['/..', '/.'];

function validateReference({ apiGroup, kind, name }: TypedLocalObjectReference, path: Path, errors: Errors): void {
  if (apiGroup !== undefined && apiGroup !== null) errors.invalidAll(path.child('apiGroup'), apiGroup, dns1123Subdomain(apiGroup));
  for (const [part, text] of [
    ['kind', kind],
    ['name', name],
  ] as const) {
    if (text === '') errors.required(path.child(part));
    else errors.invalidAll(path.child(part), text, pathSegmentName(text, false));
  }
}

function validateService({ name, port = {} }: IngressServiceBackend, path: Path, errors: Errors): void {
  const at = path.child('service');
  if (!name) errors.required(at.child('name'));
  else errors.invalidAll(at.child('name'), name, dns1123Label(name));
  if (port.name && port.number) errors.invalid(path, '', 'cannot set both port name & port number');
  else if (port.name) errors.invalidAll(at.child('port').child('name'), port.name, portName(port.name));
  else if (port.number) errors.invalidAll(at.child('port').child('number'), port.number, portNumber(port.number));
  else errors.required(path, 'port name or number is required');
}

function validateBackend({ resource, service }: IngressBackend, path: Path, errors: Errors): void {
  if (resource && service) errors.invalid(path, '', 'cannot set both resource and service backends');
  else if (resource) validateReference(resource, path.child('resource'), errors);
  else if (service) validateService(service, path, errors);
  else errors.invalid(path, '', 'resource or service backend is required');
}

function validatePath({ path: text = '', pathType, backend }: HTTPIngressPath, path: Path, errors: Errors): void {
  if (pathType === undefined || pathType === null) {
    errors.required(path.child('pathType'), 'pathType must be specified');
    return;
  }
  const at = path.child('path');
  if (!pathTypes.includes(pathType)) errors.notSupported(path.child('pathType'), pathType, pathTypes);
  else if (pathType === 'ImplementationSpecific') {
    if (text !== '' && !text.startsWith('/')) errors.invalid(at, text, 'must be an absolute path');
  } else {
    if (!text.startsWith('/')) errors.invalid(at, text, 'must be an absolute path');
    for (const bad of badSequences) if (text.includes(bad)) errors.invalid(at, text, `must not contain '${bad}'`);
    for (const bad of badSuffixes) if (text.endsWith(bad)) errors.invalid(at, text, `cannot end with '${bad}'`);
  }
  validateBackend(backend ?? {}, path.child('backend'), errors);
}

function validateRuleValue({ http }: IngressRule, path: Path, errors: Errors): void {
  if (!http) return;
  const at = path.child('http').child('paths');
  const paths = http.paths ?? [];
  if (paths.length === 0) errors.required(at);
  paths.forEach((item, i) => validatePath(item, at.index(i), errors));
}

function hostProblems(host: string): readonly string[] {
  return host.includes('*') ? wildcardSubdomain(host) : dns1123Subdomain(host);
}

function validateRule(rule: IngressRule, rules: Rules, path: Path, errors: Errors): void {
  const { host = '' } = rule;
  if (host !== '') {
    if (parseIp(host) !== undefined) errors.invalid(path.child('host'), host, 'must be a DNS name, not an IP address');
    errors.invalidAll(path.child('host'), host, hostProblems(host));
  }
  if (!host.includes('*') || !rules.anyWildcardRule) validateRuleValue(rule, path, errors);
}

function validateTls({ hosts = [], secretName = '' }: IngressTLS, rules: Rules, path: Path, errors: Errors): void {
  hosts.forEach((host, i) => errors.invalidAll(path.child('hosts').index(i), host, hostProblems(host)));
  if (!rules.anySecretName && secretName !== '') errors.invalidAll(path.child('secretName'), secretName, subdomainName(secretName, false));
}

export function validateSpec(spec: IngressSpec, rules: Rules, errors: Errors): void {
  if ((spec.rules ?? []).length === 0 && spec.defaultBackend === undefined)
    errors.invalid(specPath, null, 'either `defaultBackend` or `rules` must be specified');
  if (spec.defaultBackend) validateBackend(spec.defaultBackend, specPath.child('defaultBackend'), errors);
  spec.rules?.forEach((rule, i) => validateRule(rule, rules, specPath.child('rules').index(i), errors));
  spec.tls?.forEach((tls, i) => validateTls(tls, rules, specPath.child('tls').index(i), errors));
  if (spec.ingressClassName !== undefined)
    errors.invalidAll(specPath.child('ingressClassName'), spec.ingressClassName, subdomainName(spec.ingressClassName, false));
}

export function rulesFor({ spec }: Ingress): Rules {
  return {
    anySecretName: (spec?.tls ?? []).some(({ secretName = '' }) => secretName !== '' && subdomainName(secretName, false).length > 0),
    anyWildcardRule: (spec?.rules ?? []).some(
      (rule) => rule.host?.includes('*') === true && collect((errors) => validateRuleValue(rule, specPath, errors)).length > 0,
    ),
  };
}

/** Relaxations that apply to existing Ingresses but not to new ones. */
export interface Rules {
  readonly anySecretName: boolean;
  readonly anyWildcardRule: boolean;
}

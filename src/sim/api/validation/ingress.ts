// The rules for Ingresses and IngressClasses.
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
  IngressRule,
  IngressSpec,
  TypedLocalObjectReference,
} from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { compile } from './engine.ts';
import { balancerAddresses, notAnIp } from './load-balancer.ts';
import { domainPrefixedPath, passes, urlSegment } from './metadata.ts';
import { dns1123Label, dns1123Subdomain, portName, portNumber, wildcardSubdomain } from './names.ts';
import {
  absentAs,
  cases,
  each,
  first,
  forbidden,
  format,
  ifAbsent,
  immutable,
  invalid,
  isEmpty,
  maxBytes,
  missing,
  must,
  optional,
  provided,
  reportAt,
  required,
  setFields,
  unsupported,
  using,
  when,
} from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { asOnCreate, metadataAsOnCreate, metadataChange, validateCreate, validateUpdate } from './updates.ts';

const subdomain: Check<string> = format(dns1123Subdomain);
const host: Check<string> = format((name) => (name.includes('*') ? wildcardSubdomain : dns1123Subdomain)(name));
const refused = (detail: string): Check<unknown> => invalid(detail, () => '');

const reference = compile<TypedLocalObjectReference, unknown, unknown>({
  apiGroup: subdomain,
  kind: required(urlSegment),
  name: required(urlSegment),
});

const serviceBackend: Rules<IngressBackend> = [
  { service: { name: required(format(dns1123Label)) } },
  cases(({ service }) => String(setFields(service?.port ?? {}, ['name', 'number'])), {
    '': missing('port name or number is required'),
    name: { service: { port: { name: format(portName) } } },
    number: { service: { port: { number: format(portNumber) } } },
    'name,number': refused('cannot set both port name & port number'),
  }),
];

const backend: Check<IngressBackend> = cases((both) => String(setFields(both, ['resource', 'service'])), {
  '': refused('resource or service backend is required'),
  resource: { resource: reference },
  service: serviceBackend,
  'resource,service': refused('cannot set both resource and service backends'),
});

const absolute: Check<string> = must((path) => path.startsWith('/'), 'must be an absolute path');

const normalPath: Check<string> = absentAs(
  '',
  absolute,
  format((path) => ['//', '/./', '/../', '%2f', '%2F'].filter((part) => path.includes(part)).map((part) => `must not contain '${part}'`)),
  format((path) => ['/..', '/.'].filter((end) => path.endsWith(end)).map((end) => `cannot end with '${end}'`)),
);

const httpPath: Check<HTTPIngressPath> = first({ pathType: ifAbsent(missing('pathType must be specified')) }, [
  cases(
    ({ pathType }) => pathType,
    { Exact: { path: normalPath }, Prefix: { path: normalPath }, ImplementationSpecific: { path: optional(absolute) } },
    { pathType: unsupported(['Exact', 'ImplementationSpecific', 'Prefix']) },
  ),
  { backend: absentAs({}, backend) },
]);

const http: Rules<IngressRule> = { http: { paths: required(each(httpPath)) } };
const isWildcard = (rule: IngressRule): boolean => rule.host?.includes('*') ?? false;

/** The context is the stored spec. Two rules do not apply to an Ingress that was stored before they existed. */
const specFields: Rules<IngressSpec, IngressSpec> = {
  defaultBackend: backend,
  rules: each(
    { host: optional(notAnIp, host) },
    when((rule, { context }) => !isWildcard(rule) || !context.rules?.some((stored) => isWildcard(stored) && !passes(http, stored)), http),
  ),
  tls: each({
    hosts: each(host),
    secretName: provided(
      ({ context }) => !context.tls?.some(({ secretName }) => secretName && !passes(subdomain, secretName)),
      optional(subdomain),
    ),
  }),
  ingressClassName: subdomain,
};

const spec: Rules<IngressSpec> = [
  must(
    ({ rules, defaultBackend }) => !isEmpty(rules) || defaultBackend !== undefined,
    'either `defaultBackend` or `rules` must be specified',
    () => null,
  ),
  using((_, { old = {} }) => old, specFields),
];

const CLASS = 'kubernetes.io/ingress.class';

const ingress: Rules<Ingress> = [
  { spec },
  when(
    ({ metadata, spec: { ingressClassName: name } = {} }) => name !== undefined && name !== (metadata.annotations?.[CLASS] ?? name),
    reportAt(
      ['annotations', CLASS],
      invalid('must match `ingressClassName` when both are specified', ({ metadata }) => metadata.annotations?.[CLASS]),
    ),
  ),
];

const update: UpdateRules<Ingress> = [metadataChange, metadataAsOnCreate, { spec }];
const status: UpdateRules<Ingress> = [metadataChange, { status: { loadBalancer: { ingress: balancerAddresses([]) } } }];

const ingressClass: Rules<IngressClass> = {
  spec: {
    controller: required(maxBytes(250), domainPrefixedPath),
    parameters: [
      reference,
      cases(
        ({ scope }) => scope,
        {
          Cluster: { namespace: forbidden("`parameters.scope` is set to 'Cluster'") },
          Namespace: { namespace: [ifAbsent(missing("`parameters.scope` is set to 'Namespace'")), format(dns1123Label)] },
        },
        { scope: unsupported(['Cluster', 'Namespace']) },
      ),
    ],
  },
};

const classUpdate: UpdateRules<IngressClass> = [metadataChange, { spec: { controller: absentAs('', immutable()) } }, asOnCreate];

export const validateIngress = (...args: Create<Ingress>): void => validateCreate(ingress, ...args);
export const validateIngressUpdate = (...args: Update<Ingress>): void => validateUpdate(update, ...args);
export const validateIngressStatusWrite = (...args: Update<Ingress>): void => validateUpdate(status, ...args);
export const validateIngressClass = (...args: Create<IngressClass>): void => validateCreate(ingressClass, ...args);
export const validateIngressClassUpdate = (...args: Update<IngressClass>): void => validateUpdate(classUpdate, ...args);

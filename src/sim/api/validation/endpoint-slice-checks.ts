// Validation for kinds/endpoint-slice.ts.
import type { DiscoveryEndpointPort, Endpoint, EndpointHints, EndpointSlice } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { isIpv4, parseIp } from './ip-address.ts';
import { validateEndpointIp, validateIp, validateLegacyIp } from './ip.ts';
import { immutable, validateLabels } from './metadata.ts';
import { dns1123Label, dns1123Subdomain, labelValue, qualifiedName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const addressTypes = ['FQDN', 'IPv4', 'IPv6'];
const protocols = ['SCTP', 'TCP', 'UDP'];
const limits = { topologyLabels: 16, addresses: 100, ports: 20_000, endpoints: 1000, hints: 8 };
const endpointsPath = new Path('endpoints');
const portsPath = new Path('ports');
const typePath = new Path('addressType');
const zoneLabel = 'topology.kubernetes.io/zone';

function validateDomain(name: string, path: Path, errors: Errors): void {
  if (name === '') {
    errors.required(path);
    return;
  }
  const domain = name.replace(/\.$/, '');
  const problems = dns1123Subdomain(domain);
  const labels = domain.split('.');
  if (problems.length > 0) errors.invalid(path, domain, problems.join(','));
  else if (labels.length < 2) errors.invalid(path, domain, 'should be a domain with at least two segments separated by dots');
  else {
    const bad = labels.find((label) => dns1123Label(label).length > 0);
    if (bad !== undefined) errors.invalid(path, bad, dns1123Label(bad).join(','));
  }
}

function validateAddress(address: string, type: string, path: Path, i: number, errors: Errors): void {
  if (type === 'FQDN') validateDomain(address, path.index(i), errors);
  if (type !== 'IPv4' && type !== 'IPv6') return;
  const count = errors.length;
  const check = type === 'IPv4' ? validateLegacyIp : validateIp;
  check(address, path.index(i), errors);
  if (errors.length > count) return;
  const ip = parseIp(address);
  if (ip === undefined || isIpv4(ip) !== (type === 'IPv4')) errors.invalid(path, address, `must be an ${type} address`);
  validateEndpointIp(address, path.index(i), errors);
}

function validateHintNames(
  list: readonly { readonly name: string }[],
  path: Path,
  rule: (name: string) => readonly string[],
  errors: Errors,
): boolean {
  if (list.length > limits.hints) {
    errors.tooMany(path, list.length, limits.hints);
    return false;
  }
  const seen = new Set<string>();
  list.forEach(({ name }, i) => {
    const at = path.index(i).child('name');
    if (seen.has(name)) errors.duplicate(at, name);
    seen.add(name);
    errors.invalidAll(at, name, rule(name));
  });
  return true;
}

function validateHints({ forZones = [], forNodes = [] }: EndpointHints, path: Path, errors: Errors): void {
  if (validateHintNames(forZones, path.child('forZones'), labelValue, errors))
    validateHintNames(forNodes, path.child('forNodes'), dns1123Subdomain, errors);
}

/** Caches endpoints that passed validation for an address type. They are immutable and shared between versions of a slice. */
const validatedEndpoints = new WeakMap<Endpoint, string>();

function validateEndpoint(endpoint: Endpoint, type: string, path: Path, errors: Errors): void {
  if (validatedEndpoints.get(endpoint) === type) return;
  const count = errors.length;
  const addresses = endpoint.addresses ?? [];
  const at = path.child('addresses');
  if (addresses.length === 0) errors.required(at, 'must contain at least 1 address');
  else if (addresses.length > limits.addresses) errors.tooMany(at, addresses.length, limits.addresses);
  addresses.forEach((address, i) => validateAddress(address, type, at, i, errors));
  if (endpoint.nodeName !== undefined) errors.invalidAll(path.child('nodeName'), endpoint.nodeName, dns1123Subdomain(endpoint.nodeName));
  const topology = endpoint.deprecatedTopology;
  if (topology !== undefined) {
    const size = Object.keys(topology).length;
    if (size > limits.topologyLabels) errors.tooMany(path.child('deprecatedTopology'), size, limits.topologyLabels);
    validateLabels(topology, path.child('deprecatedTopology'), errors);
    if (topology[zoneLabel] !== undefined)
      errors.internal(path.child('deprecatedTopology').key(zoneLabel), 'reserved key was not removed in conversion');
  }
  if (endpoint.hostname !== undefined) errors.invalidAll(path.child('hostname'), endpoint.hostname, dns1123Label(endpoint.hostname));
  if (endpoint.hints !== undefined) validateHints(endpoint.hints, path.child('hints'), errors);
  if (errors.length === count) validatedEndpoints.set(endpoint, type);
}

function validatePorts(ports: readonly DiscoveryEndpointPort[], errors: Errors): void {
  if (ports.length > limits.ports) {
    errors.tooMany(portsPath, ports.length, limits.ports);
    return;
  }
  const seen = new Set<string>();
  ports.forEach(({ name = '', protocol, appProtocol }, i) => {
    const at = portsPath.index(i);
    if (name !== '') errors.invalidAll(at.child('name'), name, dns1123Label(name));
    if (seen.has(name)) errors.duplicate(at.child('name'), name);
    seen.add(name);
    if (protocol === undefined) errors.required(at.child('protocol'));
    else if (!protocols.includes(protocol)) errors.notSupported(at.child('protocol'), protocol, protocols);
    if (appProtocol !== undefined) errors.invalidAll(at.child('appProtocol'), appProtocol, qualifiedName(appProtocol));
  });
}

function validateSlice(slice: EndpointSlice, old: EndpointSlice | undefined, errors: Errors): void {
  const type: string = slice.addressType ?? '';
  if (type === '') errors.required(typePath);
  else if (!addressTypes.includes(type)) errors.notSupported(typePath, type, addressTypes);
  validatePorts(slice.ports ?? [], errors);
  const endpoints = slice.endpoints ?? [];
  const count = errors.length;
  if (endpoints.length > limits.endpoints) errors.tooMany(endpointsPath, endpoints.length, limits.endpoints);
  else for (let i = 0; i < endpoints.length; i++) validateEndpoint(endpoints[i] as Endpoint, type, endpointsPath.index(i), errors);
  // Errors are ignored if the endpoints are unchanged.
  if (errors.length > count && old !== undefined && jsonEqual(old.endpoints ?? [], endpoints)) errors.list.length = count;
}

export function validateEndpointSliceCreate(slice: EndpointSlice, errors: Errors): void {
  validateSlice(slice, undefined, errors);
}

export function validateEndpointSliceUpdate(next: EndpointSlice, old: EndpointSlice, errors: Errors, checks: UpdateChecks): void {
  checks.names();
  validateSlice(next, old, errors);
  immutable(next.addressType, old.addressType, typePath, errors);
}

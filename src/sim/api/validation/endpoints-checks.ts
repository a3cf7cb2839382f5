// Validation for kinds/endpoints.ts.
import type { EndpointAddress, EndpointPort, EndpointSubset, Endpoints } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { validateEndpointIp, validateLegacyIp } from './ip.ts';
import { dns1123Label, dns1123Subdomain, portNumber, qualifiedName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const subsetsPath = new Path('subsets');
const protocols = ['SCTP', 'TCP', 'UDP'];

function validateAddress({ ip, hostname, nodeName }: EndpointAddress, path: Path, errors: Errors): void {
  validateLegacyIp(ip, path.child('ip'), errors);
  if (hostname) errors.invalidAll(path.child('hostname'), hostname, dns1123Label(hostname));
  if (nodeName !== undefined) errors.invalidAll(path.child('nodeName'), nodeName, dns1123Subdomain(nodeName));
  validateEndpointIp(ip, path.child('ip'), errors);
}

function validatePort({ name, port, protocol, appProtocol }: EndpointPort, needsName: boolean, path: Path, errors: Errors): void {
  if (name) errors.invalidAll(path.child('name'), name, dns1123Label(name));
  else if (needsName) errors.required(path.child('name'));
  errors.invalidAll(path.child('port'), port, portNumber(port));
  if (!protocol) errors.required(path.child('protocol'));
  else if (!protocols.includes(protocol)) errors.notSupported(path.child('protocol'), protocol, protocols);
  if (appProtocol !== undefined) errors.invalidAll(path.child('appProtocol'), appProtocol, qualifiedName(appProtocol));
}

function validateSubset({ addresses = [], notReadyAddresses = [], ports = [] }: EndpointSubset, path: Path, errors: Errors): void {
  if (addresses.length === 0 && notReadyAddresses.length === 0) errors.required(path, 'must specify `addresses` or `notReadyAddresses`');
  addresses.forEach((address, i) => validateAddress(address, path.child('addresses').index(i), errors));
  notReadyAddresses.forEach((address, i) => validateAddress(address, path.child('notReadyAddresses').index(i), errors));
  ports.forEach((port, i) => validatePort(port, ports.length > 1, path.child('ports').index(i), errors));
}

/** Validates the subsets only if they changed, so that existing invalid subsets are still accepted. */
function validateSubsets(next: Endpoints, old: Endpoints, errors: Errors): void {
  if (!jsonEqual(next.subsets ?? [], old.subsets ?? []))
    next.subsets?.forEach((subset, i) => validateSubset(subset, subsetsPath.index(i), errors));
}

export function validateEndpointsCreate({ subsets }: Endpoints, errors: Errors): void {
  subsets?.forEach((subset, i) => validateSubset(subset, subsetsPath.index(i), errors));
}

export function validateEndpointsUpdate(next: Endpoints, old: Endpoints, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  checks.names();
  validateSubsets(next, old, errors);
}

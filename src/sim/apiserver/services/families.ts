// The IP families of a Service, in a cluster that has only IPv4.
import type { Service, ServiceSpec } from '../../api/generated/types.ts';
import { StatusError, invalid } from '../../api/status.ts';
import { Errors } from '../../api/validation/field.ts';
import { isIpv4, parseIp } from '../../api/validation/ip-address.ts';
import { validateClusterIps } from '../../api/validation/service.ts';
import { withSpec } from './spec.ts';

const POLICY = 'spec.ipFamilyPolicy';

/** Fills in `ipFamilyPolicy` and `ipFamilies`. Throws StatusError (422) if the cluster cannot give what the Service asks for. */
export function withFamilies(service: Service, old: Service | undefined): Service {
  const { spec = {} } = service;
  if (spec.type === 'ExternalName') return service;
  // A headless Service without a selector gets no address from the cluster, so it may have any family.
  const isFree = spec.clusterIP === 'None' && Object.keys(spec.selector ?? {}).length === 0;
  const ipFamilyPolicy = spec.ipFamilyPolicy ?? old?.spec?.ipFamilyPolicy ?? (isFree ? 'RequireDualStack' : 'SingleStack');
  const asked = { ...spec, ipFamilyPolicy };
  const errors = new Errors();
  validateClusterIps(asked, old?.spec?.clusterIPs ?? [], errors);
  if (errors.length === 0) checkAddresses(asked, errors);
  if (errors.length === 0 && !isFree) checkIpv4Only(asked, errors);
  if (errors.length > 0) throw new StatusError(invalid('', 'Service', service.metadata.name ?? '', errors.list));
  const [first = 'IPv4', ...others] = spec.ipFamilies ?? [];
  if (isFree && ipFamilyPolicy !== 'SingleStack' && others.length === 0) others.push(first === 'IPv4' ? 'IPv6' : 'IPv4');
  return withSpec(service, { ipFamilyPolicy, ipFamilies: [first, ...others] });
}

function checkAddresses({ ipFamilyPolicy, clusterIPs = [], ipFamilies = [] }: ServiceSpec, errors: Errors): void {
  for (const [what, list] of Object.entries({ 'cluster IPs': clusterIPs, 'IP families': ipFamilies }))
    if (ipFamilyPolicy === 'SingleStack' && list.length === 2)
      errors.invalid(POLICY, ipFamilyPolicy, `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`);
  clusterIPs.map(parseIp).forEach((ip, i) => {
    if (ip && !isIpv4(ip) && i >= ipFamilies.length)
      errors.invalid(`spec.clusterIPs[${i}]`, clusterIPs, 'IPv6 is not configured on this cluster');
  });
}

function checkIpv4Only({ ipFamilyPolicy, ipFamilies = [] }: ServiceSpec, errors: Errors): void {
  if (ipFamilyPolicy === 'RequireDualStack')
    errors.invalid(POLICY, ipFamilyPolicy, 'this cluster is not configured for dual-stack services');
  for (const [i, family] of ipFamilies.entries())
    if (family !== 'IPv4') errors.invalid(`spec.ipFamilies[${i}]`, family, 'not configured on this cluster');
}

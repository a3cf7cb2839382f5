// Chooses a Service's IP families. The cluster has only IPv4.
import type { Service, ServiceSpec } from '../../api/generated/types.ts';
import { invalid as invalidStatus, StatusError } from '../../api/status.ts';
import type { Rules } from '../../api/validation/engine.ts';
import { validate } from '../../api/validation/engine.ts';
import { collect } from '../../api/validation/metadata.ts';
import { each, first, invalid, must, when } from '../../api/validation/rules.ts';
import { addresses, familyOf } from '../../api/validation/service-addresses.ts';
import { withSpec } from './spec.ts';

/** A headless Service without a selector gets no addresses from the cluster, so it may have any family. */
const allowsAnyFamily = ({ clusterIP, selector = {} }: ServiceSpec): boolean => clusterIP === 'None' && Object.keys(selector).length === 0;

const singleStackHasOne = (list: 'clusterIPs' | 'ipFamilies', noun: string): Rules<ServiceSpec> =>
  when((spec) => spec.ipFamilyPolicy === 'SingleStack' && spec[list]?.length === 2, {
    ipFamilyPolicy: invalid(`must be 'RequireDualStack' or 'PreferDualStack' when multiple ${noun} are specified`),
  });

const servable: Rules<Service> = {
  spec: first(
    addresses,
    [
      singleStackHasOne('clusterIPs', 'cluster IPs'),
      singleStackHasOne('ipFamilies', 'IP families'),
      {
        clusterIPs: each(
          must(
            (address, { parent, index }) => familyOf(address) === 'IPv4' || parent.ipFamilies?.[index] !== undefined,
            'IPv6 is not configured on this cluster',
            (_, { parent }) => parent.clusterIPs,
          ),
        ),
      },
    ],
    when((spec) => !allowsAnyFamily(spec), {
      ipFamilyPolicy: must((policy) => policy !== 'RequireDualStack', 'this cluster is not configured for dual-stack services'),
      ipFamilies: each(must((family) => family === 'IPv4', 'not configured on this cluster')),
    }),
  ),
};

/** Fills in the policy and the families. Throws StatusError if the cluster cannot serve them. */
export function withFamilies(service: Service, old: Service | undefined): Service {
  const { spec = {} } = service;
  if (spec.type === 'ExternalName') return service;
  const ipFamilyPolicy = spec.ipFamilyPolicy ?? old?.spec?.ipFamilyPolicy ?? (allowsAnyFamily(spec) ? 'RequireDualStack' : 'SingleStack');
  const errors = collect((found) => validate(servable, withSpec(service, { ipFamilyPolicy }), found, { old }));
  if (errors.length > 0) throw new StatusError(invalidStatus('', 'Service', service.metadata.name ?? '', errors));
  const given = spec.ipFamilies?.length ? spec.ipFamilies : (['IPv4'] as const);
  const hasBoth = allowsAnyFamily(spec) && ipFamilyPolicy !== 'SingleStack';
  return withSpec(service, { ipFamilyPolicy, ipFamilies: hasBoth ? [...new Set([...given, 'IPv4', 'IPv6'] as const)] : given });
}

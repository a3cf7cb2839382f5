// States where Services, Ingresses and routes lead, when no finding stops them.
import { lacksIngressController } from '#protocol/diagnosis.ts';
import type { EndpointSlice, Ingress, Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { done, listOf } from '../outcome.ts';
import { missingControllers } from './control-plane.ts';
import { hasChanged, nameOf, named, namespaceOf } from './ending.ts';
import type { Meaning } from './ending.ts';
import { failureOutcome } from './finding-outcome.ts';
import { formatSelector, selectorOfLabels } from '#sim/api/selectors.ts';

const SERVICE_LABEL = 'kubernetes.io/service-name';

function readyEndpoints(cluster: ClusterReader, service: Service): number {
  const slices = (cluster.list('endpointslices', namespaceOf(service)) as readonly EndpointSlice[]).filter(
    ({ metadata }) => metadata.labels?.[SERVICE_LABEL] === nameOf(service),
  );
  const ready = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
  return new Set(ready.map(({ addresses, targetRef }) => targetRef?.uid ?? addresses[0])).size;
}

export const serviceMeaning: Meaning<Service> = (subject, ending) => {
  const { object } = subject;
  const { type, externalName = '', selector = {}, clusterIP, ports = [], sessionAffinity } = object.spec ?? {};
  const count = readyEndpoints(ending.cluster, object);
  const params = { name: nameOf(object), count };
  if (type === 'ExternalName') return done('service_alias', { ...params, host: externalName });
  if (Object.keys(selector).length === 0) return done(count > 0 ? 'service_manual' : 'service_noSelector', params);
  const absent = missingControllers(ending);
  if (absent) return absent;
  if (count === 0) return done('service_selectsNothing', { ...params, selector: formatSelector(selectorOfLabels(selector)) });
  if (sessionAffinity === 'ClientIP' && hasChanged(subject, ({ spec }) => spec?.sessionAffinity)) return done('service_sticky', params);
  if (clusterIP === 'None') return done('service_headless', params);
  const { ip, hostname = '' } = object.status?.loadBalancer?.ingress?.[0] ?? {};
  if (type === 'LoadBalancer') return done('service_balancer', { ...params, address: ip ?? hostname });
  return type === 'NodePort' ? done('service_nodePort', { ...params, port: ports[0]?.nodePort ?? 0 }) : done('doneService', params);
};

/** Describes hand-written Endpoints or an EndpointSlice by the Service that they belong to. */
export const endpointsMeaning: Meaning = ({ object }, ending) => {
  const name = object.kind === 'Endpoints' ? nameOf(object) : object.metadata.labels?.[SERVICE_LABEL];
  const service = ending.cluster.get(`/registry/services/specs/${namespaceOf(object)}/${name}`) as Service | undefined;
  return service
    ? (failureOutcome(ending, service) ?? serviceMeaning({ object: service, before: service, written: service }, ending))
    : done('service_unclaimed', named(object));
};

export const ingressMeaning: Meaning<Ingress> = ({ object }, { diagnosis }) => {
  if (diagnosis.of(object).some(lacksIngressController)) return done('ingress_noController', { name: nameOf(object), variant: 'stored' });

  const { spec, status } = object;
  const address = status?.loadBalancer?.ingress?.[0]?.ip;
  const params = { name: nameOf(object) };
  const backends = [...(spec?.rules ?? []).flatMap(({ http }) => http?.paths.map(({ backend }) => backend) ?? []), spec?.defaultBackend];
  const services = listOf(backends.flatMap((backend) => backend?.service?.name ?? []));
  return done('ingress_routes', { ...params, services, ...(address ? { address } : { variant: 'unpublished' }) });
};

/** Describes an IngressClass by the first Ingress that names it. */
export const ingressClassMeaning: Meaning = ({ object }, ending) => {
  const ingress = (ending.cluster.listAll('ingress') as readonly Ingress[]).find(({ spec }) => spec?.ingressClassName === nameOf(object));
  if (!ingress) return done('object_namedByOthers', { ...named(object), count: 1 });
  return failureOutcome(ending, ingress) ?? ingressMeaning({ object: ingress, before: ingress, written: ingress }, ending);
};

interface Gateway extends ApiObject {
  readonly status?: { readonly addresses?: readonly { readonly value: string }[] };
}

interface Route extends ApiObject {
  readonly spec?: { readonly rules?: readonly { readonly backendRefs?: readonly { readonly name: string; readonly weight?: number }[] }[] };
}

export const gatewayMeaning: Meaning<Gateway> = ({ object }) =>
  done('gateway_listens', { ...named(object), address: object.status?.addresses?.[0]?.value ?? '' });

export const routeMeaning: Meaning<Route> = ({ object }) => {
  const rules = (object.spec?.rules ?? []).map(({ backendRefs = [] }) => backendRefs);
  const backends = rules.flatMap((refs) => {
    const total = refs.reduce((sum, { weight = 1 }) => sum + weight, 0);
    return refs.map(({ name, weight = 1 }) => (refs.length > 1 ? `${name} (${Math.round((100 * weight) / (total || 1))}%)` : name));
  });
  return done('gateway_routes', { ...named(object), services: listOf(backends) });
};

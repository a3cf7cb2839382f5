// Service environment variables (models pkg/kubelet/envvars). Containers started before a Service was created do not get them.
import type { Service, ServicePort } from '../../api/generated/types.ts';
import type { Variable } from '../../wire/cri.ts';
import type { KubeletState } from './state.ts';

/** Every pod gets this Service's variables, regardless of its namespace. */
const KUBERNETES_SERVICE = 'default/kubernetes';

const toVariableName = (name: string): string => name.replaceAll('-', '_').toUpperCase();

/**
 * Returns the variables for a namespace's Services, or only for the kubernetes Service if service links are off. Cached until a Service
 * changes.
 */
export function serviceVariables(state: KubeletState, namespace: string, links: boolean): readonly Variable[] {
  const key = links ? namespace : '';
  const known = state.serviceVariables.get(key);
  if (known) return known;
  const services = [...(state.client.informers.get('services')?.objects ?? [])] as [string, Service][];
  const variables = services
    .filter(
      ([name, { spec }]) =>
        (name === KUBERNETES_SERVICE || (links && name.startsWith(`${namespace}/`))) && (spec?.clusterIP ?? 'None') !== 'None',
    )
    .flatMap(([, service]) => variablesOf(service));
  state.serviceVariables.set(key, variables);
  return variables;
}

function variablesOf({ metadata, spec }: Service): readonly Variable[] {
  const { clusterIP = '', ports = [] } = spec ?? {};
  const prefix = toVariableName(metadata.name ?? '');
  const first = ports[0]?.port ?? 0;
  return [
    { name: `${prefix}_SERVICE_HOST`, value: clusterIP },
    { name: `${prefix}_SERVICE_PORT`, value: String(first) },
    ...ports
      .filter(({ name = '' }) => name !== '')
      .map(({ name = '', port }) => ({ name: `${prefix}_SERVICE_PORT_${toVariableName(name)}`, value: String(port) })),
    ...ports.flatMap((port, i) => linksOf(prefix, clusterIP, port, i === 0)),
  ];
}

/** Builds the legacy Docker link variables. */
function linksOf(prefix: string, address: string, { port, protocol = 'TCP' }: ServicePort, isFirst: boolean): readonly Variable[] {
  const name = `${prefix}_PORT_${port}_${protocol}`;
  const url = `${protocol.toLowerCase()}://${address}:${port}`;
  return [
    ...(isFirst ? [{ name: `${prefix}_PORT`, value: url }] : []),
    { name, value: url },
    { name: `${name}_PROTO`, value: protocol.toLowerCase() },
    { name: `${name}_PORT`, value: String(port) },
    { name: `${name}_ADDR`, value: address },
  ];
}

// Works out where visitors connect to reach a Service or an Ingress.
import type { Ingress, Node, Service } from '../../api/generated/types.ts';

/** An address and port through which visitors reach their target. */
export interface Entrance {
  /** The name or address to dial. Undefined while there is none. */
  readonly address: string | undefined;
  readonly port: number;
  /** The node on which the connection starts. Undefined if it comes from outside the cluster. */
  readonly node: string | undefined;
  readonly host: string;
  readonly path: string;
  readonly isSecure: boolean;
  /** The name of the Service that should answer. */
  readonly service: string;
  /** Each node uses only its own endpoints. */
  readonly isNodeLocal: boolean;
}

const HTTP = 80;
const HTTPS = 443;

/** Returns a Service's load balancer or node port. If it has neither, visitors act as in-cluster clients on `node`. */
export function serviceEntrance({ metadata: { name = '', namespace }, spec, status }: Service, node: Node | undefined): Entrance {
  const { port = HTTP, nodePort } = spec?.ports?.find(({ protocol = 'TCP' }) => protocol === 'TCP') ?? {};
  const common = { host: name, path: '/', isSecure: false, service: name, isNodeLocal: spec?.externalTrafficPolicy === 'Local' };
  const balancer = status?.loadBalancer?.ingress?.[0]?.ip;
  if (balancer !== undefined) return { ...common, address: balancer, port, node: undefined };
  if (nodePort !== undefined) return { ...common, address: node?.status?.addresses?.[0]?.address, port: nodePort, node: undefined };
  const address = node && `${name}.${namespace}.svc.cluster.local`;
  return { ...common, address, port, node: node?.metadata.name, isNodeLocal: spec?.internalTrafficPolicy === 'Local' };
}

/** Returns one entrance for each Service of an Ingress: the first rule that leads to it. */
export function ingressEntrances({ spec, status }: Ingress): readonly Entrance[] {
  const address = status?.loadBalancer?.ingress?.[0]?.ip;
  const rules = [
    ...(spec?.rules ?? []).flatMap(({ host, http }) => (http?.paths ?? []).map(({ path, backend }) => ({ host, path, backend }))),
    ...(spec?.defaultBackend ? [{ host: undefined, path: '/', backend: spec.defaultBackend }] : []),
  ];
  const entrances = new Map<string, Entrance>();
  for (const { host, path = '/', backend } of rules) {
    const service = backend.service?.name ?? '';
    if (entrances.has(service)) continue;
    const isSecure = host !== undefined && spec?.tls?.some(({ hosts }) => hosts?.includes(host)) === true;
    entrances.set(service, {
      address,
      port: isSecure ? HTTPS : HTTP,
      node: undefined,
      host: host?.replace('*', 'www') ?? address ?? '',
      // If the path is a regular expression, request only its literal prefix.
      path: /^[^(*?[$]*/.exec(path)?.[0] || '/',
      isSecure,
      service,
      isNodeLocal: false,
    });
  }
  return [...entrances.values()];
}

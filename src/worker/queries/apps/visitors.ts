// Adds the Visitors cards to the Apps view, and marks the Services and Ingresses that can get one.
import { serviceEntrance } from '#sim/addons/visitors/entrances.ts';
import { targetKey } from '#sim/addons/visitors/index.ts';
import { isConditionTrue } from '#sim/api/conditions.ts';
import type { Ingress, Node, Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Graph } from './graph.ts';
import { visitorGroups } from '../../reading/visitors.ts';
import { visitorsKey } from '../traffic/cluster.ts';

const HTTP_PORT = 80;

interface GatewayStatus {
  readonly status?: { readonly addresses?: readonly { readonly value?: string }[] };
}

function outsideAddressOf(object: ApiObject, node: Node | undefined): string | undefined {
  if (object.kind === 'Service') {
    const { address, port } = serviceEntrance(object as Service, node);
    return address && (port === HTTP_PORT ? address : `${address}:${port}`);
  }
  if (object.kind !== 'Ingress') return (object as GatewayStatus).status?.addresses?.[0]?.value;

  const { spec, status } = object as Ingress;
  return spec?.rules?.find(({ host }) => host)?.host ?? status?.loadBalancer?.ingress?.[0]?.ip;
}

/** Gives each way in the address that a visitor would type. */
export function addOutsideAddresses(graph: Graph): void {
  const nodes = graph.cluster.list('Node').map(({ object }) => object as Node);
  const node = nodes.find(({ status }) => isConditionTrue(status?.conditions, 'Ready'));

  for (const { key, object } of graph.shown) {
    const { role, address } = graph.objects.get(key) ?? {};
    if (role === 'entry' || address?.entrance !== undefined) graph.update(key, { outsideAddress: outsideAddressOf(object, node) });
  }
}

export function addVisitors(graph: Graph): void {
  const groups = visitorGroups(graph.cluster.kernel);
  for (const { key, object, order } of graph.shown) {
    const { kind, metadata } = object;
    const { namespace = '', name = '' } = metadata;
    if ((kind !== 'Service' && kind !== 'Ingress') || key !== targetKey({ kind, namespace, name })) continue;
    const group = groups.get(key);
    const targetPort = kind === 'Service' ? (object as Service).spec?.ports?.[0]?.targetPort : undefined;
    graph.update(key, { acceptsVisitors: !group, targetPort });
    if (!group) continue;
    const id = visitorsKey(key);
    const visitors = { target: key, kind, rate: group.rate } as const;
    // The card comes just before its target, so that it is drawn above it if they share a column.
    graph.objects.set(id, {
      key: id,
      kind: 'Visitors',
      namespace,
      name,
      role: 'entry',
      workload: '',
      order: order - 0.5,
      facts: [],
      visitors,
    });
    graph.link(id, key, 'routes', group.rate > 0 ? 'ok' : 'idle');
  }
}

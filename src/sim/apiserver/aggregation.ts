// Aggregated API groups (models kube-aggregator). Requests are authenticated and authorized here, then proxied to a backend.
import { apiVersionOf } from '../api/meta.ts';
import { BACKEND_ANNOTATION } from '../api/metrics.ts';
import type { ActorId, Context } from '../kernel/actor.ts';
import { METRICS_SERVER } from '../wire/actors.ts';
import type { AggregatedRequest, AggregatedResponse } from '../wire/api.ts';
import type { EtcdWatchEvent } from '../wire/etcd.ts';
import type { Call } from './call.ts';
import type { Catalog, ResourceEntry } from './catalog.ts';
import { record, resumeCall } from './call.ts';
import { registerPending, explainWaiting, finish } from './server.ts';
import type { Server } from './server.ts';

const entry = (name: string, kind: string, namespaced: boolean): ResourceEntry => ({
  name,
  singularName: '',
  namespaced,
  kind,
  verbs: ['get', 'list'],
});

interface Backend {
  readonly actor: ActorId;
  readonly group: string;
  readonly version: string;
  readonly resources: readonly ResourceEntry[];
}
/** The actor that serves each group version, in place of an APIService. The group is only served while the actor exists. */
const BACKENDS: readonly Backend[] = [
  {
    actor: METRICS_SERVER,
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    resources: [entry('nodes', 'NodeMetrics', false), entry('pods', 'PodMetrics', true)],
  },
];

const PROXY_US = 200;

/** The actor that serves a group version, if it exists. */
export function backendOf(group: string, version: string, ctx: Context): ActorId | undefined {
  const actor = BACKENDS.find((backend) => backend.group === group && backend.version === version)?.actor;
  return actor !== undefined && ctx.exists(actor) ? actor : undefined;
}

/** Starts or stops the backend that a changed APIService names in its annotation. This stands in for the backend's pod. */
export function followBackends({ events }: EtcdWatchEvent, ctx: Context): void {
  for (const { type, kv, previous } of events) {
    const named = (type === 'DELETE' ? previous : kv)?.value.metadata.annotations?.[BACKEND_ANNOTATION];
    const backend = BACKENDS.find(({ actor, group, version }) => actor === named && kv.key.endsWith(`/apiservices/${version}.${group}`));
    if (!backend) continue;
    if (type === 'DELETE') ctx.halt(backend.actor);
    else if (!ctx.exists(backend.actor)) ctx.spawn(backend.actor, { isRegistered: true });
  }
}

/** Adds the resources of running backends to the discovery catalog. */
export function withBackends(catalog: Catalog, ctx: Context): Catalog {
  const there = BACKENDS.filter(({ actor }) => ctx.exists(actor));
  if (there.length === 0) return catalog;
  return {
    ...catalog,
    groups: [...catalog.groups, ...there.map(({ group, version }) => ({ name: group, versions: [version] }))],
    resources: {
      ...catalog.resources,
      ...Object.fromEntries(there.map(({ group, version, resources }) => [apiVersionOf(group, version), resources])),
    },
  };
}

export function forwardToBackend(server: Server, call: Call, backend: ActorId, ctx: Context): void {
  const message: AggregatedRequest = {
    type: 'aggregated-request',
    id: registerPending(server, { step: 'aggregated', call }, ctx),
    request: call.request,
  };
  ctx.send(backend, message, PROXY_US);
  record(call, { stage: 'etcd', outcome: 'skipped', code: 'passedOn', params: { to: backend } });
  explainWaiting(call, ctx);
}

export function onAggregatedResponse(server: Server, { id, code, body }: AggregatedResponse, ctx: Context): void {
  const pending = server.pending.get(id)?.pending;
  server.pending.delete(id);
  if (pending?.step === 'aggregated') finish(server, resumeCall(pending.call), code, body, 0, ctx);
}

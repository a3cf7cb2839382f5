// /metrics and /metrics/slis in Prometheus text format. Covers the real server's metrics that can be derived from current state.
import { MEDIA_TYPE, metricText } from '#lib/kubernetes/prometheus.ts';
import type { Labels, Sample } from '#lib/kubernetes/prometheus.ts';
import { featureGatesText } from '../api/feature-metrics.ts';
import { PARTIAL_METRICS } from '../net/diagnostics.ts';
import { healthChecks } from './discovery.ts';
import type { Document } from './documents.ts';
import { dumpPriorityLevels, flowControlMetrics } from './flow-control/report.ts';
import type { Server } from './server.ts';
import { buildInfo } from '../api/version.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';

/** Returns the response for a path under /metrics or /debug, or undefined for other paths. */
export function metricsAt(path: string, server: Server): Document | undefined {
  if (path === '/debug/api_priority_and_fairness/dump_priority_levels')
    return { code: 200, body: { plainText: dumpPriorityLevels(server.flowControl) } };
  const text = path === '/metrics' ? serverMetrics(server) : path === '/metrics/slis' ? healthMetrics() : undefined;
  return text === undefined ? undefined : { code: 200, body: { plainText: text, mediaType: MEDIA_TYPE } };
}

function serverMetrics(server: Server): string {
  const objects = [...server.caches.values()].map(({ resource: { group, resource, name }, size }) => ({ group, resource, name, size }));
  const help = 'Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.';
  return [
    flowControlMetrics(server.flowControl),
    metricText(
      'gauge',
      'apiserver_longrunning_requests',
      '[STABLE] Gauge of all active long-running apiserver requests broken out by verb, group, version, resource, scope and component. Not all requests are tracked this way.',
      watches(server),
    ),
    metricText(
      'gauge',
      'apiserver_resource_objects',
      `[ALPHA] ${help}`,
      objects.map(({ group, resource, size }) => ({ labels: { group, resource }, value: size })),
    ),
    metricText(
      'gauge',
      'apiserver_storage_objects',
      `[STABLE] (Deprecated since 1.34.0) [DEPRECATED, consider using apiserver_resource_objects instead] ${help}`,
      objects.map(({ name, size }) => ({ labels: { resource: name }, value: size })),
    ),
    buildInfo(kubernetesOf(server.config.options)),
    featureGatesText(),
    server.config.hasNotes ? PARTIAL_METRICS : '',
  ].join('');
}

/** Counts open watches by resource. */
function watches(server: Server): readonly Sample[] {
  const counts = new Map<string, { readonly labels: Labels; value: number }>();
  for (const { prefix, watcher } of server.watches.values()) {
    const resource = watcher.view ?? server.caches.get(prefix)?.resource;
    if (!resource) continue;
    const scope = watcher.name !== '' ? 'resource' : watcher.namespace !== '' ? 'namespace' : 'cluster';
    const labels = {
      component: 'apiserver',
      group: resource.group,
      resource: resource.resource,
      scope,
      subresource: '',
      verb: 'WATCH',
      version: resource.kind.version,
    };
    const key = `${labels.group}/${labels.version}/${labels.resource}/${scope}`;
    const known = counts.get(key);
    if (known) known.value++;
    else counts.set(key, { labels, value: 1 });
  }
  return [...counts.values()];
}

/** All checks report success, because they can only fail before the server responds at all. */
function healthMetrics(): string {
  const samples = (['healthz', 'livez', 'readyz'] as const).flatMap((type) =>
    ['ping', ...healthChecks(type)].map((name) => ({ labels: { name, type }, value: 1 })),
  );
  return metricText('gauge', 'kubernetes_healthcheck', '[STABLE] This metric records the result of a single healthcheck.', samples);
}

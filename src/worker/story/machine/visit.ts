// The outcome of a visit in the browser.
import { portOf } from '#lib/base/web-address.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { Node } from '#sim/api/generated/types.ts';
import { namesHost } from '#workstation/browser/hosts.ts';
import type { Visit } from '#workstation/browser/state.ts';
import { NetworkState } from '../../connections/network-state.ts';
import { followCalls } from '../../connections/tiers.ts';
import { pageFilesNote } from '../../diagnosis/network/page-files.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { browserOf, isFailedVisit } from '../../reading/browser.ts';
import { entriesOf, internalTarget } from '../../reading/visits.ts';
import { type Outcome, about, done } from '../outcome.ts';
import { problem } from './command.ts';
import { balancerFailure, hopFailure } from './requests.ts';
import { tierFailure, tierPathOf, tierSuccess } from './tiers.ts';

function success(cluster: ClusterReader, { url, pod, status, waypoints }: Visit): Outcome {
  const tiers = tierSuccess(cluster, followCalls(cluster, waypoints, status));
  if (tiers) return done('visit_answered', tiers.params, tiers.workloads);
  if (!pod) return done('request_status', { host: new URL(url).host, status });
  const endpoints =
    waypoints.flatMap((each) => (each.type === 'connection' || each.type === 'proxy' ? (each.endpoints ?? []) : [])).at(-1) ?? 1;
  const params = { pod: pod.metadata.name ?? '', node: pod.spec?.nodeName ?? '', count: endpoints };
  return done('visit_answered', params, [workloadOf(pod)]);
}

/** Gives the address to use in place of a node's name, which the browser's network does not know. */
function nodeNameFailure(cluster: ClusterReader, url: URL): Outcome | undefined {
  const node = cluster.get(`/registry/minions/${url.hostname}`) as Node | undefined;
  const address = node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (address === undefined) return undefined;

  const meant = new URL(url);
  meant.hostname = address;
  return problem('visit_unknownHost', { host: url.hostname, address: meant.href, variant: 'node' });
}

/** Explains an address that leads nowhere from outside the cluster. */
function addressFailure(cluster: ClusterReader, { url, error }: Visit): Outcome | undefined {
  if (error !== 'unresolved' && error !== 'timeout') return undefined;
  const { hostname: host } = new URL(url);

  const wrongPort = balancerFailure(cluster.kernel, { host, port: portOf(new URL(url)) });
  if (wrongPort) return wrongPort;

  const entry = entriesOf(cluster).find((each) => namesHost(each, host));
  if (entry) return error === 'unresolved' ? problem('visit_noAddress', { host, entry: entry.object.kind }) : undefined;

  const target = internalTarget(cluster, host);
  const variant = target?.kind === 'Pod' ? 'pod' : error === 'unresolved' ? 'name' : '';
  if (target) return problem('visit_internal', { host, target: target.metadata.name ?? '', variant });
  return error === 'unresolved' ? (nodeNameFailure(cluster, new URL(url)) ?? problem('visit_unknownHost', { host })) : undefined;
}

export function visitFailure(cluster: ClusterReader, visit: Visit): Outcome {
  const { url, error, status, pod, requestId, waypoints } = visit;
  const { host, hostname } = new URL(url);
  if (error === 'redirects' || error === 'notTls' || error === 'empty') return problem(`visit_${error}`, { host });
  const hasReachedServer = waypoints.some((each) => each.type !== 'connection' || each.pod !== undefined || each.service !== undefined);
  if (error === 'refused' && !hasReachedServer && /^(?:localhost|127\.)/.test(hostname)) return problem('visit_noListener', { host });

  const tiers = tierFailure(cluster, followCalls(cluster, waypoints, status));
  if (tiers) return about(problem('request_podError', { host, status, variant: 'visit' }), tiers.workloads, tiers.params);

  const state = new NetworkState(cluster.kernel);
  const connection = state.connections.findLast(({ request }) => request.outside === KUBECTL && request.requestId === requestId);
  const known = addressFailure(cluster, visit) ?? (connection && hopFailure(state, connection, status));
  if (known) return known;

  const last = waypoints.at(-1);
  const refusing = last?.type === 'connection' && !last.isAnswered ? last : undefined;
  if (refusing?.pod !== undefined && error !== 'timeout')
    return problem('visit_podSilent', { pod: refusing.pod.split('/')[1] ?? '', port: refusing.port ?? '' });
  if (error) return problem(`request_${error}`, { host });
  return pod ? problem('request_podError', { pod: pod.metadata.name ?? '', status }) : problem('request_serverError', { host, status });
}

/** Describes a page whose files its Ingress does not route. */
export function missingFiles(finding: Finding | undefined): Outcome | undefined {
  return finding?.cause?.code === 'ingressPageFiles' ? problem('visit_filesOutside', finding.cause.params) : undefined;
}

/** Describes the browser's last visit. Undefined if none has ended. */
export function visitOutcome(cluster: ClusterReader): Outcome | undefined {
  const { page, isRepeating } = browserOf(cluster.kernel) ?? {};
  if (!page) return undefined;
  const { visit } = page;
  if (isRepeating) return isFailedVisit(visit) ? visitFailure(cluster, visit) : done('visit_repeats', { host: new URL(visit.url).host });

  const outcome = isFailedVisit(visit)
    ? visitFailure(cluster, visit)
    : (missingFiles(pageFilesNote(cluster, page)) ?? success(cluster, visit));
  const path = tierPathOf(cluster, visit, followCalls(cluster, visit.waypoints, visit.status));
  return { ...outcome, path: { ...path, isOfVisit: true } };
}

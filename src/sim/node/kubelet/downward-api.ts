// The downward API: exposes pod fields and container resources to containers.
import type { Container, ResourceFieldSelector } from '../../api/generated/types.ts';
import { milliValue, value } from '../../api/quantity.ts';
import { internalIpOf } from '../args.ts';
import { isStatic } from './mirror-pods.ts';
import type { KubeletState, PodWorker } from './state.ts';

/** Resolves a field path. For labels and annotations, returns one value, or all entries one per line. */
export function fieldOf(state: KubeletState, { pod, sandbox, status }: PodWorker, path: string): string {
  const { args, nodeName } = state;
  const { metadata, spec } = pod;
  const [, map = '', key = ''] = /^metadata\.(labels|annotations)(?:\['(.*)'\])?$/s.exec(path) ?? [];
  if (map !== '') {
    // The kubelet annotates its own copy of the pod with the config source and the time it was first seen.
    const noted = { 'kubernetes.io/config.seen': status?.startTime ?? '', 'kubernetes.io/config.source': 'api' };
    const annotations = isStatic(state, pod) ? metadata.annotations : { ...metadata.annotations, ...noted };
    const members: Readonly<Record<string, string>> = (map === 'labels' ? metadata.labels : annotations) ?? {};
    if (key !== '') return members[key] ?? '';
    return Object.keys(members)
      .sort()
      .map((name) => `${name}=${JSON.stringify(members[name])}\n`)
      .join('')
      .trimEnd();
  }
  switch (path) {
    case 'metadata.name':
      return metadata.name ?? '';
    case 'metadata.namespace':
      return metadata.namespace ?? '';
    case 'metadata.uid':
      return metadata.uid ?? '';
    case 'spec.nodeName':
      return nodeName;
    case 'spec.serviceAccountName':
      return spec?.serviceAccountName ?? '';
    case 'status.hostIP':
    case 'status.hostIPs':
      return internalIpOf(args.index);
    case 'status.podIP':
    case 'status.podIPs':
      return spec?.hostNetwork === true ? internalIpOf(args.index) : (sandbox?.ip ?? '');
    default:
      return '';
  }
}

/** Returns a request or limit in units of the divisor, rounded up. A missing limit defaults to the node's allocatable. */
export function resourceOf(
  { node }: KubeletState,
  container: Container | undefined,
  { resource, divisor = 1 }: ResourceFieldSelector,
): string {
  const [kind, name = ''] = resource.split(/\.(.*)/s);
  const amount =
    kind === 'limits'
      ? (container?.resources?.limits?.[name] ?? node?.status?.allocatable?.[name])
      : container?.resources?.requests?.[name];
  const unit = value(divisor) === 0 && milliValue(divisor) === 0 ? 1 : divisor;
  return String(Math.ceil(name === 'cpu' ? milliValue(amount ?? 0) / milliValue(unit) : value(amount ?? 0) / value(unit)));
}

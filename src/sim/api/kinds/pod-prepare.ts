// What is stored of a pod that is created, resized or given ephemeral containers.
import { change, mapItems } from '../defaults/fill.ts';
import type { Container, LabelSelector, Pod, PodAffinity, PodAffinityTerm, PodSpec } from '../generated/types.ts';
import { restoreFields, resetMetaForStatus } from './define.ts';

/** Converts matchLabelKeys and mismatchLabelKeys to selector requirements, using the pod's own label values. */
function withLabelKeys(
  selector: LabelSelector | undefined,
  labels: Readonly<Record<string, string>>,
  keys: readonly string[],
  operator: 'In' | 'NotIn',
): LabelSelector | undefined {
  const added = keys.filter((key) => labels[key] !== undefined).map((key) => ({ key, operator, values: [labels[key] ?? ''] }));
  return selector === undefined || added.length === 0
    ? selector
    : { ...selector, matchExpressions: [...(selector.matchExpressions ?? []), ...added] };
}

export function mergeLabelKeys(pod: Pod): Pod {
  const labels = pod.metadata.labels ?? {};
  const term = (before: PodAffinityTerm): PodAffinityTerm => {
    const matched = withLabelKeys(before.labelSelector, labels, before.matchLabelKeys ?? [], 'In');
    const selector = withLabelKeys(matched, labels, before.mismatchLabelKeys ?? [], 'NotIn');
    return selector === before.labelSelector ? before : { ...before, labelSelector: selector };
  };
  const terms = (affinity: PodAffinity): PodAffinity => {
    const preferred = change(affinity, 'preferredDuringSchedulingIgnoredDuringExecution', (list) =>
      mapItems(list, (weighted) => change(weighted, 'podAffinityTerm', term)),
    );
    return change(preferred, 'requiredDuringSchedulingIgnoredDuringExecution', (list) => mapItems(list, term));
  };
  return change(pod, 'spec', (spec) => {
    const withAffinity = change(spec, 'affinity', (affinity) => change(change(affinity, 'podAffinity', terms), 'podAntiAffinity', terms));
    return change(withAffinity, 'topologySpreadConstraints', (list) =>
      mapItems(list, (constraint) => {
        const selector = withLabelKeys(constraint.labelSelector, labels, constraint.matchLabelKeys ?? [], 'In');
        return selector === constraint.labelSelector ? constraint : { ...constraint, labelSelector: selector };
      }),
    );
  });
}

export function onlyEphemeralContainers(next: Pod, old: Pod): Pod {
  const ephemeralContainers = next.spec?.ephemeralContainers;
  const { ephemeralContainers: _, ...spec } = old.spec ?? ({} as PodSpec);
  return {
    ...resetMetaForStatus(restoreFields(next, old, 'status'), old),
    spec: ephemeralContainers === undefined ? spec : { ...spec, ephemeralContainers },
  };
}

/**
 * Takes only the resources and resize policies of existing containers from a resize request. Validation rejects invalid requests
 * afterwards.
 */
export function onlyResources(next: Pod, old: Pod): Pod {
  const before = old.spec ?? ({} as PodSpec);
  const after = next.spec ?? ({} as PodSpec);
  if (after.containers.length !== before.containers.length || after.initContainers?.length !== before.initContainers?.length) return next;
  const resources = after.resources === undefined ? {} : { resources: after.resources };
  const { resources: _, ...rest } = before;
  const spec: PodSpec = { ...rest, ...resources, containers: withResizedResources(after.containers, before.containers) };
  const withInit =
    after.initContainers === undefined
      ? spec
      : { ...spec, initContainers: withResizedResources(after.initContainers, before.initContainers ?? []) };
  return { ...resetMetaForStatus(restoreFields(next, old, 'status'), old), spec: withInit };
}

function withResizedResources(next: readonly Container[], old: readonly Container[]): readonly Container[] {
  if (next.some((container, i) => container.name !== old[i]?.name)) return next;
  return old.map((container, i) => {
    const { resizePolicy: _, ...rest } = container;
    const policy = next[i]?.resizePolicy;
    const result: Container = { ...rest, resources: next[i]?.resources ?? {} };
    return policy === undefined ? result : { ...result, resizePolicy: policy };
  });
}

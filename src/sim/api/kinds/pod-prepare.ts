// Prepares a submitted pod for storage.
import { change, mapItems } from '../defaults/fill.ts';
import type { Container, Pod, PodAffinity, PodAffinityTerm, PodSpec } from '../generated/types.ts';
import { emptySpec } from '../validation/pod-context.ts';
import { resetMetaForStatus, restoreFields } from './define.ts';

type LabelTerm = Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'>;

const operators = [
  ['matchLabelKeys', 'In'],
  ['mismatchLabelKeys', 'NotIn'],
] as const;

/** Turns each term's label keys into expressions with the pod's own values. Returns the same pod if there are none. */
export function mergeLabelKeys(pod: Pod): Pod {
  const { labels } = pod.metadata;
  if (!labels || !(pod.spec?.affinity ?? pod.spec?.topologySpreadConstraints)) return pod;
  const merged = <T extends LabelTerm>(term: T): T => {
    const added = operators.flatMap(([list, operator]) =>
      (term[list] ?? []).flatMap((key) => (Object.hasOwn(labels, key) ? { key, operator, values: [labels[key] ?? ''] } : [])),
    );
    if (added.length === 0 || !term.labelSelector) return term;
    return {
      ...term,
      labelSelector: { ...term.labelSelector, matchExpressions: [...(term.labelSelector.matchExpressions ?? []), ...added] },
    };
  };
  const inTerms = (terms: PodAffinity): PodAffinity =>
    change(
      change(terms, 'requiredDuringSchedulingIgnoredDuringExecution', (list) => mapItems(list, merged)),
      'preferredDuringSchedulingIgnoredDuringExecution',
      (list) => mapItems(list, (weighted) => change(weighted, 'podAffinityTerm', merged)),
    );
  return change(pod, 'spec', (spec) =>
    change(
      change(spec, 'affinity', (affinity) => change(change(affinity, 'podAffinity', inTerms), 'podAntiAffinity', inTerms)),
      'topologySpreadConstraints',
      (list) => mapItems(list, merged),
    ),
  );
}

/** Keeps the stored pod, except for the named fields of the spec, which are those of `sent`. */
function writing(next: Pod, old: Pod, sent: PodSpec, ...names: readonly (keyof PodSpec)[]): Pod {
  const spec = restoreFields(old.spec ?? emptySpec, sent, ...names);
  return resetMetaForStatus(restoreFields({ ...next, spec }, old, 'status'), old);
}

export function onlyEphemeralContainers(next: Pod, old: Pod): Pod {
  return writing(next, old, next.spec ?? emptySpec, 'ephemeralContainers');
}

/** A list with other names is kept as it was sent, for validation to refuse. */
function resized(sent: readonly Container[], stored: readonly Container[] = []): readonly Container[] {
  if (sent.some(({ name }, i) => name !== stored[i]?.name)) return sent;
  return sent.map((each, i) => restoreFields({ ...(stored[i] ?? each), resources: each.resources ?? {} }, each, 'resizePolicy'));
}

export function onlyResources(next: Pod, old: Pod): Pod {
  const lists = ['containers', 'initContainers'] as const;
  const sent = next.spec ?? emptySpec;
  const stored = old.spec ?? emptySpec;
  if (lists.some((list) => sent[list]?.length !== stored[list]?.length)) return next;
  const spec = lists.reduce((result, list) => change(result, list, (containers) => resized(containers, stored[list])), sent);
  return writing(next, old, spec, 'resources', ...lists);
}

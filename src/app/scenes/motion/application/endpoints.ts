// A Service's selector finds its labels, and the addresses of pods join or leave its endpoints.
import type { ClusterCause, DetailCode } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterEndpoint, ClusterService } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { type Change, type Effect, PLAIN, objectStop, stopAt, targetOf } from './effect.ts';

/** One pod in one Service. An entry is undefined while the selector does not match. */
interface Membership {
  readonly service: ClusterService;
  readonly pod: PodSummary;
  readonly was: ClusterEndpoint | undefined;
  readonly is: ClusterEndpoint | undefined;
}

const serviceIn = ({ services }: ClusterAnswer, key: string): ClusterService | undefined => services.find((each) => each.key === key);
const entryOf = (service: ClusterService | undefined, id: string): ClusterEndpoint | undefined =>
  service?.endpoints.find((each) => each.id === id);

function listMemberships({ before, after }: Change): readonly Membership[] {
  return after.cluster.services.flatMap((service) => {
    const earlier = serviceIn(before.cluster, service.key);
    const ids = new Set([...(earlier?.endpoints ?? []), ...service.endpoints].map(({ id }) => id));

    return [...ids].flatMap((id): Membership | [] => {
      const pod = after.model.pods.get(id) ?? before.model.pods.get(id);
      return pod ? { service, pod, was: entryOf(earlier, id), is: entryOf(service, id) } : [];
    });
  });
}

/** Returns `base` with other entries for some memberships. */
function withEntries(
  base: ClusterAnswer,
  memberships: readonly Membership[],
  entryFor: (membership: Membership) => ClusterEndpoint | undefined,
): ClusterAnswer {
  const services = base.services.map((service) => {
    const own = memberships.filter((each) => each.service.key === service.key);
    const others = service.endpoints.filter(({ id }) => !own.some(({ pod }) => pod.key === id));
    return own.length === 0 ? service : { ...service, endpoints: [...others, ...own.flatMap((each) => entryFor(each) ?? [])] };
  });
  return { ...base, services };
}

function copyEntries(memberships: readonly Membership[]): Effect['copyPart'] {
  return (base, source) => withEntries(base, memberships, ({ service, pod }) => entryOf(serviceIn(source, service.key), pod.key));
}

const speakerOf = ({ name }: ClusterService): ClusterCause['actor'] => ({ type: 'object', name: `Service ${name}` });
const countIn = (memberships: readonly Membership[], service: ClusterService): number =>
  memberships.filter((each) => each.service === service).length;

const joins = ({ was, is }: Membership): boolean => is?.isReady === true && was?.isReady !== true;
const leaves = ({ was, is }: Membership): boolean => was?.isReady === true && is?.isReady !== true;

/** The search is shown when a running pod begins to match, and when the first pods of a new selector become ready. */
function isFound(membership: Membership, { start, before }: Change): boolean {
  const { service, pod, was, is } = membership;
  if (!is || service.selector === '') return false;
  if (before.model.pods.get(pod.key)?.phase === 'Running') return !was;

  const isNewSelector = serviceIn(start.cluster, service.key)?.selector !== service.selector;
  return isNewSelector && joins(membership) && !serviceIn(before.cluster, service.key)?.endpoints.some(({ isReady }) => isReady);
}

function selection(found: readonly Membership[]): Effect {
  const causes = found.map(({ service, pod }): ClusterCause => {
    const { key, selector } = service;
    const words = { actor: speakerOf(service), deed: { code: 'findLabel', params: { selector } } } as const;
    return { ...PLAIN, ...words, kind: 'select', target: targetOf(pod), route: [objectStop(key), stopAt(pod)], carries: selector };
  });
  return { causes, when: 'after', copyPart: copyEntries(found) };
}

/** A new selector that matches neither a pod nor a pod template. */
function failedSelection({ before, after }: Change): Effect {
  const isUnmatched = ({ key, selector, endpoints, workload }: ClusterService): boolean =>
    selector !== '' && selector !== serviceIn(before.cluster, key)?.selector && endpoints.length === 0 && workload === undefined;
  const hasRunningPod = ({ namespace }: ClusterService): boolean =>
    [...before.model.pods.values()].some((pod) => pod.namespace === namespace && pod.phase === 'Running');

  const causes = after.cluster.services
    .filter((service) => isUnmatched(service) && hasRunningPod(service))
    .map((service): ClusterCause => {
      const { key, name, selector } = service;
      const words = { actor: speakerOf(service), deed: { code: 'findNoPod', params: { selector } }, tone: 'warn' } as const;
      return { ...PLAIN, ...words, kind: 'select', target: { type: 'other', name }, route: [objectStop(key)] };
    });
  return { causes, when: 'after' };
}

function joining(joined: readonly Membership[]): Effect {
  const causes = joined.map(({ service, pod }): ClusterCause => {
    const { key, selector } = service;
    return {
      ...PLAIN,
      kind: 'endpoint',
      actor: speakerOf(service),
      target: targetOf(pod),
      deed: { code: 'gainEndpoint', params: { count: countIn(joined, service) } },
      detail: selector === '' ? undefined : { code: 'readyWithLabel', params: { selector } },
      tone: 'good',
      route: [stopAt(pod), objectStop(key)],
      carries: pod.ip,
    };
  });
  return { causes, when: 'after', copyPart: (base) => withEntries(base, joined, ({ is }) => is && { ...is, isReady: false }) };
}

function reasonToLeave({ pod, is }: Membership, { after }: Change): DetailCode {
  if (pod.phase === 'Terminating' || !after.model.pods.has(pod.key)) return 'podEnds';
  return is || pod.phase !== 'Running' ? 'podNotReady' : 'labelGone';
}

function leaving(left: readonly Membership[], when: Effect['when'], change: Change): Effect {
  const causes = left.map((membership): ClusterCause => {
    const { service, pod } = membership;
    return {
      ...PLAIN,
      kind: 'endpoint',
      actor: speakerOf(service),
      target: targetOf(pod),
      deed: { code: 'loseEndpoint', params: { count: countIn(left, service) } },
      detail: { code: reasonToLeave(membership, change) },
      tone: 'warn',
      route: [objectStop(service.key), stopAt(pod)],
      carries: change.before.model.pods.get(pod.key)?.ip,
    };
  });
  return { causes, when, copyPart: copyEntries(left) };
}

export function endpointEffects(change: Change): readonly Effect[] {
  const memberships = listMemberships(change);
  const left = memberships.filter(leaves);

  // A pod whose deletion has been played leaves before whatever happens next.
  const isDeleted = ({ pod }: Membership): boolean => change.before.model.pods.get(pod.key)?.phase === 'Terminating';
  const leftEarly = change.acts.length > 0 ? left.filter(isDeleted) : [];
  const leftLater = left.filter((each) => !leftEarly.includes(each));
  const found = memberships.filter((each) => isFound(each, change));

  return [
    leaving(leftEarly, 'before', change),
    leaving(leftLater, 'after', change),
    failedSelection(change),
    selection(found),
    joining(memberships.filter(joins)),
  ];
}

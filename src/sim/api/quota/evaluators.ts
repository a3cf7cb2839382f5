// Computes an object's usage under a ResourceQuota, and which quotas apply. Each resource with more than a count has a row in `METERS`.
import { parseTime } from '../../../base/time.ts';
import type { PersistentVolumeClaim, Pod, ResourceQuota, Service } from '../generated/types.ts';
import type { ApiObject } from '../meta.ts';
import { qosClass } from '../qos.ts';
import type { Quantity } from '../quantity.ts';
import { compareQuantities, quantityFromValue, quantityValue } from '../quantity.ts';
import { storageClassOf, storageOf } from '../volumes.ts';
import { heldAmounts } from './pod-resources.ts';
import type { Amounts } from './resource-list.ts';

type Costs = readonly (readonly [name: string, amount: Quantity | number])[];

/** For each scope that an object can be in: whether it is, or the values by which it is selected. */
type Facts = Readonly<Record<string, boolean | readonly (string | undefined)[]>>;

interface Meter<T extends ApiObject = ApiObject> {
  /** The quota names that `costs` can return. */
  readonly names: RegExp;
  costs(object: T, unixUs: number): Costs;
  facts?(object: T): Facts;
}

const BASIC = ['cpu', 'memory', 'ephemeral-storage'];

export function hasEnded({ metadata: { deletionTimestamp, deletionGracePeriodSeconds: graceS }, status }: Pod, unixUs: number): boolean {
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') return true;
  return deletionTimestamp !== undefined && graceS !== undefined && unixUs > (parseTime(deletionTimestamp) ?? 0) + graceS * 1e6;
}

export const isTimeLimited = ({ spec }: Pod): boolean => (spec?.activeDeadlineSeconds ?? -1) >= 0;

const pods: Meter<Pod> = {
  names: /^(pods|(requests\.|limits\.)?(cpu|memory|ephemeral-storage))$|^(requests\.)?hugepages-|^requests\.[^/]+\//,
  costs(pod, unixUs) {
    if (!pod.spec || hasEnded(pod, unixUs)) return [];
    const limits = heldAmounts(pod, 'limits');
    const isBare = (name: string): boolean => BASIC.includes(name) || name.startsWith('hugepages-');
    return [
      ['pods', 1],
      ...[...heldAmounts(pod, 'requests')].flatMap(([name, amount]): Costs => [
        [`requests.${name}`, amount],
        ...(isBare(name) ? [[name, amount] as const] : []),
      ]),
      ...BASIC.flatMap((name): Costs => (limits.has(name) ? [[`limits.${name}`, limits.get(name) ?? 0]] : [])),
    ];
  },
  facts(pod) {
    const { spec } = pod;
    const isBestEffort = !spec || [spec, { ...spec, resources: undefined }].every((each) => qosClass(each) === 'BestEffort');
    const terms = [spec?.affinity?.podAffinity, spec?.affinity?.podAntiAffinity].flatMap((affinity) => [
      ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
    ]);
    return {
      BestEffort: isBestEffort,
      NotBestEffort: !isBestEffort,
      Terminating: isTimeLimited(pod),
      NotTerminating: !isTimeLimited(pod),
      CrossNamespacePodAffinity: terms.some((term) => term.namespaces?.length || term.namespaceSelector),
      PriorityClass: [spec?.priorityClassName],
    };
  },
};

const claims: Meter<PersistentVolumeClaim> = {
  names: /^(persistentvolumeclaims|requests\.storage)$|\.storageclass\.storage\.k8s\.io\//,
  costs(claim) {
    const className = storageClassOf(claim);
    const both = (name: string, amount: Quantity | number): Costs =>
      [name, ...(className ? [`${className}.storageclass.storage.k8s.io/${name}`] : [])].map((each) => [each, amount]);
    const requests = claim.spec?.resources?.requests;
    const [requested, allocated] = [storageOf(requests), storageOf(claim.status?.allocatedResources)];
    const size = compareQuantities(allocated, requested) > 0 ? allocated : requested;
    const storage =
      requests?.['storage'] === undefined ? [] : both('requests.storage', quantityFromValue(quantityValue(size), size.format));
    return [...both('persistentvolumeclaims', 1), ...storage];
  },
  facts: ({ spec, status }) => ({
    VolumeAttributesClass: [
      spec?.volumeAttributesClassName,
      status?.currentVolumeAttributesClassName,
      status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
    ],
  }),
};

const services: Meter<Service> = {
  names: /^services(\.loadbalancers|\.nodeports)?$/,
  costs({ spec: { type, ports = [], allocateLoadBalancerNodePorts: allocates = true } = {} }) {
    const isBalancer = type === 'LoadBalancer';
    return [
      ['services', 1],
      ['services.loadbalancers', Number(isBalancer)],
      ['services.nodeports', ports.filter(({ nodePort }) => type === 'NodePort' || (isBalancer && (allocates || nodePort))).length],
    ];
  },
};

const METERS: ReadonlyMap<string, Meter> = new Map<string, Meter>([
  ['pods', pods],
  ['persistentvolumeclaims', claims],
  ['services', services],
  ...['configmaps', 'replicationcontrollers', 'resourcequotas', 'secrets'].map((name): [string, Meter] => [
    name,
    { names: new RegExp(`^${name}$`), costs: () => [[name, 1]] },
  ]),
]);

/** `resource` is like `pods` or `deployments.apps`. */
export function usageOf(resource: string, object: ApiObject, unixUs = 0): Amounts {
  const costs: Costs = [[`count/${resource}`, 1], ...(METERS.get(resource)?.costs(object, unixUs) ?? [])];
  return new Map(costs.map(([name, amount]) => [name, typeof amount === 'number' ? quantityFromValue(amount) : amount]));
}

/** Returns those of a quota's names that objects of the resource count towards. */
export function namesFor(resource: string, hard: Iterable<string>): readonly string[] {
  return [...hard].filter((name) => name === `count/${resource}` || METERS.get(resource)?.names.test(name));
}

/** A quota on CPU or memory needs every container to state its amount. Returns '' if they do. */
export function missingRequirements(resource: string, object: ApiObject, names: readonly string[]): string {
  const spec = resource === 'pods' ? (object as Pod).spec : undefined;
  if (!spec || spec.resources?.requests || spec.resources?.limits) return '';
  const gaps = [...new Set(names)].sort().flatMap((name) => {
    const [, part = 'requests', amount] = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(name) ?? [];
    const silent = [...spec.containers, ...(spec.initContainers ?? [])].filter(
      ({ resources }) => amount && resources?.[part as 'requests' | 'limits']?.[amount] === undefined,
    );
    return silent.length > 0
      ? `${name} for: ${silent
          .map((container) => container.name)
          .sort()
          .join(',')}`
      : [];
  });
  return gaps.length > 0 ? `must specify ${gaps.join('; ')}` : '';
}

function holds(fact: Facts[string] | undefined, operator: string, wanted: readonly string[] = []): boolean {
  if (typeof fact !== 'object') return fact === true;
  const values = fact.flatMap((value) => value || []);
  const outcomes: Readonly<Record<string, boolean>> = {
    Exists: values.length > 0,
    DoesNotExist: values.length === 0,
    In: values.some((value) => wanted.includes(value)),
    NotIn: (values.length > 0 ? values : ['']).some((value) => !wanted.includes(value)),
  };
  return outcomes[operator] === true;
}

export function inScopes(resource: string, { spec }: ResourceQuota, object: ApiObject): boolean {
  const { scopes = [], scopeSelector: { matchExpressions = [] } = {} } = spec ?? {};
  if (scopes.length + matchExpressions.length === 0) return true;
  const facts = METERS.get(resource)?.facts?.(object) ?? {};
  return (
    scopes.every((name) => holds(facts[name], 'Exists')) &&
    matchExpressions.every((term) => holds(facts[term.scopeName], term.operator, term.values))
  );
}

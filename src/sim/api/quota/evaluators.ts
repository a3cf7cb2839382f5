// Computes the quota usage of objects (models pkg/quota/v1/evaluator/core and the generic object count).
import { byKey } from '../../../base/order.ts';
import { parseTime } from '../../../base/time.ts';
import type { PersistentVolumeClaim, Pod, ResourceQuota, Service } from '../generated/types.ts';
import type { ApiObject } from '../meta.ts';
import { qosClass } from '../qos.ts';
import { compareQuantities, parseQuantity, quantityFromValue } from '../quantity.ts';
import type { Quantity } from '../quantity.ts';
import { storageClassOf } from '../volumes.ts';
import { heldAmounts } from './pod-resources.ts';
import { add } from './resource-list.ts';
import type { Amounts } from './resource-list.ts';

const ONE = quantityFromValue(1);
const ZERO = quantityFromValue(0);
const NANO = 1_000_000_000n;

/** Object count names that predate `count/…`. */
const legacyNames: Readonly<Record<string, string>> = {
  configmaps: 'configmaps',
  resourcequotas: 'resourcequotas',
  replicationcontrollers: 'replicationcontrollers',
  secrets: 'secrets',
};

const POD_NAMES = [
  'count/pods',
  'cpu',
  'memory',
  'ephemeral-storage',
  'requests.cpu',
  'requests.memory',
  'requests.ephemeral-storage',
  'limits.cpu',
  'limits.memory',
  'limits.ephemeral-storage',
  'pods',
];
const POD_REQUIRED = new Set(['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory']);
const SERVICE_NAMES = ['count/services', 'services', 'services.nodeports', 'services.loadbalancers'];
const CLASS_SUFFIX = '.storageclass.storage.k8s.io/';

/** Returns the names in `hard` that apply to `resource`, such as `pods` or `deployments.apps`. */
export function namesFor(resource: string, hard: Iterable<string>): readonly string[] {
  const names = [...hard];
  switch (resource) {
    case 'pods':
      return names.filter((name) => POD_NAMES.includes(name) || /^(?:requests\.)?hugepages-/.test(name) || /^requests\.[^/]+\//.test(name));
    case 'services':
      return names.filter((name) => SERVICE_NAMES.includes(name));
    case 'persistentvolumeclaims':
      return names.filter(
        (name) =>
          ['count/persistentvolumeclaims', 'persistentvolumeclaims', 'requests.storage'].includes(name) || name.includes(CLASS_SUFFIX),
      );
    default:
      return names.filter((name) => name === `count/${resource}` || name === legacyNames[resource]);
  }
}

/** Returns an object's usage. `unixUs` decides whether a deleted pod's grace period has expired. */
export function usageOf(resource: string, object: ApiObject, unixUs = 0): Amounts {
  switch (resource) {
    case 'pods':
      return podUsage(object as Pod, unixUs);
    case 'services':
      return serviceUsage(object as Service);
    case 'persistentvolumeclaims':
      return claimUsage(object as PersistentVolumeClaim);
    default: {
      const legacy = legacyNames[resource];
      return new Map([[`count/${resource}`, ONE], ...(legacy === undefined ? [] : [[legacy, ONE] as const])]);
    }
  }
}

/** Whether a pod has terminated or outlived its deletion grace period, and so uses no quota (the opposite of QuotaV1Pod). */
export function hasEnded({ status, metadata }: Pod, unixUs: number): boolean {
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') return true;
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds === undefined) return false;
  return unixUs > (parseTime(deletionTimestamp) ?? 0) + deletionGracePeriodSeconds * 1_000_000;
}

function podUsage(pod: Pod, unixUs: number): Amounts {
  const { spec } = pod;
  const usage = new Map<string, Quantity>([['count/pods', ONE]]);
  return hasEnded(pod, unixUs) || !spec ? usage : add(usage, resourceUsage(heldAmounts(pod, 'requests'), heldAmounts(pod, 'limits')));
}

function resourceUsage(requests: Amounts, limits: Amounts): Amounts {
  const usage = new Map<string, Quantity>([['pods', ONE]]);
  for (const [name, quantity] of requests) {
    usage.set(`requests.${name}`, quantity);
    if (name === 'cpu' || name === 'memory' || name === 'ephemeral-storage' || name.startsWith('hugepages-')) usage.set(name, quantity);
  }
  for (const name of ['cpu', 'memory', 'ephemeral-storage']) {
    const limit = limits.get(name);
    if (limit) usage.set(`limits.${name}`, limit);
  }
  return usage;
}

function serviceUsage({ spec }: Service): Amounts {
  const nodePorts = (spec?.ports ?? []).length;
  const balanced = spec?.type === 'LoadBalancer';
  const counted =
    balanced && spec.allocateLoadBalancerNodePorts === false ? (spec.ports ?? []).filter(({ nodePort }) => nodePort).length : nodePorts;
  return new Map([
    ['count/services', ONE],
    ['services', ONE],
    ['services.loadbalancers', balanced ? ONE : ZERO],
    ['services.nodeports', balanced || spec?.type === 'NodePort' ? quantityFromValue(counted) : ZERO],
  ]);
}

function claimUsage(claim: PersistentVolumeClaim): Amounts {
  const { spec, status } = claim;
  const usage = new Map<string, Quantity>([
    ['count/persistentvolumeclaims', ONE],
    ['persistentvolumeclaims', ONE],
  ]);
  const className = storageClassOf(claim);
  if (className !== '') usage.set(`${className}${CLASS_SUFFIX}persistentvolumeclaims`, ONE);
  const requested = spec?.resources?.requests?.['storage'];
  if (requested === undefined) return usage;
  const storage = largest(parseQuantity(requested), status?.allocatedResources?.['storage']);
  usage.set('requests.storage', storage);
  if (className !== '') usage.set(`${className}${CLASS_SUFFIX}requests.storage`, storage);
  return usage;
}

/** A claim uses the larger of its requested and allocated storage, in whole bytes. */
function largest(requested: Quantity, allocated: string | number | undefined): Quantity {
  const other = allocated === undefined ? requested : parseQuantity(allocated);
  const most = compareQuantities(other, requested) > 0 ? other : requested;
  return most.nano % NANO === 0n ? most : { ...most, nano: (most.nano / NANO + 1n) * NANO };
}

/** Reports requests and limits that the quota requires and the pod omits: `must specify limits.cpu for: app`; '' if none. */
export function missingRequirements(resource: string, object: ApiObject, names: readonly string[]): string {
  if (resource !== 'pods') return '';
  const { spec } = object as Pod;
  if (!spec || spec.resources?.requests || spec.resources?.limits) return '';
  const missing = new Map<string, string[]>();
  for (const container of [...spec.containers, ...(spec.initContainers ?? [])]) {
    const { requests = {}, limits = {} } = container.resources ?? {};
    for (const name of names) {
      if (!POD_REQUIRED.has(name)) continue;
      const [part, what] = name.startsWith('limits.') ? [limits, name.slice(7)] : [requests, name.replace('requests.', '')];
      if (part[what] === undefined) missing.set(name, [...(missing.get(name) ?? []), container.name]);
    }
  }
  if (missing.size === 0) return '';
  const parts = [...missing].sort(byKey).map(([name, containers]) => `${name} for: ${containers.toSorted().join(',')}`);
  return `must specify ${parts.join('; ')}`;
}

// ---- scopes ----

interface ScopeTerm {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

/** Whether a quota's scopes match the object. Scopes only apply to pods, and to claims by their VolumeAttributesClass. */
export function inScopes(resource: string, quota: ResourceQuota, object: ApiObject): boolean {
  const terms: readonly ScopeTerm[] = [
    ...(quota.spec?.scopes ?? []).map((scopeName): ScopeTerm => ({ scopeName, operator: 'Exists' })),
    ...(quota.spec?.scopeSelector?.matchExpressions ?? []),
  ];
  if (terms.length === 0) return true;
  if (resource === 'persistentvolumeclaims') return terms.every((term) => claimInScope(term, object as PersistentVolumeClaim));
  return resource === 'pods' && terms.every((term) => podInScope(term, object as Pod));
}

/** Matches a claim's requested, current and target VolumeAttributesClass. */
function claimInScope(term: ScopeTerm, { spec, status }: PersistentVolumeClaim): boolean {
  if (term.scopeName !== 'VolumeAttributesClass') return false;
  const classes = [
    spec?.volumeAttributesClassName,
    status?.currentVolumeAttributesClassName,
    status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ].filter((name) => name !== undefined && name !== '');
  return classes.length === 0 ? matchesClass(term, '') : classes.some((name) => matchesClass(term, name ?? ''));
}

/** The Terminating scope: pods with activeDeadlineSeconds. */
export function isTimeLimited({ spec }: Pod): boolean {
  return (spec?.activeDeadlineSeconds ?? -1) >= 0;
}

function podInScope(term: ScopeTerm, pod: Pod): boolean {
  switch (term.scopeName) {
    case 'Terminating':
      return isTimeLimited(pod);
    case 'NotTerminating':
      return !isTimeLimited(pod);
    case 'BestEffort':
      return isBestEffort(pod);
    case 'NotBestEffort':
      return !isBestEffort(pod);
    case 'PriorityClass':
      return matchesClass(term, pod.spec?.priorityClassName ?? '');
    case 'CrossNamespacePodAffinity':
      return hasCrossNamespaceAffinity(pod);
    default:
      return false;
  }
}

function matchesClass({ operator, values = [] }: ScopeTerm, name: string): boolean {
  switch (operator) {
    case 'Exists':
      return name !== '';
    case 'DoesNotExist':
      return name === '';
    case 'In':
      return name !== '' && values.includes(name);
    case 'NotIn':
      return !values.includes(name);
    default:
      return false;
  }
}

/** Whether neither the pod nor any of its containers sets cpu or memory requests or limits. */
function isBestEffort({ spec }: Pod): boolean {
  return !spec || (qosClass(spec) === 'BestEffort' && qosClass({ ...spec, resources: undefined }) === 'BestEffort');
}

function hasCrossNamespaceAffinity({ spec }: Pod): boolean {
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  return [podAffinity, podAntiAffinity].some((affinity) => {
    const terms = [
      ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
    ];
    return terms.some(({ namespaces, namespaceSelector }) => (namespaces ?? []).length > 0 || namespaceSelector !== undefined);
  });
}

// Turns the requests and weights of a what-if into changes of the real cluster.
import { isSeq, parseDocument } from 'yaml';
import { workloadOf } from '../../base/workload.ts';
import type { FoundAttempt } from '../../protocol/index.ts';
import type { Pod } from '../../sim/api/generated/types.ts';
import { yamlText } from '../yaml-text.ts';
import { editablePod } from './fixes.ts';
import { amountOf, quantity } from './requests.ts';

type Requests = FoundAttempt['requests'];
type Original = Pick<FoundAttempt, 'pod' | 'requests'>;
type Quantities = Readonly<Record<string, string>>;

/** Whether the pod's total request is a single field. It is not if there are several containers or pod-level resources. */
export function hasSingleRequest({ spec }: Pod): boolean {
  return spec?.containers.length === 1 && !spec.initContainers && !spec.overhead && !spec.resources;
}

/** The changed requests, and the limits that must rise with them for the pod to stay valid. */
function changedResources({ pod, requests: before }: Original, after: Requests): Readonly<Record<'requests' | 'limits', Quantities>> {
  const limits = pod.spec?.containers[0]?.resources?.limits;
  const changed = (['cpu', 'memory'] as const).filter((resource) => after[resource] !== before[resource]);
  const exceeded = changed.filter((resource) => limits?.[resource] !== undefined && amountOf(resource, limits[resource]) < after[resource]);
  const quantities = (resources: typeof changed): Quantities =>
    Object.fromEntries(resources.map((resource) => [resource, quantity(resource, after[resource])]));
  return { requests: quantities(changed), limits: quantities(exceeded) };
}

/** The pod's manifest with other requests; undefined if they are unchanged. */
export function manifestWithRequests(original: Original, wanted: Requests): string | undefined {
  const { metadata, spec, ...type } = editablePod(original.pod);
  const { requests, limits } = changedResources(original, wanted);
  if (!spec || Object.keys(requests).length === 0) return undefined;
  const containers = spec.containers.map(({ resources, ...container }) => ({
    ...container,
    resources: {
      ...resources,
      requests: { ...resources?.requests, ...requests },
      ...(resources?.limits && { limits: { ...resources.limits, ...limits } }),
    },
  }));
  const annotations = Object.entries(original.pod.metadata.annotations ?? {}).filter(
    ([key]) => !key.endsWith('/last-applied-configuration'),
  );
  return yamlText({
    ...type,
    metadata: { ...metadata, ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }) },
    spec: { ...spec, containers },
  });
}

const TEMPLATE_OWNERS: ReadonlySet<string> = new Set(['ReplicaSet', 'StatefulSet', 'DaemonSet', 'ReplicationController']);

/**
 * Returns the command that changes the pod's requests by editing the owner's template, or by recreating a bare pod from `file`. Returns
 * undefined if the template is immutable, as in a Job.
 */
export function requestCommand(original: Original, wanted: Requests, file: string): string | undefined {
  const { metadata, spec } = original.pod;
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  if (!owner) return `kubectl replace --force -f ${file}`;
  if (!TEMPLATE_OWNERS.has(owner.kind)) return undefined;
  const [namespace, name] = workloadOf(original.pod).split('/');
  const kind = name === owner.name ? owner.kind.toLowerCase() : 'deployment';
  const flags = Object.entries(changedResources(original, wanted)).flatMap(([flag, quantities]) => {
    const pairs = Object.entries(quantities).map((pair) => pair.join('='));
    return pairs.length > 0 ? `--${flag}=${pairs.join(',')}` : [];
  });
  return `kubectl set resources ${kind}/${name} -n ${namespace} -c ${spec?.containers[0]?.name} ${flags.join(' ')}`;
}

interface PluginEntry {
  readonly name: string;
}
interface Profile {
  readonly schedulerName?: string;
  readonly plugins?: { readonly score?: Partial<Record<'enabled' | 'disabled', readonly PluginEntry[]>> };
}

/**
 * Sets the score weights of one profile in a KubeSchedulerConfiguration. A weight of 0 disables the plugin, because the scheduler would
 * read 0 as 1.
 */
export function withWeights(yaml: string, schedulerName: string, weights: FoundAttempt['weights']): string {
  const document = parseDocument(yaml, { version: '1.1' });
  const listed = document.get('profiles');
  if (!isSeq(listed) || listed.items.length === 0) document.set('profiles', document.createNode([{ schedulerName }]));
  const { profiles } = document.toJS() as { readonly profiles: readonly Profile[] };
  const index = Math.max(
    0,
    profiles.findIndex((profile) => profile.schedulerName === schedulerName),
  );
  const { plugins } = profiles[index] ?? {};
  const others = (list: readonly PluginEntry[] | undefined): readonly PluginEntry[] => list?.filter(({ name }) => !(name in weights)) ?? [];
  const entries = Object.entries(weights);
  const score = {
    enabled: [...others(plugins?.score?.enabled), ...entries.flatMap(([name, weight]) => (weight > 0 ? { name, weight } : []))],
    disabled: [...others(plugins?.score?.disabled), ...entries.flatMap(([name, weight]) => (weight > 0 ? [] : { name }))],
  };
  document.setIn(['profiles', index, 'plugins'], { ...plugins, score });
  return document.toString({ lineWidth: 0 });
}

// States what a change to a single pod means.
import type { CaptionCode, CaptionParams } from '#protocol/index.ts';
import type { Pod, Service } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { hasLabels } from '#sim/api/selectors.ts';
import { ofType } from '../milestone.ts';
import { done, listOf } from '../outcome.ts';
import type { Outcome } from '../outcome.ts';
import { ownerOf, topOwnerOf } from '../../reading/owners.ts';
import { changedLabels, nameOf, namespaceOf, workloadsOf } from './ending.ts';
import type { Ending, Meaning, Subject } from './ending.ts';
import { namesOf, objectName } from '../../diagnosis/finding.ts';
import { builtInKindOf } from '../../reading/picture-kinds.ts';
import { nodeNamed } from './nodes.ts';
import { accessChange } from './policies.ts';
import { combine, stateOf } from './workload-state.ts';

function serviceChange({ cluster }: Ending, before: Pod, after: Pod): Outcome | undefined {
  const selects = ({ spec }: Service, pod: Pod): boolean =>
    Object.keys(spec?.selector ?? {}).length > 0 && hasLabels(pod.metadata.labels ?? {}, spec?.selector ?? {});
  const services = cluster.list('services/specs', namespaceOf(after)) as readonly Service[];
  const changed = services.find((service) => selects(service, before) !== selects(service, after));
  return changed && done(selects(changed, after) ? 'label_selected' : 'label_deselected', { pod: nameOf(after), name: nameOf(changed) });
}

/** Says what the pod's new labels have released, adopted or selected. */
function labelChange({ object, before = object }: Subject<Pod>, ending: Ending): Outcome | undefined {
  const [was, is] = [controllerOf(before), controllerOf(object)];
  const pod = nameOf(object);
  if (is && is.uid !== was?.uid) {
    const hasDeleted = ofType(ending.milestones, 'delete').length === 1;
    return done('label_adopted', { pod, owner: is.kind, name: is.name, ...(hasDeleted && { variant: 'surplus' }) });
  }
  if (was && !is) return done('label_released', { pod, owner: was.kind, name: was.name });
  return serviceChange(ending, before, object) ?? accessChange(ending.cluster, before, object);
}

export const podMeaning: Meaning<Pod> = (subject, ending) => {
  const { object, before } = subject;
  const state = stateOf(ending, object);
  if (state.isProblem) return state;
  const labels = changedLabels(subject);
  if (labels.length > 0)
    return labelChange(subject, ending) ?? done('label_only', { kind: 'Pod', name: nameOf(object), labels: listOf(labels) });
  const preempts = !before && state.caption.code === 'doneRunning' && ending.milestones.some(({ type }) => type === 'preempt');
  if (preempts) return done('pod_preempted', { node: object.spec?.nodeName ?? '' }, state.caption.workloads);
  // A pod that belongs to a workload is one replica of several, so the count would mislead.
  return ownerOf(ending.cluster, object) ? stateOf(ending, topOwnerOf(ending.cluster, object)) : state;
};

/** Chooses the sentence for a pod that was deleted soon after the user wrote it, if the reason is known. */
export function removalCause({ cluster, milestones }: Ending, object: ApiObject): CaptionParams {
  if (builtInKindOf(object) !== 'Pod') return {};

  const node = (object as Pod).spec?.nodeName;
  if (node && !nodeNamed(cluster, node)) return { variant: 'noNode', node, nodes: listOf(namesOf(cluster.listAll('minions'))) };

  const adoption = ofType(milestones, 'adopt').find(({ key }) => key === objectName(object).key);
  return adoption ? { variant: 'surplus', owner: adoption.workload.slice(adoption.workload.indexOf('/') + 1) } : {};
}

/** These states of a workload say how a deleted pod has been replaced, or why it has not. */
const EXPLAINS_REPLACEMENT: ReadonlySet<CaptionCode> = new Set([
  'doneReplaced',
  'jobRunning',
  'workload_paused',
  'workload_onDelete',
  'workload_partition',
  'workload_partitionAll',
  'workload_zero',
  'workload_noNodes',
]);

/** Says which of the deleted pods have been replaced. It describes all pods of the action at once. */
export function podRemoval(subjects: readonly Subject[], ending: Ending): Outcome {
  const pods = subjects.map(({ object }) => object);
  const [mirror] = pods.every((pod) => controllerOf(pod)?.kind === 'Node') ? pods : [];
  if (mirror) return done('pod_mirror', { name: nameOf(mirror) });
  const bare = pods.filter((pod) => !controllerOf(pod));
  const owners = new Set(pods.filter((pod) => ownerOf(ending.cluster, pod)).map((pod) => topOwnerOf(ending.cluster, pod)));
  const state = combine([...owners].map((owner) => stateOf(ending, owner)));
  if (state?.caption.code === 'doneRunning') {
    const { params, workloads } = state.caption;
    return done(bare.length > 0 ? 'pod_someReplaced' : 'pod_replaced', { ...params, pods: listOf(bare.map(nameOf)) }, workloads);
  }
  if (state && (state.isProblem || EXPLAINS_REPLACEMENT.has(state.caption.code))) return state;
  const params = { kind: 'Pod', name: pods[0] ? nameOf(pods[0]) : '', count: pods.length };
  return done(bare.length === pods.length ? 'pod_goneForGood' : 'doneDeleted', params, workloadsOf(pods));
}

// Follows a Service to its pods, and to the ports on which they listen.
import { editDistance } from '#lib/base/edit-distance.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { EndpointSlice, Pod, Service, StatefulSet } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { hasLabels } from '#sim/api/selectors.ts';
import type { Labels } from '#sim/api/selectors.ts';
import { isActive } from '../../reading/census.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { topLevelWorkloads, topOwnerOf } from '../../reading/owners.ts';
import { CONTROLLER_MANAGER, absenceOf, factsIn } from '../cluster/control-plane.ts';
import { declaredPortNotes } from '../calls/call-findings.ts';
import { copiedLabelFinding } from '../workloads/copied-workloads.ts';
import type { Examination } from '../examination.ts';
import { describeCommand, fieldOf, findingOf, kubectl, missingTarget, similarName, templateOf, withEffect } from '../finding.ts';
import type { Details } from '../finding.ts';
import { portFindings } from './port-findings.ts';
import { exposedPortNotes } from './project-ports.ts';

/** The search for the labels that a selector was meant to have is limited to this many workloads. */
const MAX_COMPARED = 300;
const POD_NAME = 'statefulset.kubernetes.io/pod-name';

const labelsOf = (workload: ApiObject): Labels => templateOf(workload).metadata?.labels ?? {};
const listLabels = (labels: Labels): readonly string[] => Object.entries(labels).map(([key, value]) => `${key}=${value}`);
const workloadsIn = ({ cluster }: Examination): readonly ApiObject[] => topLevelWorkloads(cluster);

interface Neighbour {
  readonly workload: ApiObject;
  readonly labels: string;
  readonly distance: number;
}

/** Finds the workload whose labels are closest to a selector: for `app=wbe`, the `app=web` of Deployment `web`. */
function nearestWorkload(selector: Labels, workloads: readonly ApiObject[]): Neighbour | undefined {
  const neighbours = workloads.slice(0, MAX_COMPARED).flatMap((workload) => {
    const offered = listLabels(labelsOf(workload));
    if (offered.length === 0) return [];

    const matches = listLabels(selector).flatMap((wanted) =>
      offered
        .map((label) => ({ label, distance: editDistance(wanted, label, true) }))
        .toSorted((a, b) => a.distance - b.distance)
        .slice(0, 1),
    );
    const labels = [...new Set(matches.map(({ label }) => label))].join(', ');
    return { workload, labels, distance: matches.reduce((sum, { distance }) => sum + distance, 0) };
  });
  return neighbours.toSorted((a, b) => a.distance - b.distance)[0];
}

/** Proposes a workload's label only if it is a near miss, or if no other Service leads there. Otherwise it may be another application. */
function selectorFix(cluster: ClusterReader, service: Service, workload: ApiObject, key: string): string | undefined {
  const label = labelsOf(workload)[key];
  const services = cluster.list('services/specs', service.metadata.namespace) as readonly Service[];
  const isServed = services.some(({ spec }) => spec?.selector && hasLabels(labelsOf(workload), spec.selector));
  const isNearMiss = label !== undefined && similarName(service.spec?.selector?.[key] ?? '', [label]) !== undefined;
  return isNearMiss || !isServed ? label : undefined;
}

function selectorCause(examination: Examination, service: Service, selector: Labels): Details {
  const { namespace } = service.metadata;
  const workloads = examination.once(workloadsIn);
  const nearest = nearestWorkload(
    selector,
    workloads.filter(({ metadata }) => metadata.namespace === namespace),
  );
  const symptom = { code: 'selectsNothing', params: { selector: listLabels(selector).join(', ') }, suggestion: nearest?.labels } as const;
  const whole = [fieldOf(service, 'spec.selector')];

  const elsewhere = workloads.find((each) => hasLabels(labelsOf(each), selector));
  if (elsewhere) return { symptom, ...missingTarget(service, elsewhere.metadata.name ?? '', [elsewhere], whole) };
  if (!nearest) return { symptom, fields: whole };

  const { workload } = nearest;
  const key = Object.keys(selector).find((each) => labelsOf(workload)[each] !== selector[each]) ?? '';
  const fields = [
    fieldOf(service, `spec.selector["${key}"]`),
    fieldOf(workload, `${templateOf(workload).prefix}metadata.labels["${key}"]`),
  ];
  return { symptom, fields, fix: selectorFix(examination.cluster, service, workload, key) };
}

/** Whether a selector picks one pod of a StatefulSet by its name. That pod may not exist yet, because an earlier one is not ready. */
function selectsOnePodOf(workload: ApiObject, { [POD_NAME]: name = '', ...others }: Labels): boolean {
  const [, set, ordinal] = /^(.+)-(\d+)$/.exec(name) ?? [];
  if (workload.kind !== 'StatefulSet' || workload.metadata.name !== set) return false;

  const { replicas = 1, ordinals } = (workload as StatefulSet).spec ?? {};
  const index = Number(ordinal) - (ordinals?.start ?? 0);
  return index >= 0 && index < replicas && hasLabels(labelsOf(workload), others);
}

/** Examines a Service without ready pods. If its selector is right, its workloads have the fault. */
function emptyServiceFindings(examination: Examination, service: Service, selector: Labels, pods: readonly Pod[]): readonly Finding[] {
  const isSelected = (workload: ApiObject): boolean =>
    workload.kind !== 'Pod' &&
    workload.metadata.namespace === service.metadata.namespace &&
    (hasLabels(labelsOf(workload), selector) || selectsOnePodOf(workload, selector));
  const workloads = new Set([
    ...pods.map((pod) => topOwnerOf(examination.cluster, pod)),
    ...examination.once(workloadsIn).filter(isSelected),
  ]);

  if (workloads.size === 0) {
    const commands = [describeCommand(service), kubectl('get pods --show-labels', service)];
    return [findingOf(service, { commands, ...selectorCause(examination, service, selector) })];
  }

  const failures = [...workloads].flatMap((workload) => examination.failuresOf(workload));
  if (failures.length > 0) return failures.map((finding) => withEffect(finding, service, { code: 'noReadyPods', params: {} }));

  const idle = [...workloads].find((workload) => (workload as { spec?: { replicas?: number } }).spec?.replicas === 0);
  if (!idle) return [];
  const cause = { code: 'noReplicas', params: { workload: `${idle.kind} ${idle.metadata.name}` } } as const;
  return [findingOf(service, { verdict: 'note', cause, fields: [fieldOf(idle, 'spec.replicas')] })];
}

/** Examines a Service whose endpoints have to be written by hand. */
function manualEndpointFindings(cluster: ClusterReader, service: Service): readonly Finding[] {
  const { ports = [] } = service.spec ?? {};
  const { namespace, name } = service.metadata;
  const slices = (cluster.list('endpointslices', namespace) as readonly EndpointSlice[]).filter(
    ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
  );
  if (!slices[0])
    return [findingOf(service, { verdict: 'note', cause: { code: 'noSelector', params: {} }, fields: [fieldOf(service, 'spec')] })];

  const offered = slices.flatMap((slice) => slice.ports ?? []).map((port) => port.name ?? '');
  const index = ports.findIndex((port) => !offered.includes(port.name ?? ''));
  if (index < 0 || offered.length === 0) return [];

  const endpoints = cluster.get(`/registry/services/endpoints/${namespace}/${name}`);
  const params = { port: `"${ports[index]?.name ?? ''}"`, ports: offered.map((each) => `"${each}"`).join(', ') };
  const otherEnd = endpoints ? fieldOf(endpoints, 'subsets[0].ports') : fieldOf(slices[0], 'ports');
  return [
    findingOf(service, { cause: { code: 'endpointPort', params }, fields: [fieldOf(service, `spec.ports[${index}].name`), otherEnd] }),
  ];
}

function balancerFindings(examination: Examination, service: Service): readonly Finding[] {
  const isWaiting = service.spec?.type === 'LoadBalancer' && !service.status?.loadBalancer?.ingress?.length;
  if (!isWaiting || !examination.isAtRest || absenceOf(factsIn(examination), CONTROLLER_MANAGER)) return [];
  return [findingOf(service, { symptom: { code: 'noBalancer', params: {} }, fields: [fieldOf(service, 'spec.type')] })];
}

export function serviceFindings(examination: Examination, service: Service): readonly Finding[] {
  const { type, selector = {}, publishNotReadyAddresses } = service.spec ?? {};
  if (type === 'ExternalName') return [];
  if (Object.keys(selector).length === 0) return manualEndpointFindings(examination.cluster, service);

  const pods = examination.cluster.podsLabelled(service.metadata.namespace, selector).filter(({ status }) => status?.phase !== 'Succeeded');
  const ready = pods.filter((pod) => isActive(pod) && isPodReady(pod));
  if (ready.length === 0)
    return publishNotReadyAddresses && pods.length > 0 ? [] : emptyServiceFindings(examination, service, selector, pods);

  const ofPorts = portFindings(examination.cluster, service, ready);
  const declared = ofPorts.length > 0 ? ofPorts : declaredPortNotes(examination, service, ready);
  const mismatches = declared.length > 0 ? declared : exposedPortNotes(examination, service, ready);
  // No port is to blame while the Service leads to the wrong pods.
  const ofLabels = copiedLabelFinding(examination.cluster, service, mismatches.length > 0);
  return [...(ofLabels ? [ofLabels] : mismatches), ...balancerFindings(examination, service)];
}

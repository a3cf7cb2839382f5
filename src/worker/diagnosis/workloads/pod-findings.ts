// Follows the symptoms of a workload's pods to the fields of its template, or to the node, component or claim that they wait for.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { FieldName, Finding } from '#protocol/diagnosis.ts';
import { type Symptom, isRejection } from '#protocol/symptoms.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { ConfigMap, Node, PersistentVolumeClaim, Pod, StatefulSet } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { claimsOfPod } from '#sim/api/volumes.ts';
import { censusOf } from '../../reading/census.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { containerStatuses, failedInstance, readLog } from '../../reading/logs.ts';
import { componentBehind } from '../cluster/component-findings.ts';
import { containerCause } from '../containers/container-causes.ts';
import { sharedClaimCause } from '../storage/data-findings.ts';
import type { Examination } from '../examination.ts';
import {
  describeCommand,
  fieldOf,
  fieldsWith,
  findingOf,
  kubectl,
  merged,
  missingTarget,
  objectName,
  similarName,
  specField,
  withEffect,
} from '../finding.ts';
import type { Details } from '../finding.ts';
import { localImageCause } from '../containers/image-causes.ts';
import { withoutLateUpstream } from '../calls/late-upstreams.ts';
import { failedMountCause } from '../storage/mount-causes.ts';
import { nodeFailure } from '../cluster/node-findings.ts';
import { pressureBehind } from '../cluster/pressure-findings.ts';
import { missingSettings } from '../containers/missing-settings.ts';
import { podSymptoms, waitSymptom } from './pod-symptoms.ts';
import { preemptionCause } from '../scheduling/preempted-pods.ts';
import { rejectionsOf } from '../scheduling/rejections.ts';
import { schedulerNameCause, schedulingCause } from '../scheduling/scheduling-causes.ts';
import { unknownClaimPlace, unknownNodeCause } from '../scheduling/unknown-places.ts';
import { storageRules } from '../lazy-modules.ts';
import { volumePlaceCause } from '../storage/volume-places.ts';
import { rejectionOf } from '../reasons.ts';

const LOG_LINES = 6;

/** Adds the evidence that is costly to get, and so is read for only one of the pods that fail alike. */
function withEvidence(cluster: ClusterReader, pod: Pod, symptom: Symptom): Symptom {
  switch (symptom.code) {
    case 'noRoom':
    case 'noMatchingNode':
    case 'taint':
    case 'unschedulable':
      return { ...symptom, rejections: rejectionsOf(cluster, pod) };
    case 'waitsForClaim':
      return rejectionOf(pod) === 'volumePlace' ? { ...symptom, rejections: rejectionsOf(cluster, pod) } : symptom;
    case 'crash':
    case 'crashBeforeChange':
    case 'killed':
    case 'exitsAtOnce':
    case 'initRunning': {
      const status = containerStatuses(pod).find(({ name }) => name === symptom.params.container);
      const log = readLog(cluster, pod, status && failedInstance(cluster, pod, status));
      return typeof log === 'string' || log.length === 0 ? symptom : { ...symptom, logLines: log.slice(-LOG_LINES) };
    }
    default:
      return symptom;
  }
}

function settingCause(cluster: ClusterReader, workload: ApiObject, pod: Pod, symptom: Symptom<'missingObject' | 'missingKey'>): Details {
  const { kind, name } = symptom.params;
  const resource = kind === 'Secret' ? 'secrets' : 'configmaps';
  const source = cluster.get(`/registry/${resource}/${pod.metadata.namespace}/${name}`) as ConfigMap | undefined;

  if (symptom.code === 'missingKey' && source) {
    const { entry } = symptom.params;
    const fields = fieldsWith(workload, /\.key$/, entry);
    const fix = fields[0] && similarName(entry, Object.keys(source.data ?? {}));
    return { fields: [...fields, fieldOf(source, fix ? `data["${fix}"]` : 'data')], fix, commands: [pod, source].map(describeCommand) };
  }

  const fields = fieldsWith(workload, kind === 'Secret' ? /secret\w*\.(?:name|secretName)$/ : /configMap\w*\.name$/, name);
  const commands = [describeCommand(pod), `kubectl get ${resource} -A`];
  return { ...missingTarget(workload, name, cluster.listAll(resource), fields), commands };
}

/** Lists the settings that can keep a running pod from being ready. */
function readinessFields(workload: ApiObject, { spec }: Pod): readonly FieldName[] {
  const probes = (spec?.containers ?? []).flatMap((container) =>
    (['startupProbe', 'readinessProbe'] as const)
      .filter((probe) => container[probe])
      .map((probe) => `containers[name="${container.name}"].${probe}`),
  );
  return (spec?.readinessGates ? ['readinessGates'] : probes).map((path) => specField(workload, path));
}

/** Explains a pod that is neither ready nor complete, because one container has finished for good and another runs on. */
function remainingContainerCause(workload: ApiObject, { spec, status }: Pod): Details | undefined {
  const finished = status?.containerStatuses?.find(({ state }) => state?.terminated?.exitCode === 0);
  const running = status?.containerStatuses?.find(({ state }) => state?.running);
  if (!finished || !running || spec?.restartPolicy === 'Always') return undefined;

  return {
    cause: { code: 'containerStillRuns', params: { container: running.name, finished: finished.name } },
    fields: [specField(workload, `containers[name="${running.name}"].name`)],
  };
}

/** Finds the claim that only one pod may use, if the scheduler has said that it is taken. */
function exclusiveClaimCause(cluster: ClusterReader, pod: Pod, { message }: Symptom): Details | undefined {
  if (!message?.includes('ReadWriteOncePod')) return undefined;

  const names = claimsOfPod(pod).map(({ name }) => name);
  const claims = cluster.list('persistentvolumeclaims', pod.metadata.namespace) as readonly PersistentVolumeClaim[];
  const claim = claims.find(({ metadata, spec }) => names.includes(metadata.name ?? '') && spec?.accessModes?.includes('ReadWriteOncePod'));
  return (
    claim && { cause: { code: 'claimInUse', params: { claim: claim.metadata.name ?? '' } }, fields: [fieldOf(claim, 'spec.accessModes')] }
  );
}

/** Explains a pod that a StatefulSet's rollout waits for. The template may be right by now, so none of its fields is blamed. */
function outdatedPodCause({ cluster, isAtRest }: Examination, workload: ApiObject, pod: Pod, symptom: Symptom): Details | undefined {
  if (workload.kind !== 'StatefulSet' || !isAtRest || pod.metadata.deletionTimestamp || isPodReady(pod)) return undefined;

  const set = workload as StatefulSet;
  const { name = '', labels } = pod.metadata;
  const isOutdated = labels?.['controller-revision-hash'] !== set.status?.updateRevision;
  if (!isOutdated || set.spec?.podManagementPolicy === 'Parallel' || censusOf(cluster, set).hold === 'partition') return undefined;

  // Deleting a pod that found no node may not be enough, so that is left to the tried remedies.
  const cause = { code: 'outdatedPod', params: { pod: name } } as const;
  return isRejection(symptom) ? { cause } : { cause, remedyCommand: kubectl(`delete pod ${name}`, pod) };
}

function causeOf(examination: Examination, workload: ApiObject, pod: Pod, symptom: Symptom): Details | undefined {
  const { cluster } = examination;
  switch (symptom.code) {
    case 'imageNeverPull':
    case 'imageOfficial':
    case 'imageNotPushed':
      return localImageCause(examination, workload, pod, symptom);
    case 'missingObject':
    case 'missingKey':
      return settingCause(cluster, workload, pod, symptom);
    case 'noRoom':
    case 'noMatchingNode':
    case 'taint':
    case 'unschedulable':
      return { ...schedulingCause(cluster, workload, pod, symptom), ...preemptionCause(cluster, workload) };
    case 'gated':
      return schedulingCause(cluster, workload, pod, symptom);
    case 'waitsForClaim':
      return (
        sharedClaimCause(cluster, workload, pod) ??
        exclusiveClaimCause(cluster, pod, symptom) ??
        unknownClaimPlace(cluster, pod) ??
        preemptionCause(cluster, workload) ??
        volumePlaceCause(cluster, workload, pod)
      );
    case 'volumeNode':
    case 'volumeZone':
      return unknownClaimPlace(cluster, pod);
    case 'volumeInUse':
      return sharedClaimCause(cluster, workload, pod);
    case 'unseen':
      return schedulerNameCause(cluster, workload, pod);
    case 'notReady':
      return remainingContainerCause(workload, pod) ?? { fields: readinessFields(workload, pod) };
    case 'mount':
    case 'starting':
      return failedMountCause(cluster, workload, pod, symptom);
    case 'nodeGone': {
      const fields = fieldsWith(workload, /\.nodeName$/, symptom.params.node);
      const comesBack = workload.kind !== 'Pod' && fields.length > 0;
      const unknown = fields.length > 0 ? unknownNodeCause(cluster, [symptom.params.node], fields) : undefined;
      return { fields, ...(comesBack && { symptom: { ...symptom, variant: 'inTemplate' } }), ...unknown };
    }
    default:
      if ('image' in symptom.params) return { fields: fieldsWith(workload, /\.image$/, symptom.params.image), fix: symptom.suggestion };
      return containerCause(cluster, workload, pod, symptom);
  }
}

function findingsOfClaims(examination: Examination, workload: ApiObject, pod: Pod, symptom: Symptom): readonly Finding[] {
  const { cluster } = examination;
  return claimsOfPod(pod).flatMap(({ name }) => {
    const claim = cluster.get(`/registry/persistentvolumeclaims/${pod.metadata.namespace}/${name}`) as PersistentVolumeClaim | undefined;
    if (!claim) {
      const target = missingTarget(workload, name, cluster.listAll('persistentvolumeclaims'), fieldsWith(workload, /claimName$/, name));
      const commands = [describeCommand(pod), 'kubectl get persistentvolumeclaims -A'];
      return findingOf(workload, { symptom, cause: { code: 'noClaim', params: { claim: name } }, commands, ...target });
    }

    const { neededClaimFindings } = storageRules.get();
    const findings = neededClaimFindings(examination, claim).map((finding) => withEffect(finding, workload, symptom));
    const suffix = `-${pod.metadata.name}`;
    if (workload.kind !== 'StatefulSet' || !name.endsWith(suffix)) return findings;

    // The claim is in no file, but the template that it was made from is.
    const templates = (workload as StatefulSet).spec?.volumeClaimTemplates ?? [];
    const index = templates.findIndex(({ metadata }) => `${metadata?.name}${suffix}` === name);
    return findings.map((finding) => ({
      ...finding,
      fields: [...finding.fields, fieldOf(workload, `spec.volumeClaimTemplates[${index}].${finding.fields[0]?.path ?? 'spec'}`)],
    }));
  });
}

/** Returns the finding of the node that a symptom waits for, if that node has failed. */
function findingOfNode(examination: Examination, symptom: Symptom): Finding | undefined {
  const node = 'node' in symptom.params && (examination.cluster.get(`/registry/minions/${symptom.params.node}`) as Node | undefined);
  return node && symptom.code !== 'imageNotPushed' ? nodeFailure(examination, node) : undefined;
}

function follow(examination: Examination, workload: ApiObject, pod: Pod, observed: Symptom): readonly Finding[] {
  const { cluster } = examination;
  const symptom = withoutLateUpstream(cluster, pod, withEvidence(cluster, pod, observed));
  if (!symptom) return [];

  const ofPressure = symptom.rejections && pressureBehind(examination, pod);
  const root = ofPressure ?? findingOfNode(examination, symptom) ?? componentBehind(examination, symptom);
  if (root) return [withEffect(root, workload, symptom)];

  const waitsForStorage = symptom.code === 'waitsForClaim' || 'plugin' in symptom.params;
  const ofClaims = waitsForStorage ? findingsOfClaims(examination, workload, pod, symptom) : [];
  if (ofClaims.length > 0) return ofClaims;

  const logs =
    'container' in symptom.params && (symptom.logLines ?? symptom.code === 'initRunning')
      ? [kubectl(`logs ${pod.metadata.name} -c ${symptom.params.container}`, pod)]
      : [];
  const details = outdatedPodCause(examination, workload, pod, symptom) ?? causeOf(examination, workload, pod, symptom);
  const code = details?.cause?.code;
  const triedWorkload = isRejection(symptom) || code === 'volumeElsewhere' || code === 'predecessorPreempted' ? workloadOf(pod) : undefined;
  const finding = findingOf(workload, { symptom, triedWorkload, commands: [describeCommand(pod), ...logs], ...details });

  // The kubelet reads a container's settings only once it has the image, so a lack of this cluster would hide their faults.
  const hidden = finding.isLackOfCluster ? missingSettings(cluster, pod) : [];
  return [...hidden.flatMap((each) => follow(examination, workload, pod, each)), finding];
}

/** Follows each distinct symptom once, in the first pod that has it. */
function followAll(
  examination: Examination,
  workload: ApiObject,
  pods: readonly Pod[],
  observe: (pod: Pod) => readonly (Symptom | undefined)[],
): readonly Finding[] {
  const groups = new Map<string, { readonly symptom: Symptom; readonly pod: Pod; readonly keys: string[] }>();
  for (const pod of pods) {
    for (const symptom of observe(pod).filter((each) => each !== undefined)) {
      // The pods of a StatefulSet each wait for a claim of their own.
      const id = JSON.stringify([symptom.code, symptom.params, symptom.code === 'waitsForClaim' && claimsOfPod(pod)]);
      const group = groups.get(id) ?? { symptom, pod, keys: [] };
      group.keys.push(objectName(pod).key);
      groups.set(id, group);
    }
  }

  return merged(
    [...groups.values()].flatMap(({ symptom, pod, keys }) =>
      follow(examination, workload, pod, symptom).map((finding) => ({ ...finding, pods: keys })),
    ),
  );
}

export function reportedPodFindings(examination: Examination, workload: ApiObject, pods: readonly Pod[]): readonly Finding[] {
  return followAll(examination, workload, pods, (pod) => podSymptoms(examination, pod));
}

/** Returns the failures that the pods report or, if there are none, where they wait. */
export function podFindings(examination: Examination, workload: ApiObject, pods: readonly Pod[]): readonly Finding[] {
  const reported = reportedPodFindings(examination, workload, pods);
  return reported.length > 0 ? reported : followAll(examination, workload, pods, (pod) => [waitSymptom(examination, pod)]);
}

/** Returns why pods that are being deleted are still there. */
export function terminationFindings(examination: Examination, workload: ApiObject, pods: readonly Pod[]): readonly Finding[] {
  return followAll(examination, workload, pods, (pod) => [waitSymptom(examination, pod), ...podSymptoms(examination, pod)]);
}

// The changes to a manifest that may cure each weakness. They are guesses until the trials have been played with them.
//
// A database whose disk belongs to one node gets no cure for the loss of that node. Shared storage would pass the trial, but is poor
// advice.
import { databaseImageOf } from '#lib/catalog/images/databases.ts';
import type { FieldName } from '#protocol/diagnosis.ts';
import type { Cure, CureAdvice, CureEdit } from '#protocol/trials.ts';
import type { Container, Deployment, HorizontalPodAutoscaler, Pod, PodDisruptionBudget, VolumeMount } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { templateOf } from '#sim/api/pod-template.ts';
import { hasLabels, matchesLabelSelector } from '#sim/api/selectors.ts';
import { absolute } from '#sim/linux/files.ts';
import { containersOf as containersWithPaths, settingsOf } from '../connections/settings.ts';
import { fieldOf, objectName, specField } from '../diagnosis/finding.ts';
import type { ClusterReader } from '../reading/cluster-reader.ts';
import type { Database } from '../reading/databases.ts';
import { missingFsGroup, refusesLostAndFound } from '../reading/disk-needs.ts';
import { autoscalerOf, containersOf, lacksCpuRequest, servicesOf, stateOf } from './application.ts';
import { stateSignOf } from './kept-state.ts';
import { isLoadGenerator } from './load-generators.ts';
import { manifestOf } from './manifests.ts';

const PRE_STOP_SECONDS = 5;
const CPU_REQUEST = '100m';
const CPU_TARGET_PERCENT = 60;

const HOSTNAME = 'kubernetes.io/hostname';

/** Advice takes the place of a cure that might damage the real application. */
export type Remedy = Cure | CureAdvice;

const set = (field: FieldName, value: unknown): CureEdit => ({ type: 'set', field, value });
const append = (field: FieldName, value: unknown): CureEdit => ({ type: 'append', field, value });
const remove = (field: FieldName): CureEdit => ({ type: 'remove', field });

export const containerField = (workload: ApiObject, { name }: Container, path = ''): FieldName =>
  specField(workload, `containers[name="${name}"]${path && `.${path}`}`);

/** Names a new object. It states a namespace only if the manifest of its neighbour does not leave that to the command. */
function metadataBeside({ metadata: { namespace = 'default' } }: ApiObject, name: string): object {
  return { name, ...(namespace !== 'default' && { namespace }) };
}

const add = (beside: ApiObject, object: object): CureEdit => ({ type: 'add', beside: objectName(beside), object });

const labelsOf = (workload: ApiObject): object =>
  (workload as Deployment).spec?.selector?.matchLabels ?? templateOf(workload).metadata?.labels ?? {};

/** Withholds a cure that runs further pods of a workload, or moves it, if it seems to keep state. */
export function unlessStateful(cluster: ClusterReader, workload: ApiObject, remedy: Remedy): Remedy {
  const sign = stateSignOf(cluster, workload);
  return sign ? { code: 'keepsState', sign } : remedy;
}

/** A further pod of such a workload needs a spare node, which the user's real cluster may lack. */
function allowsOnePodPerNode(workload: ApiObject): boolean {
  const { metadata, spec } = templateOf(workload);
  const terms = spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const avoidsItself = terms.some(({ labelSelector }) => labelSelector && matchesLabelSelector(labelSelector, metadata?.labels));
  const hasHostPort = containersOf(workload).some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort));
  return avoidsItself || hasHostPort || spec?.hostNetwork === true;
}

export function useDeployment(cluster: ClusterReader, pod: ApiObject): Remedy {
  const { metadata, spec } = manifestOf(pod) as Pod;
  const { name = '', labels = { app: name }, annotations = {} } = metadata;
  if ((spec?.restartPolicy ?? 'Always') !== 'Always') return { code: 'ownRestartPolicy' };

  const strategy = stateSignOf(cluster, pod) && { strategy: { type: 'Recreate' } };
  const template = { metadata: { labels, ...(Object.keys(annotations).length > 0 && { annotations }) }, spec };
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: metadataBeside(pod, name),
    spec: { replicas: 1, ...strategy, selector: { matchLabels: labels }, template },
  };
  return { code: 'useDeployment', edits: [{ type: 'replace', replaced: objectName(pod), object: deployment }] };
}

/** Two servers must not use one directory, so a Deployment has to stop the old pod first. */
function recreateEdits(workload: ApiObject): readonly CureEdit[] {
  const isRolling = workload.kind === 'Deployment' && (workload as Deployment).spec?.strategy?.type !== 'Recreate';
  return isRolling ? [set(fieldOf(workload, 'spec.strategy'), { type: 'Recreate' })] : [];
}

export const useRecreate = (workload: ApiObject): Cure => ({ code: 'useRecreate', edits: recreateEdits(workload) });

export function useRollingUpdate(workload: ApiObject): Remedy {
  if (allowsOnePodPerNode(workload)) return { code: 'onePerNode' };

  const { maxSurge } = (workload as Deployment).spec?.strategy?.rollingUpdate ?? {};
  const surge = maxSurge === 0 || maxSurge === '0%' ? [set(fieldOf(workload, 'spec.strategy.rollingUpdate.maxSurge'), 1)] : [];
  return { code: 'useRollingUpdate', edits: [set(fieldOf(workload, 'spec.strategy.rollingUpdate.maxUnavailable'), 0), ...surge] };
}

/**
 * Makes the mount at `index` work on a real disk, once it is at `mountPath`. For `postgres:17` at /var/lib/postgresql/data it adds
 * PGDATA=/var/lib/postgresql/data/pgdata, and for `mysql:5.7` a subPath, which both keep the data away from lost+found. For an image that
 * is not root it adds fsGroup.
 */
function diskEdits(cluster: ClusterReader, database: Database, index: number, mountPath: string): readonly CureEdit[] {
  const { workload, pod, container, server } = database;
  const group = missingFsGroup(pod, container);
  const ownership = group === undefined ? [] : [set(specField(workload, 'securityContext.fsGroup'), group)];

  // The user's own image may be built on any version.
  const { isGuess, directorySettings } = databaseImageOf(container.image ?? '', server.engine);
  const mayRefuse = refusesLostAndFound(database) || (isGuess === true && server.engine === 'mysql');
  const { subPath, subPathExpr } = writtenMounts(database)[index] ?? {};
  if (!mayRefuse || server.directory !== mountPath || subPath || subPathExpr) return ownership;

  const settings = containersWithPaths(workload).flatMap((subject) => settingsOf(cluster, subject));
  const canSetPgdata = server.engine === 'postgres' && !settings.some(({ name }) => directorySettings.includes(name));
  const below = canSetPgdata
    ? append(containerField(workload, container, 'env'), { name: 'PGDATA', value: `${mountPath}/pgdata` })
    : set(containerField(workload, container, `volumeMounts[${index}].subPath`), 'data');
  return [below, ...ownership];
}

/** Lists the mounts in the template, without those that admission adds to a pod. */
function writtenMounts({ workload, container }: Database): readonly VolumeMount[] {
  return containersOf(workload).find(({ name }) => name === container.name)?.volumeMounts ?? [];
}

export function moveMount(cluster: ClusterReader, database: Database, field: FieldName): Cure {
  const { workload, server, missedMount } = database;
  const index = writtenMounts(database).findIndex(({ name }) => name === missedMount?.volume);
  const disk = diskEdits(cluster, database, index, server.mountPath);
  return { code: 'moveMount', edits: [set(field, server.mountPath), ...disk, ...recreateEdits(workload)] };
}

/** Keeps the mount of a volume that holds the data now, and puts a claim behind it. */
export function addClaim(cluster: ClusterReader, database: Database): Remedy {
  const { workload, container, mount, server, place } = database;
  const mounts = containersOf(workload).flatMap(({ volumeMounts = [] }) => volumeMounts);
  const hasOtherFiles = place.type === 'hostPath' && mounts.filter(({ name }) => name === mount?.volume).length > 1;
  if ('claim' in place || place.type === 'ephemeral' || hasOtherFiles) return { code: 'ownVolume' };

  const unused = (name: string, taken: readonly (string | undefined)[]): string =>
    taken.includes(name) ? unused(`${name}-2`, taken) : name;
  const volumeNames = (database.pod.spec?.volumes ?? []).map(({ name }) => name);
  const claimNames = cluster.list('persistentvolumeclaims', workload.metadata.namespace).map(({ metadata }) => metadata.name);

  const name = mount?.volume ?? unused('data', volumeNames);
  const present = specField(workload, `volumes[name="${name}"]`);
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

  const { mountPath } = mount ?? server;
  const written = writtenMounts(database);
  const index = mount ? written.findIndex((each) => absolute(each.mountPath, '/') === mountPath) : written.length;
  const mounting = [
    ...(mount ? [] : [append(containerField(workload, container, 'volumeMounts'), { name, mountPath })]),
    ...diskEdits(cluster, database, index, mountPath),
  ];

  if (workload.kind === 'StatefulSet') {
    const template = append(fieldOf(workload, 'spec.volumeClaimTemplates'), { metadata: { name }, spec });
    return { code: 'addClaim', edits: [...mounting, ...(mount ? [remove(present)] : []), template] };
  }

  const claimName = unused(`${workload.metadata.name}-data`, claimNames);
  const volume = { name, persistentVolumeClaim: { claimName } };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: metadataBeside(workload, claimName), spec };
  const declaring = mount ? set(present, volume) : append(specField(workload, 'volumes'), volume);
  return { code: 'addClaim', edits: [...mounting, declaring, ...recreateEdits(workload), add(workload, claim)] };
}

/** An autoscaler decides the replicas in place of its workload. */
export function replicasField(cluster: ClusterReader, workload: ApiObject): FieldName {
  const autoscaler = autoscalerOf(cluster, workload);
  const isActive = autoscaler && !containersOf(workload).some(lacksCpuRequest);
  return isActive ? fieldOf(autoscaler, 'spec.minReplicas') : fieldOf(workload, 'spec.replicas');
}

export function addReplica(cluster: ClusterReader, workload: ApiObject): Remedy {
  if (isLoadGenerator(cluster, workload)) return { code: 'loadGenerator' };
  if (allowsOnePodPerNode(workload)) return { code: 'onePerNode' };

  const autoscaler = autoscalerOf(cluster, workload);
  const room = autoscaler?.spec.maxReplicas === 1 ? [set(fieldOf(autoscaler, 'spec.maxReplicas'), 2)] : [];
  return { code: 'addReplica', edits: [set(replicasField(cluster, workload), 2), ...room] };
}

/** Returns the port on which a container gets the requests of its Service. */
function servedPort(cluster: ClusterReader, workload: ApiObject, { ports = [] }: Container): string | number | undefined {
  const targets = servicesOf(cluster, workload).flatMap(({ spec }) => (spec?.ports ?? []).map(({ port, targetPort = port }) => targetPort));
  const declared = targets.find((target) => ports.some(({ name, containerPort }) => target === name || target === containerPort));
  return declared ?? targets[0] ?? ports[0]?.containerPort;
}

/** The paths of a program are unknown, so the probe only connects. */
export function addReadinessProbe(cluster: ClusterReader, workload: ApiObject, container: Container): Cure {
  const probe = { tcpSocket: { port: servedPort(cluster, workload, container) }, periodSeconds: 2 };
  return { code: 'addReadinessProbe', edits: [set(containerField(workload, container, 'readinessProbe'), probe)] };
}

export function addStartupProbe(cluster: ClusterReader, workload: ApiObject, container: Container, startSeconds: number): Cure {
  if (container.startupProbe) {
    const { periodSeconds = 10, failureThreshold = 3 } = container.startupProbe;
    const attempts = failureThreshold + Math.ceil((2 * startSeconds) / periodSeconds);
    return { code: 'extendStartupProbe', edits: [set(containerField(workload, container, 'startupProbe.failureThreshold'), attempts)] };
  }

  const probe = {
    tcpSocket: { port: servedPort(cluster, workload, container) },
    periodSeconds: 2,
    failureThreshold: Math.ceil(startSeconds) + 15,
  };
  return { code: 'addStartupProbe', edits: [set(containerField(workload, container, 'startupProbe'), probe)] };
}

export function addPreStop(workload: ApiObject, container: Container): Remedy {
  const { terminationGracePeriodSeconds = 30 } = templateOf(workload).spec ?? {};
  const grace = terminationGracePeriodSeconds > PRE_STOP_SECONDS ? [] : [set(specField(workload, 'terminationGracePeriodSeconds'), 30)];

  const { preStop } = container.lifecycle ?? {};
  if (preStop && !preStop.sleep) return grace.length > 0 ? { code: 'addPreStop', edits: grace } : { code: 'ownHook' };

  const isLongEnough = (preStop?.sleep?.seconds ?? 0) >= PRE_STOP_SECONDS;
  const hook = set(containerField(workload, container, 'lifecycle.preStop'), { sleep: { seconds: PRE_STOP_SECONDS } });
  return { code: 'addPreStop', edits: isLongEnough ? grace : [hook, ...grace] };
}

/** The spread keeps the replicas apart, and the budget lets a drain take only one at a time if they still meet. */
export function spreadReplicas(cluster: ClusterReader, workload: ApiObject): Remedy {
  const { metadata, spec } = templateOf(workload);
  const isSpread = spec?.topologySpreadConstraints?.some(({ topologyKey }) => topologyKey === HOSTNAME);
  if (isSpread || spec?.affinity?.podAffinity) return { code: 'ownPlacement' };

  const selector = { matchLabels: labelsOf(workload) };
  const spread = { maxSkew: 1, topologyKey: HOSTNAME, whenUnsatisfiable: 'ScheduleAnyway', labelSelector: selector };
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: metadataBeside(workload, workload.metadata.name ?? ''),
    spec: { maxUnavailable: 1, selector },
  };

  // A pod with two budgets cannot be evicted at all.
  const budgets = cluster.list('poddisruptionbudgets', workload.metadata.namespace) as readonly PodDisruptionBudget[];
  const hasBudget = budgets.some(
    (each) => each.metadata.name === workload.metadata.name || hasLabels(metadata?.labels, each.spec?.selector?.matchLabels ?? {}),
  );
  const edits = [append(specField(workload, 'topologySpreadConstraints'), spread), ...(hasBudget ? [] : [add(workload, budget)])];
  return { code: 'spreadReplicas', edits };
}

export function loosenBudget(budget: PodDisruptionBudget): Cure {
  const minimum = budget.spec?.minAvailable === undefined ? [] : [remove(fieldOf(budget, 'spec.minAvailable'))];
  return { code: 'loosenBudget', edits: [set(fieldOf(budget, 'spec.maxUnavailable'), 1), ...minimum] };
}

/** Removes only the name of a node. A label or a hostPath says that the pod needs something which that node has. */
export function untieFromNode(workload: ApiObject, field: FieldName): Remedy {
  const { nodeName, nodeSelector = {}, volumes = [] } = templateOf(workload).spec ?? {};
  const namesNode = nodeName !== undefined || Object.keys(nodeSelector).join() === HOSTNAME;
  if (!namesNode || volumes.some(({ hostPath }) => hostPath)) return { code: 'ownPlacement' };
  return { code: 'untieFromNode', edits: [remove(field)] };
}

const roomyMaximum = (replicas: number): number => Math.max(2 * replicas, replicas + 2);

/** Gives a workload whatever it lacks for scaling: requests, an autoscaler, or room below the autoscaler's maximum. */
export function scalingEdits(cluster: ClusterReader, workload: ApiObject): readonly CureEdit[] {
  const { apiVersion, kind, metadata } = workload;
  const { wanted } = stateOf(cluster, workload);
  const requests = containersOf(workload)
    .filter(lacksCpuRequest)
    .map((container) => set(containerField(workload, container, 'resources.requests.cpu'), CPU_REQUEST));

  const present = autoscalerOf(cluster, workload);
  if (present)
    return [...requests, ...(present.spec.maxReplicas > wanted ? [] : [set(fieldOf(present, 'spec.maxReplicas'), roomyMaximum(wanted))])];

  const spec: HorizontalPodAutoscaler['spec'] = {
    scaleTargetRef: { apiVersion, kind, name: metadata.name ?? '' },
    minReplicas: wanted,
    maxReplicas: roomyMaximum(wanted),
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: CPU_TARGET_PERCENT } } }],
  };
  const autoscaler = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: metadataBeside(workload, metadata.name ?? ''),
    spec,
  };
  return [...requests, add(workload, autoscaler)];
}

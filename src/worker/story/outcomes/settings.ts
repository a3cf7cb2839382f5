// States what ConfigMaps and Secrets mean for the pods that use them, and what a namespace's rules mean for new pods.
import { parseTime } from '#lib/base/time.ts';
import type { ConfigMap, Namespace, Pod, PodSpec, ResourceQuota, Secret, VolumeMount } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { configMapsOf, secretsOf } from '#sim/api/pod-references.ts';
import { KUBE_PROXY } from '#sim/wire/actors.ts';
import { done, listOf } from '../outcome.ts';
import { missingControllers } from './control-plane.ts';
import { activePods, changedLabels, hasChanged, nameOf, named, namespaceOf, workloadsOf } from './ending.ts';
import type { Ending, Meaning } from './ending.ts';

const POD_SECURITY_LABEL = 'pod-security.kubernetes.io/enforce';

function refersTo(spec: PodSpec | undefined, object: ApiObject): boolean {
  return spec !== undefined && (object.kind === 'Secret' ? secretsOf(spec) : configMapsOf(spec)).has(nameOf(object));
}

const usersOf = ({ cluster }: Ending, object: ApiObject): readonly Pod[] =>
  activePods(cluster, namespaceOf(object)).filter(({ spec }) => refersTo(spec, object));

const hasSubPath = ({ subPath, subPathExpr }: VolumeMount): boolean => Boolean(subPath || subPathExpr);

/** Lists the mounts of a ConfigMap or Secret in a pod's main containers and sidecars. */
function mountsOf({ spec }: Pod, object: ApiObject): readonly VolumeMount[] {
  const { containers = [], initContainers = [], volumes = [] } = spec ?? {};
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const names = new Set(volumes.filter((volume) => refersTo({ containers: [], volumes: [volume] }, object)).map(({ name }) => name));
  return [...containers, ...sidecars].flatMap(({ volumeMounts = [] }) => volumeMounts).filter(({ name }) => names.has(name));
}

/** Whether a container of the pod has been running since before the action, so that it read its variables earlier. */
function startedEarlier({ cluster, milestones }: Ending, { status }: Pod): boolean {
  const actionUs = cluster.kernel.config.epochUs + (milestones[0]?.entry.deliverUs ?? 0);
  return (status?.containerStatuses ?? []).some(({ state }) => (parseTime(state?.running?.startedAt ?? '') ?? Infinity) < actionUs - 1e6);
}

export const configMeaning: Meaning<ConfigMap | Secret> = (subject, ending) => {
  const { object } = subject;
  const users = usersOf(ending, object);
  const say = (code: Parameters<typeof done>[0], pods: readonly Pod[]): ReturnType<typeof done> =>
    done(
      code,
      { ...named(object), count: pods.length, ...(pods.length === 1 && !pods[0]?.metadata.ownerReferences && { variant: 'pod' }) },
      workloadsOf(pods),
    );
  if (`${namespaceOf(object)}/${nameOf(object)}` === `kube-system/${KUBE_PROXY}`) return done('config_proxy');
  if (users.length === 0) return done('config_unused', named(object));
  const earlier = hasChanged(subject, ({ data }) => data) ? users.filter((pod) => startedEarlier(ending, pod)) : [];
  const withVariables = earlier.filter(({ spec }) => spec && refersTo({ ...spec, volumes: [], imagePullSecrets: [] }, object));
  const withFiles = earlier.filter((pod) => mountsOf(pod, object).some((mount) => !hasSubPath(mount)));
  const withSubPath = earlier.filter((pod) => mountsOf(pod, object).some(hasSubPath));
  if (withSubPath.length > 0) return say(withVariables.length > 0 ? 'config_subPathAndVariables' : 'config_subPath', withSubPath);
  if (withVariables.length > 0) return say(withFiles.length > 0 ? 'config_filesOnly' : 'config_stale', withVariables);
  if (withFiles.length > 0) return say('config_files', withFiles);
  return earlier.length > 0 ? say('config_stale', earlier) : say('config_used', users);
};

export const configRemoval: Meaning = ({ object }, ending) => {
  const users = usersOf(ending, object).filter(({ status }) => status?.phase === 'Running');
  return users.length > 0 ? done('config_deleted', named(object), workloadsOf(users)) : done('doneDeleted', { ...named(object), count: 1 });
};

export const namespaceMeaning: Meaning<Namespace> = (subject) => {
  const { object, before } = subject;
  const level = object.metadata.labels?.[POD_SECURITY_LABEL];
  if (level && level !== before?.metadata.labels?.[POD_SECURITY_LABEL]) return done('namespace_security', { ...named(object), level });
  const labels = changedLabels(subject);
  return labels.length > 0
    ? done('namespace_labelled', { ...named(object), labels: listOf(labels) })
    : done('namespace_ready', named(object));
};

export const quotaMeaning: Meaning<ResourceQuota> = ({ object }, ending) => {
  const limits = Object.entries(object.spec?.hard ?? {}).map(
    ([resource, hard]) => `${resource} ${object.status?.used?.[resource] ?? 0}/${hard}`,
  );
  return missingControllers(ending) ?? done('namespace_quota', { ...named(object), limits: listOf(limits) });
};

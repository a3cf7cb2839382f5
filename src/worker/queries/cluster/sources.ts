// The objects that several parts of the Cluster view's answer read, listed once for each query.
import { isSystemNamespace, workloadOf } from '#lib/kubernetes/workload.ts';
import type { Pod, Service } from '#sim/api/generated/types.ts';
import { type ApiObject, controllerOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { NetworkState } from '../../connections/network-state.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { systemPods } from '../../reading/lanes/records.ts';
import { WORKLOAD_RESOURCES, isWorkloadKind } from '../../reading/owners.ts';
import { isPreinstalled } from '../../reading/user-objects.ts';
import { templateOf } from '../apps/cluster.ts';

/** More pods than this are drawn in groups, without details. */
export const DETAILED_PODS_MAX = 400;

export interface Sources {
  readonly kernel: Kernel;
  readonly cluster: ClusterReader;
  readonly network: NetworkState;
  readonly showSystem: boolean;
  /** The top-level workloads and the Services of all namespaces, oldest first. */
  readonly workloads: readonly ApiObject[];
  readonly services: readonly Service[];
  /** The pods of the namespaces that are shown, oldest first. Of too many, these are an even sample. */
  readonly pods: readonly Pod[];
  /** Whether the pods are few enough to be drawn one by one. */
  readonly isDetailed: boolean;
  readonly isShown: (object: ApiObject) => boolean;
}

/** A Job that was started from a CronJob by hand goes by its own name. */
function isTopLevel(workload: ApiObject): boolean {
  const { namespace, name } = workload.metadata;
  return !isWorkloadKind(controllerOf(workload)?.kind ?? '') || workloadOf(workload) === `${namespace}/${name}`;
}

/** Returns the `workload` in the summaries of a workload's pods, whether or not it has any. */
export function workloadOfPods(workload: ApiObject): string {
  const { namespace, name = '' } = workload.metadata;
  // A CronJob's pods belong to its Jobs, which go by its name.
  if (workload.kind === 'CronJob') return `${namespace}/${name}`;

  const ownerReferences = [{ kind: workload.kind, name, controller: true }];
  return workloadOf({ metadata: { namespace, labels: templateOf(workload)?.metadata?.labels, ownerReferences } });
}

/** Returns a test for the objects in the system's namespaces that the user has created or edited. */
function ownSystemObjects(cluster: ClusterReader): (object: ApiObject) => boolean {
  const isSystemPod = systemPods(cluster);
  const isFromHelm = ({ metadata }: ApiObject): boolean => metadata.managedFields?.some(({ manager }) => manager === 'helm') ?? false;
  return (object) => (object.kind === 'Pod' ? !isSystemPod(object as Pod) : !isPreinstalled(object) || isFromHelm(object));
}

export function readSources(kernel: Kernel, showSystem: boolean): Sources {
  const cluster = new ClusterReader(kernel);
  const isOwn = ownSystemObjects(cluster);
  const isShown = (object: ApiObject): boolean => showSystem || !isSystemNamespace(object.metadata.namespace ?? '') || isOwn(object);
  const shownPods = cluster.listAll('pods').filter(isShown);
  const isDetailed = shownPods.length <= DETAILED_PODS_MAX;
  const step = Math.ceil(shownPods.length / DETAILED_PODS_MAX);
  const pods = isDetailed ? cluster.listByAge('pods').filter(isShown) : shownPods.filter((_, index) => index % step === 0);

  return {
    kernel,
    cluster,
    network: new NetworkState(kernel),
    showSystem,
    workloads: cluster.listByAge(...Object.values(WORKLOAD_RESOURCES)).filter(isTopLevel),
    services: cluster.listByAge('services/specs') as readonly Service[],
    pods: pods as readonly Pod[],
    isDetailed,
    isShown,
  };
}

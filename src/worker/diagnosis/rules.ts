// Lists the rules for each kind of object.
import type { LazyModule } from '#lib/base/lazy-module.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { BuiltInKind } from '#sim/api/kinds/index.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { builtInKindOf } from '../reading/picture-kinds.ts';
import { callFindings } from './calls/call-findings.ts';
import { commandFindings } from './access/command-findings.ts';
import { componentFindings } from './cluster/component-findings.ts';
import { budgetFindings } from './scheduling/drain-findings.ts';
import { placementNotes } from './scheduling/placement-notes.ts';
import { blindSpotNotes } from './scheduling/scheduler-blind-spots.ts';
import { daemonSetKeyNotes } from './scheduling/scheduling-causes.ts';
import { tolerationNotes } from './scheduling/timed-tolerations.ts';
import { dataNotes } from './storage/data-findings.ts';
import { diskNotes } from './storage/disk-notes.ts';
import type { Examination } from './examination.ts';
import { federationFindings } from './cluster/federation-findings.ts';
import { accessRules, autoscalerRules, networkRules, storageRules } from './lazy-modules.ts';
import { loopFindings } from './containers/loop-findings.ts';
import { manifestNotes } from './cluster/manifest-findings.ts';
import { nodeFindings } from './cluster/node-findings.ts';
import { conditionFindings, finalizerFindings } from './cluster/object-findings.ts';
import { serviceFindings } from './network/service-findings.ts';
import { setupFindings } from './cluster/setup-findings.ts';
import { lingeringFindings, namespaceFindings } from './cluster/termination-findings.ts';
import { workloadNotes } from './workloads/workload-notes.ts';

/** A rule gets only objects of the kind that it is listed for. */
type Rule = (examination: Examination, object: never) => readonly Finding[];

/** Lists the faults in what a workload's programs are set to do. */
export function settingFindings(examination: Examination, workload: ApiObject): readonly Finding[] {
  return [...callFindings(examination, workload), ...commandFindings(examination, workload)];
}

function workloadFindings(examination: Examination, workload: ApiObject): readonly Finding[] {
  return [
    ...examination.failuresOf(workload),
    ...settingFindings(examination, workload),
    ...loopFindings(examination, workload),
    ...dataNotes(examination, workload),
    ...diskNotes(examination, workload),
    ...workloadNotes(examination, workload),
    ...placementNotes(examination, workload),
    ...daemonSetKeyNotes(examination, workload),
    ...blindSpotNotes(examination, workload),
    ...tolerationNotes(examination, workload),
  ];
}

/** Returns a rule that asks for its module only when it is applied. */
function lazyRule<Name extends string>(module: LazyModule<Readonly<Record<NoInfer<Name>, Rule>>>, name: Name): Rule {
  return (examination, object) => module.get()[name](examination, object);
}

const BUILT_IN_RULES: Readonly<Partial<Record<BuiltInKind, Rule>>> = {
  Pod: workloadFindings,
  Deployment: workloadFindings,
  StatefulSet: workloadFindings,
  DaemonSet: workloadFindings,
  ReplicaSet: workloadFindings,
  ReplicationController: workloadFindings,
  Job: workloadFindings,
  CronJob: workloadFindings,
  Node: nodeFindings,
  Namespace: namespaceFindings,
  PodDisruptionBudget: budgetFindings,
  Service: serviceFindings,
  Ingress: lazyRule(networkRules, 'ingressFindings'),
  NetworkPolicy: lazyRule(networkRules, 'policyFindings'),
  PersistentVolumeClaim: lazyRule(storageRules, 'claimFindings'),
  PersistentVolume: lazyRule(storageRules, 'volumeFindings'),
  Secret: lazyRule(accessRules, 'secretFindings'),
  Role: lazyRule(accessRules, 'roleFindings'),
  ClusterRole: lazyRule(accessRules, 'roleFindings'),
  RoleBinding: lazyRule(accessRules, 'bindingFindings'),
  ClusterRoleBinding: lazyRule(accessRules, 'bindingFindings'),
  ValidatingAdmissionPolicyBinding: lazyRule(accessRules, 'policyBindingFindings'),
  MutatingAdmissionPolicyBinding: lazyRule(accessRules, 'policyBindingFindings'),
  HorizontalPodAutoscaler: lazyRule(autoscalerRules, 'autoscalerFindings'),
};

const GATEWAY_RULES: Readonly<Record<string, Rule>> = {
  Gateway: lazyRule(networkRules, 'gatewayFindings'),
  HTTPRoute: lazyRule(networkRules, 'routeFindings'),
};

/** The resources that are examined besides workloads, nodes and custom resources, by their prefixes in etcd. */
export const EXAMINED_RESOURCES: readonly string[] = [
  'services/specs',
  'ingress',
  'persistentvolumeclaims',
  'persistentvolumes',
  'rolebindings',
  'clusterrolebindings',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicybindings',
  'horizontalpodautoscalers',
  'networkpolicies',
  'secrets',
  'apiregistration.k8s.io/apiservices',
];

/** The rules that start from the whole cluster, and not from one of the examined objects. */
export const CLUSTER_RULES: readonly ((examination: Examination) => readonly Finding[])[] = [
  componentFindings,
  setupFindings,
  manifestNotes,
  federationFindings,
  lingeringFindings,
];

function ruleFor(object: ApiObject): Rule {
  const isGatewayApi = object.apiVersion.startsWith('gateway.networking.k8s.io/');
  return (isGatewayApi ? GATEWAY_RULES[object.kind] : BUILT_IN_RULES[builtInKindOf(object) as BuiltInKind]) ?? conditionFindings;
}

export function applyRules(examination: Examination, object: ApiObject): readonly Finding[] {
  return [...finalizerFindings(object), ...ruleFor(object)(examination, object as never)];
}

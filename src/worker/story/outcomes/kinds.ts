// The meaning of every kind of object. The table is exhaustive, so a new kind does not compile until it has an entry.
import type { CaptionCode } from '#protocol/index.ts';
import { byKind } from '#sim/api/kinds/index.ts';
import type { BuiltInKind } from '#sim/api/kinds/index.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { done } from '../outcome.ts';
import { accountMeaning, bindingMeaning, bindingRemoval, roleMeaning } from './access.ts';
import { nameOf, named } from './ending.ts';
import type { Meaning } from './ending.ts';
import { failureOutcome } from './finding-outcome.ts';
import { nodeMeaning, nodeState } from './nodes.ts';
import * as others from './others.ts';
import { podMeaning } from './pods.ts';
import { policyMeaning } from './policies.ts';
import { endpointsMeaning, gatewayMeaning, ingressClassMeaning, ingressMeaning, routeMeaning, serviceMeaning } from './services.ts';
import { configMeaning, configRemoval, namespaceMeaning, quotaMeaning } from './settings.ts';
import { autoscalerMeaning, budgetMeaning, replicatedMeaning, stateMeaning, workloadRemoval } from './workloads.ts';

interface KindEntry {
  /** Among the objects of one action, the outcome is about the one with the lowest rank. */
  readonly rank: number;
  readonly stored: Meaning;
  readonly removed: Meaning;
}

const [NODE, WORKLOAD, POD, RULE, NETWORK, CUSTOM, SUPPORT, MINOR] = [0, 1, 2, 3, 4, 5, 6, 7];

const says =
  (code: CaptionCode): Meaning =>
  ({ object }) =>
    done(code, { ...named(object), count: 1 });

/** The cast is safe, because an entry is only called with objects of its own kind. */
function entry<T extends ApiObject>(rank: number, stored: Meaning<T>, removed: Meaning<T> = says('doneDeleted')): KindEntry {
  // A node's entry speaks of the pods on it, and that of a workload or pod asks for the findings itself.
  const unlessFailing: Meaning<T> = (subject, ending) => failureOutcome(ending, subject.object) ?? stored(subject, ending);
  return { rank, stored: rank <= POD ? stored : unlessFailing, removed } as KindEntry;
}

const REPLICATED = entry(WORKLOAD, replicatedMeaning, workloadRemoval);
const BATCH = entry(WORKLOAD, stateMeaning, workloadRemoval);
const BINDING = entry(RULE, bindingMeaning, bindingRemoval);
const CONFIG = entry(SUPPORT, configMeaning, configRemoval);
/** Components keep these for themselves. */
const RECORD = entry(MINOR, says('object_record'));
const NAMED_BY_OTHERS = entry(MINOR, says('object_namedByOthers'));
const API_SETTING = entry(MINOR, says('object_apiSetting'));
const WEBHOOK = entry(MINOR, says('admission_webhook'));

const BUILT_IN: Readonly<Record<BuiltInKind, KindEntry>> = {
  Node: entry(NODE, nodeMeaning, ({ object }, ending) => nodeState(ending, nameOf(object))),
  Deployment: REPLICATED,
  StatefulSet: REPLICATED,
  DaemonSet: REPLICATED,
  ReplicaSet: REPLICATED,
  ReplicationController: REPLICATED,
  Job: BATCH,
  CronJob: BATCH,
  Pod: entry(POD, podMeaning),
  HorizontalPodAutoscaler: entry(RULE, autoscalerMeaning, says('autoscaler_deleted')),
  PodDisruptionBudget: entry(RULE, budgetMeaning),
  NetworkPolicy: entry(RULE, policyMeaning, policyMeaning),
  RoleBinding: BINDING,
  ClusterRoleBinding: BINDING,
  ResourceQuota: entry(RULE, quotaMeaning),
  LimitRange: entry(RULE, says('namespace_limits')),
  ValidatingAdmissionPolicy: entry(RULE, others.admissionPolicyMeaning),
  MutatingAdmissionPolicy: entry(RULE, others.admissionPolicyMeaning),
  ValidatingAdmissionPolicyBinding: entry(RULE, others.admissionBindingMeaning),
  MutatingAdmissionPolicyBinding: entry(RULE, others.admissionBindingMeaning),
  Ingress: entry(RULE, ingressMeaning),
  Service: entry(NETWORK, serviceMeaning, says('service_deleted')),
  Endpoints: entry(NETWORK, endpointsMeaning),
  EndpointSlice: entry(NETWORK, endpointsMeaning),
  ConfigMap: CONFIG,
  Secret: CONFIG,
  Role: entry(SUPPORT, roleMeaning),
  ClusterRole: entry(SUPPORT, roleMeaning),
  ServiceAccount: entry(SUPPORT, accountMeaning, says('access_accountDeleted')),
  PersistentVolumeClaim: entry(SUPPORT, others.claimMeaning, others.claimRemoval),
  ResourceClaim: entry(SUPPORT, others.deviceClaimMeaning),
  CertificateSigningRequest: entry(SUPPORT, others.signingMeaning),
  CustomResourceDefinition: entry(SUPPORT, others.definitionMeaning),
  PersistentVolume: entry(MINOR, others.volumeMeaning),
  StorageClass: entry(MINOR, others.storageClassMeaning),
  PriorityClass: entry(MINOR, others.priorityMeaning),
  Namespace: entry(MINOR, namespaceMeaning, says('namespace_deleted')),
  APIService: API_SETTING,
  ValidatingWebhookConfiguration: WEBHOOK,
  MutatingWebhookConfiguration: WEBHOOK,
  FlowSchema: API_SETTING,
  PriorityLevelConfiguration: API_SETTING,
  ServiceCIDR: API_SETTING,
  IngressClass: entry(MINOR, ingressClassMeaning),
  RuntimeClass: NAMED_BY_OTHERS,
  DeviceClass: NAMED_BY_OTHERS,
  ResourceClaimTemplate: NAMED_BY_OTHERS,
  VolumeAttributesClass: NAMED_BY_OTHERS,
  CSIDriver: NAMED_BY_OTHERS,
  PodTemplate: RECORD,
  Event: RECORD,
  Lease: RECORD,
  ControllerRevision: RECORD,
  IPAddress: RECORD,
  ResourceSlice: RECORD,
  CSINode: RECORD,
  CSIStorageCapacity: RECORD,
  VolumeAttachment: RECORD,
};

const GATEWAY_API: Readonly<Record<string, KindEntry>> = { HTTPRoute: entry(RULE, routeMeaning), Gateway: entry(NETWORK, gatewayMeaning) };
const OTHER_CUSTOM = entry(CUSTOM, others.customMeaning);

export function entryOf({ apiVersion, kind }: ApiObject): KindEntry {
  if (byKind(apiVersion, kind)) return BUILT_IN[kind as BuiltInKind];
  return (apiVersion.startsWith('gateway.networking.k8s.io/') && GATEWAY_API[kind]) || OTHER_CUSTOM;
}

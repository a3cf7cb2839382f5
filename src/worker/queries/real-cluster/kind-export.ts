// Writes the user's objects as manifests, and the cluster's nodes as a configuration for kind.
import { stringify } from 'yaml';
import { claimsRefusedByKind } from '#lib/kubernetes/kind-storage.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { KindExportAnswer } from '#protocol/real-cluster.ts';
import { quote } from '#lib/shell/quote.ts';
import type { Node, Secret, Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { isBuiltIn } from '../../reading/object-summary.ts';
import type { Picture } from '../../reading/picture.ts';
import { Cluster } from '../apps/cluster.ts';
import { portableManifest } from './portable-manifest.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { API_SERVER } from '#sim/wire/actors.ts';

const CONTROL_PLANE_LABEL = 'node-role.kubernetes.io/control-plane';
const RUNTIME_KINDS: ReadonlySet<string> = new Set([
  'CSINode',
  'CertificateSigningRequest',
  'IPAddress',
  'Node',
  'ResourceSlice',
  'VolumeAttachment',
]);
/** Admission needs these before the objects that refer to them. */
const FIRST_KINDS = ['Namespace', 'PriorityClass', 'RuntimeClass', 'StorageClass', 'ServiceAccount'];
const KUBELET_OWN_LABEL = /^(?:beta\.)?kubernetes\.io\/(?:arch|os|hostname)$|^node-role\.kubernetes\.io\/control-plane$/;
const RESERVED_LABEL = /^(?:[^/]*\.)?(?:kubernetes|k8s)\.io\//;
const ALLOWED_RESERVED_LABEL = /^topology\.kubernetes\.io\/(?:zone|region)$|^(?:[^/]*\.)?(?:kubelet|node)\.kubernetes\.io\//;

const yamlOf = (value: unknown): string => stringify(value, { lineWidth: 0, aliasDuplicateObjects: false, compat: 'yaml-1.1' });
/** A kubelet refuses to start with a reserved label, so those are set afterwards. */
const kubeletMaySet = (label: string): boolean => !RESERVED_LABEL.test(label) || ALLOWED_RESERVED_LABEL.test(label);
const isControlPlane = ({ metadata }: Node): boolean => metadata.labels?.[CONTROL_PLANE_LABEL] !== undefined;
const labelsOf = ({ metadata }: Node): readonly [string, string][] =>
  Object.entries(metadata.labels ?? {}).filter(([name]) => !KUBELET_OWN_LABEL.test(name));

/** Whether the user made an object, as opposed to the cluster or a controller. */
function isUsers(object: ApiObject, cluster: Cluster): boolean {
  const { kind, metadata } = object;
  const { namespace = '', name = '', ownerReferences = [], annotations, deletionTimestamp } = metadata;
  if (RUNTIME_KINDS.has(kind) || isBuiltIn(object) || isSystemNamespace(namespace) || name.startsWith('system:')) return false;
  if (ownerReferences.length > 0 || deletionTimestamp || annotations?.['pv.kubernetes.io/provisioned-by']) return false;
  if (kind === 'Secret') return (object as Secret).type !== 'kubernetes.io/service-account-token';
  if (kind === 'Endpoints') return (cluster.find('Service', namespace, name)?.object as Service | undefined)?.spec?.selector === undefined;
  const managers = metadata.managedFields?.map(({ manager }) => manager) ?? [];
  return !managers.includes('kubeadm');
}

function kindNode(node: Node, index: number): object {
  const labels = labelsOf(node).filter(([name]) => kubeletMaySet(name));
  const taints = (node.spec?.taints ?? [])
    .filter(({ key }) => !key.startsWith('node.kubernetes.io/'))
    .map(({ key, value, effect }) => ({ key, value, effect }));
  // The names are kept for the manifests that select a node by its name or hostname.
  const nodeRegistration = { name: node.metadata.name, ...(taints.length > 0 && { taints }) };
  return {
    role: isControlPlane(node) ? 'control-plane' : 'worker',
    ...(labels.length > 0 && { labels: Object.fromEntries(labels) }),
    kubeadmConfigPatches: [yamlOf({ kind: index === 0 ? 'InitConfiguration' : 'JoinConfiguration', nodeRegistration })],
  };
}

function kindConfiguration(nodes: readonly Node[], controlPlanes: number): string {
  const named = nodes.filter(isControlPlane);
  const unnamed = Array.from({ length: Math.max(0, controlPlanes - named.length) }, () => ({ role: 'control-plane' }));
  const workers = nodes.filter((node) => !isControlPlane(node));
  return yamlOf({
    kind: 'Cluster',
    apiVersion: 'kind.x-k8s.io/v1alpha4',
    name: 'wheelhouse',
    nodes: [...named.map(kindNode), ...unnamed, ...workers.map((node) => kindNode(node, controlPlanes))],
  });
}

function nodeCommands(node: Node): readonly string[] {
  const name = node.metadata.name ?? '';
  const labels = labelsOf(node).flatMap(([label, value]) => (kubeletMaySet(label) ? [] : [quote(`${label}=${value}`)]));
  return [
    ...(labels.length > 0 ? [`kubectl --context kind-wheelhouse label node ${name} --overwrite ${labels.join(' ')}`] : []),
    ...(node.spec?.unschedulable ? [`kubectl --context kind-wheelhouse cordon ${name}`] : []),
  ];
}

export function kindExportAnswer(kernel: Kernel, picture: Picture): KindExportAnswer {
  const cluster = new Cluster(kernel, picture);
  const nodes = cluster.list('Node').map(({ object }) => object as Node);
  nodes.sort((a, b) => (a.metadata.name ?? '').localeCompare(b.metadata.name ?? '', 'en', { numeric: true }));
  const apiServers = kernel.actorIds().filter((id) => kindOf(id) === API_SERVER);
  const rank = ({ kind }: ApiObject): number => (FIRST_KINDS.includes(kind) ? FIRST_KINDS.indexOf(kind) : FIRST_KINDS.length);
  const objects = cluster.all.map(({ object }) => object).filter((object) => isUsers(object, cluster));
  const isDefinition = ({ kind }: ApiObject): boolean => kind === 'CustomResourceDefinition';
  const manifests = [
    { name: 'crds.yaml', objects: objects.filter(isDefinition) },
    { name: 'manifests.yaml', objects: objects.filter((object) => !isDefinition(object)).sort((a, b) => rank(a) - rank(b)) },
  ].filter((file) => file.objects.length > 0);
  return {
    type: 'kindExport',
    files: [
      { name: 'kind.yaml', text: kindConfiguration(nodes, Math.max(1, apiServers.length)) },
      ...manifests.map((file) => ({ name: file.name, text: file.objects.map(portableManifest).map(yamlOf).join('---\n') })),
    ],
    commands: [
      // Without the flag, the variable KIND_CLUSTER_NAME would override the name in the file.
      'kind create cluster --name wheelhouse --config kind.yaml',
      ...nodes.flatMap(nodeCommands),
      ...manifests.flatMap(({ name }) => [
        `kubectl --context kind-wheelhouse apply -f ${name}`,
        ...(name === 'crds.yaml' ? ['kubectl --context kind-wheelhouse wait --for=condition=Established -f crds.yaml'] : []),
      ]),
    ],
    refusedClaims: claimsRefusedByKind(objects),
  };
}

import type { PersistentVolumeClaim, Pod, PodSpec } from '../../../api/generated/types.ts';
import { qualifiedName } from '../../../api/meta.ts';
import { configMapsOf, secretsOf } from '../../../api/pod-references.ts';
import { parseFieldSelector } from '../../../api/selectors.ts';
import { cacheNamed } from '../../server.ts';
import type { Server } from '../../server.ts';
import type { Attributes, Decision } from './attributes.ts';
import { bootstrapObjects, ruleAllows } from './rules.ts';
import type { PolicyRule } from './rules.ts';

const ALLOWED: Decision = { allowed: true, authorizer: 'Node', reason: 'Node: own objects of a node' };
const PREFIX = 'system:node:';

function noOpinion(reason: string): Decision {
  return { allowed: false, authorizer: 'Node', reason };
}

/**
 * Models the Node authorizer: a kubelet may read what its pods need, and write its Node, its Lease and its pods' status. Returns undefined
 * if the user is not a node. Blocking writes to other nodes' objects is the job of NodeRestriction.
 */
export function nodeDecision(server: Server, attributes: Attributes): Decision | undefined {
  const { user } = attributes;
  if (!user.name.startsWith(PREFIX) || !user.groups.includes('system:nodes')) return undefined;
  const node = user.name.slice(PREFIX.length);
  switch (qualifiedName(attributes.resource, attributes.group)) {
    case 'secrets':
    case 'configmaps':
      return readByPods(server, node, attributes);
    case 'persistentvolumeclaims':
    case 'persistentvolumes':
    case 'volumeattachments.storage.k8s.io':
      return getByPods(server, node, attributes);
    case 'serviceaccounts':
      return serviceAccount(server, node, attributes);
    case 'leases.coordination.k8s.io':
      return authorizeLease(node, attributes);
    case 'csinodes.storage.k8s.io':
      return authorizeByNodeName(node, attributes, 'CSINode');
    case 'nodes':
      return authorizeNode(node, attributes);
    case 'pods':
      return authorizePod(server, node, attributes);
    default:
      return authorizeByNodeRole(attributes);
  }
}

let nodeRules: readonly PolicyRule[] | undefined;

/** The permissions common to all nodes are the rules of the legacy system:node role. */
function authorizeByNodeRole(attributes: Attributes): Decision {
  nodeRules ??= bootstrapObjects().clusterRoles.find(({ metadata }) => metadata.name === 'system:node')?.rules ?? [];
  return nodeRules.some((rule) => ruleAllows(rule, attributes)) ? ALLOWED : noOpinion('');
}

function authorizeNode(node: string, { verb, subresource, name }: Attributes): Decision {
  if (subresource === 'status') return verb === 'update' || verb === 'patch' ? ALLOWED : noOpinion('');
  if (subresource !== '') return noOpinion('');
  switch (verb) {
    case 'create':
    case 'update':
    case 'patch':
      return ALLOWED;
    case 'get':
    case 'list':
    case 'watch':
      if (name === node) return ALLOWED;
      return noOpinion(
        name === ''
          ? `node '${node}' cannot read all nodes, only its own Node object`
          : `node '${node}' cannot read '${name}', only its own Node object`,
      );
    default:
      return noOpinion('');
  }
}

function authorizePod(server: Server, node: string, attributes: Attributes): Decision {
  const { verb, subresource, name } = attributes;
  if (subresource === 'status') return verb === 'update' || verb === 'patch' ? ALLOWED : noOpinion('');
  if (subresource === 'eviction') return verb === 'create' ? ALLOWED : noOpinion('');
  if (subresource !== '') return noOpinion('');
  switch (verb) {
    case 'create':
    case 'delete':
      return ALLOWED;
    case 'get':
      return authorizeByPodReference(server, node, attributes);
    case 'list':
    case 'watch':
      if (selectsNode(attributes.fieldSelector, node)) return ALLOWED;
      return name === ''
        ? noOpinion('can only list/watch pods with spec.nodeName field selector')
        : authorizeByPodReference(server, node, attributes);
    default:
      return noOpinion('');
  }
}

function selectsNode(fieldSelector: string | undefined, node: string): boolean {
  if (fieldSelector === undefined) return false;
  if (fieldSelector === `spec.nodeName=${node}`) return true;
  return parseFieldSelector(fieldSelector).some(({ field, value, negated }) => field === 'spec.nodeName' && value === node && !negated);
}

function authorizeLease(node: string, attributes: Attributes): Decision {
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(attributes.verb))
    return noOpinion('can only get, create, update, patch, or delete a node lease');
  if (attributes.namespace !== 'kube-node-lease') return noOpinion('can only access leases in the "kube-node-lease" system namespace');
  return attributes.verb === 'create' || attributes.name === node
    ? ALLOWED
    : noOpinion('can only access node lease with the same name as the requesting node');
}

function authorizeByNodeName(node: string, { verb, name, subresource }: Attributes, kind: string): Decision {
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb))
    return noOpinion(`can only get, create, update, patch, or delete a ${kind}`);
  if (subresource !== '') return noOpinion(`cannot authorize ${kind} subresources`);
  return verb === 'create' || name === node ? ALLOWED : noOpinion(`can only access ${kind} with the same name as the requesting node`);
}

function readByPods(server: Server, node: string, attributes: Attributes): Decision {
  if (!['get', 'list', 'watch'].includes(attributes.verb)) return noOpinion('can only read resources of this type');
  if (attributes.subresource !== '') return noOpinion('cannot read subresource');
  if (attributes.namespace === '') return noOpinion('can only read namespaced object of this type');
  return authorizeByPodReference(server, node, attributes);
}

function getByPods(server: Server, node: string, attributes: Attributes): Decision {
  const { verb, resource, subresource } = attributes;
  if (resource === 'persistentvolumeclaims' && subresource === 'status')
    return verb === 'update' || verb === 'patch'
      ? authorizeByPodReference(server, node, attributes)
      : noOpinion('can only get/update/patch this type');
  if (verb !== 'get') return noOpinion('can only get individual resources of this type');
  return subresource === '' ? authorizeByPodReference(server, node, attributes) : noOpinion('cannot get subresource');
}

function serviceAccount(server: Server, node: string, attributes: Attributes): Decision {
  const { verb, subresource, name } = attributes;
  if (verb === 'get' && subresource === '') return authorizeByPodReference(server, node, attributes);
  if (verb !== 'create' || name === '') return noOpinion('can only create tokens for individual service accounts');
  return subresource === 'token'
    ? authorizeByPodReference(server, node, attributes)
    : noOpinion('can only create token subresource of serviceaccount');
}

/** Whether a pod on the node references the object. A node has few pods, so no graph is maintained. */
function authorizeByPodReference(server: Server, node: string, attributes: Attributes): Decision {
  if (attributes.name === '') return noOpinion('No Object name found');
  const pods =
    cacheNamed(server, 'pods')?.list({
      namespace: '',
      name: '',
      labels: undefined,
      fields: [{ field: 'spec.nodeName', value: node, negated: false }],
      view: undefined,
    }) ?? [];
  const found =
    attributes.resource === 'volumeattachments'
      ? attachedTo(server, node, attributes.name)
      : (pods as readonly Pod[]).some((pod) => leadsTo(server, pod, attributes));
  return found ? ALLOWED : noOpinion(`no relationship found between node '${node}' and this object`);
}

function attachedTo(server: Server, node: string, name: string): boolean {
  const attachment = cacheNamed(server, 'volumeattachments.storage.k8s.io')?.get('', name) as
    | { readonly spec?: { readonly nodeName?: string } }
    | undefined;
  return attachment?.spec?.nodeName === node;
}

function leadsTo(server: Server, { metadata, spec }: Pod, { resource, namespace, name }: Attributes): boolean {
  if (!spec || (metadata.namespace !== namespace && resource !== 'persistentvolumes')) return false;
  switch (resource) {
    case 'pods':
      return metadata.name === name;
    case 'serviceaccounts':
      return spec.serviceAccountName === name;
    case 'secrets':
      return secretsOf(spec).has(name);
    case 'configmaps':
      return configMapsOf(spec).has(name);
    case 'persistentvolumeclaims':
      return claimsOf(metadata.name ?? '', spec).has(name);
    case 'persistentvolumes':
      return [...claimsOf(metadata.name ?? '', spec)].some((claim) => volumeOf(server, metadata.namespace ?? '', claim) === name);
    default:
      return false;
  }
}

function volumeOf(server: Server, namespace: string, claim: string): string | undefined {
  const found = cacheNamed(server, 'persistentvolumeclaims')?.get(namespace, claim) as PersistentVolumeClaim | undefined;
  return found?.spec?.volumeName;
}

function claimsOf(pod: string, { volumes = [] }: PodSpec): ReadonlySet<string> {
  return new Set(
    volumes
      .flatMap(({ name, persistentVolumeClaim, ephemeral }) => [persistentVolumeClaim?.claimName, ephemeral ? `${pod}-${name}` : undefined])
      .filter((name) => name !== undefined),
  );
}

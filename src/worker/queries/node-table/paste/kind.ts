// Lists the nodes that kind would create from a configuration.
import { type Mismatch, STRING, listOf, struct, unmarshal } from '#lib/go/unmarshal.ts';
import type { JsonObject } from '#sim/api/generated/types.ts';
import { parseYaml } from '#sim/api/yaml.ts';
import { ROLE_PREFIX, parseLabel, parseTaint, scalarsOf } from '../table-node.ts';
import { fieldAt, itemsAt, taintsAt } from './fields.ts';
import { type StatedNode, roleLabels } from './stated-node.ts';

const CONTROL_PLANE = 'control-plane';

const PATCHES = { kubeadmConfigPatches: listOf(STRING) };
const CLUSTER = struct('Cluster', { ...PATCHES, nodes: listOf(struct('Node', { ...PATCHES, role: STRING, labels: struct('labels') })) });

/** Finds a field for whose form kind would refuse a configuration, such as `nodes` without dashes. */
export function findKindMismatch(configuration: JsonObject): Mismatch | undefined {
  return unmarshal(configuration, CLUSTER).mismatches.find(({ fault }) => 'expected' in fault);
}

export function isKindConfiguration(object: JsonObject): boolean {
  const { apiVersion } = scalarsOf(object);
  return apiVersion === undefined ? itemsAt(object, 'nodes').length > 0 : apiVersion.startsWith('kind.');
}

function patchesOf(owner: unknown): readonly unknown[] {
  return itemsAt(owner, 'kubeadmConfigPatches').flatMap((patch) => {
    const parsed = parseYaml(String(patch));
    return parsed.problem ? [] : [parsed.value];
  });
}

/** kubeadm's v1beta3 has the kubelet's flags as a map, and v1beta4 as a list of names and values. */
function kubeletFlags(registration: unknown): readonly (readonly [string, string])[] {
  const listed = itemsAt(registration, 'kubeletExtraArgs').map(scalarsOf);
  const mapped = Object.entries(scalarsOf(fieldAt(registration, 'kubeletExtraArgs')));
  return [...mapped, ...listed.map(({ name = '', value = '' }) => [name, value] as const)];
}

/** Applies the patches of a node's kubeadm configuration, whose kind is `configurationKind`, and those of its kubelet. */
function patchNode(node: StatedNode, patches: readonly unknown[], configurationKind: string): StatedNode {
  const ofKind = (kind: string): readonly unknown[] => patches.filter((patch) => fieldAt(patch, 'kind') === kind);
  const registrations = ofKind(configurationKind).map((patch) => fieldAt(patch, 'nodeRegistration'));
  const flags = new Map(registrations.flatMap(kubeletFlags));
  const listFlag = (flag: string): readonly string[] => (flags.get(flag) ?? '').split(/[\s,]+/);

  const name = registrations.map((registration) => scalarsOf(registration)['name']).findLast(Boolean);
  const labels = listFlag('node-labels')
    .map(parseLabel)
    .filter((label) => label !== undefined);
  const taints = registrations.map(taintsAt).findLast(Boolean) ?? node.taints ?? [];
  const pods = flags.get('max-pods') ?? scalarsOf(ofKind('KubeletConfiguration').at(-1))['maxPods'];
  return {
    ...node,
    ...(name && { name }),
    ...(pods && { allocatable: { pods } }),
    labels: { ...node.labels, ...Object.fromEntries(labels) },
    taints: [...taints, ...listFlag('register-with-taints').flatMap((taint) => parseTaint(taint) ?? [])],
  };
}

/** kind names its nodes `kind-control-plane`, `kind-worker`, `kind-worker2`, and removes the taint of a single node. */
export function kindNodes(configuration: JsonObject): readonly StatedNode[] {
  const { name: cluster = 'kind' } = scalarsOf(configuration);
  const entries = itemsAt(configuration, 'nodes');
  const sharedPatches = patchesOf(configuration);
  const counts = new Map<string, number>();

  return (entries.length > 0 ? entries : [{}]).map((entry) => {
    const { role = CONTROL_PLANE } = scalarsOf(entry);
    const number = (counts.get(role) ?? 0) + 1;
    counts.set(role, number);

    const isControlPlane = role === CONTROL_PLANE;
    const node: StatedNode = {
      name: `${cluster}-${role}${number === 1 ? '' : number}`,
      labels: { ...(isControlPlane && roleLabels(role)), ...scalarsOf(fieldAt(entry, 'labels')) },
      taints: isControlPlane && entries.length > 1 ? [{ key: ROLE_PREFIX + role, effect: 'NoSchedule' }] : [],
      whole: new Set(['labels', 'taints', 'devices']),
    };
    const configurationKind = isControlPlane && number === 1 ? 'InitConfiguration' : 'JoinConfiguration';
    return patchNode(node, [...sharedPatches, ...patchesOf(entry)], configurationKind);
  });
}

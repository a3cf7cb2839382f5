// Builds the Node object that the kubelet registers, and the status that it reports.
import { formatTime } from '#lib/base/time.ts';
import type { Node, NodeCondition, NodeStatus, NodeSystemInfo } from '../../api/generated/types.ts';
import {
  addQuantities,
  canonicalQuantity,
  formatQuantity,
  parseQuantity,
  quantityFromValue,
  subtractQuantities,
  value,
} from '../../api/quantity.ts';
import { isExtendedResource } from '../../api/validation/resources.ts';
import { digestOf } from '#lib/catalog/images/reference.ts';
import { DISK_BYTES, EVICTION_MEMORY_BYTES, internalIpOf, podCidrOf } from '../args.ts';
import type { NodeArgs } from '../args.ts';
import { KUBELET_PORT } from '../../wire/ports.ts';
import type { RuntimeImage } from '../../wire/cri.ts';
import type { KubeletState } from './state.ts';
import { volumesInUse } from './volumes.ts';
import { hasBareMachines } from '#lib/kubernetes/bare-machines.ts';
import { joinErrors } from './log.ts';
import { findCondition } from '../../api/conditions.ts';
import { gitVersionOf, kubernetesOf } from '#lib/kubernetes/version.ts';

const DISK = formatQuantity(quantityFromValue(DISK_BYTES, 'BinarySI'));
const DISK_ALLOCATABLE_PERCENT = 90n;
const MAX_IMAGES = 50;

type Resources = Readonly<Record<string, string>>;

function capacityOf({ machine }: NodeArgs): Resources {
  const memory = formatQuantity(addQuantities(parseQuantity('0Ki'), parseQuantity(machine.memory)));
  return {
    ...machine.allocatable,
    cpu: canonicalQuantity(machine.cpu),
    'ephemeral-storage': DISK,
    'hugepages-1Gi': '0',
    'hugepages-2Mi': '0',
    memory,
    pods: String(machine.pods),
  };
}

function allocatableOf(capacity: Resources): Resources {
  const memory = parseQuantity(capacity['memory'] ?? '0');
  const left = subtractQuantities(memory, quantityFromValue(EVICTION_MEMORY_BYTES, 'BinarySI'));
  const disk = (BigInt(value(DISK)) * DISK_ALLOCATABLE_PERCENT) / 100n;
  return { ...capacity, 'ephemeral-storage': String(disk), memory: left.nano > 0n ? formatQuantity(left) : '0' };
}

const hex = (text: string): string => digestOf(text).slice('sha256:'.length);

function uuidOf(text: string): string {
  const digits = hex(text);
  return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-8${digits.slice(17, 20)}-${digits.slice(20, 32)}`;
}

/** Returns the boot ID, which changes on every boot. */
export function bootIdOf(nodeName: string, startedUs: number): string {
  return uuidOf(`${nodeName} boot ${startedUs}`);
}

function systemInfo(state: KubeletState): NodeSystemInfo {
  return {
    machineID: hex(`${state.nodeName} machine`).slice(0, 32),
    systemUUID: uuidOf(`${state.nodeName} system`),
    bootID: state.bootId,
    kernelVersion: '6.12.48+deb13-amd64',
    osImage: 'Debian GNU/Linux 13 (trixie)',
    containerRuntimeVersion: `containerd://${state.runtimeVersion}`,
    kubeletVersion: gitVersionOf(kubernetesOf(state.args.options)),
    kubeProxyVersion: '',
    operatingSystem: 'linux',
    architecture: 'amd64',
  };
}

function nodeLabels({ machine }: NodeArgs): Resources {
  const zone: Resources = machine.zone === '' ? {} : { 'topology.kubernetes.io/zone': machine.zone };
  return {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': machine.name,
    'kubernetes.io/os': 'linux',
    ...zone,
    ...machine.labels,
  };
}

/** Builds the Node that is POSTed at registration. The machine's provider assigns the pod CIDR, unless the machine started bare. */
export function initialNode(state: KubeletState, unixUs: number): Node {
  const { args } = state;
  const podCidr = podCidrOf(args.index);
  const { taints, unschedulable } = args.machine;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: state.nodeName,
      labels: nodeLabels(args),
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      ...(!hasBareMachines(args.options) && { podCIDR: podCidr, podCIDRs: [podCidr] }),
      ...(taints && taints.length > 0 && { taints }),
      ...(unschedulable && { unschedulable }),
    },
    status: nodeStatus(state, undefined, unixUs),
  };
}

/** Declared node features of 1.36. They tell the scheduler and the API server which pod features this node supports. */
const DECLARED_FEATURES = [
  'ExtendWebSocketsToKubelet',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'RestartAllContainersOnContainerExits',
];
const FEATURES = { recursiveReadOnlyMounts: true, userNamespaces: true };
type StaticStatus = Pick<
  NodeStatus,
  'addresses' | 'capacity' | 'allocatable' | 'daemonEndpoints' | 'declaredFeatures' | 'features' | 'runtimeHandlers'
>;
const staticStatusCache = new WeakMap<NodeArgs, StaticStatus>();

/** Returns the status fields that never change for a machine. Cached, because a thousand kubelets may report every ten seconds. */
function staticStatus(args: NodeArgs): StaticStatus {
  let fixed = staticStatusCache.get(args);
  if (!fixed) {
    const capacity = capacityOf(args);
    fixed = {
      addresses: [
        { type: 'InternalIP', address: internalIpOf(args.index) },
        { type: 'Hostname', address: args.machine.name },
      ],
      capacity,
      allocatable: args.machine.allocatable ?? allocatableOf(capacity),
      daemonEndpoints: { kubeletEndpoint: { Port: KUBELET_PORT } },
      declaredFeatures: DECLARED_FEATURES,
      features: { supplementalGroupsPolicy: true },
      runtimeHandlers: [
        { name: '', features: FEATURES },
        { name: 'runc', features: FEATURES },
      ],
    };
    staticStatusCache.set(args, fixed);
  }
  return fixed;
}

/** Keeps extended resources that were patched into the node's capacity, and makes them fully allocatable. */
function withExtendedResources(fixed: StaticStatus, { capacity: before = {} }: NodeStatus = {}): StaticStatus {
  const names = Object.keys(before).filter(isExtendedResource);
  if (names.length === 0) return fixed;
  const extended = Object.fromEntries(names.map((name) => [name, before[name] ?? '0']));
  return { ...fixed, capacity: { ...fixed.capacity, ...extended }, allocatable: { ...fixed.allocatable, ...extended } };
}

/** Builds the full node status. `old` is the status currently in the API. */
export function nodeStatus(state: KubeletState, old: NodeStatus | undefined, unixUs: number): NodeStatus {
  const inUse = volumesInUse(state);
  return {
    conditions: conditions(state, old?.conditions ?? [], old === undefined, unixUs),
    nodeInfo: systemInfo(state),
    ...withExtendedResources(staticStatus(state.args), old),
    ...(state.images.length > 0 && { images: imagesOf(state.images) }),
    ...((inUse.length > 0 || old?.volumesInUse !== undefined) && { volumesInUse: inUse }),
  };
}

function imagesOf(images: readonly RuntimeImage[]): NodeStatus['images'] {
  return images
    .toSorted((a, b) => b.sizeBytes - a.sizeBytes || (a.ref < b.ref ? -1 : 1))
    .slice(0, MAX_IMAGES)
    .map(({ names, sizeBytes }) => ({ names, sizeBytes }));
}

/** Reason and message of each condition, when it is False and when it is True. */
const PRESSURES = [
  {
    type: 'MemoryPressure',
    no: ['KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
    yes: ['KubeletHasInsufficientMemory', 'kubelet has insufficient memory available'],
  },
  {
    type: 'DiskPressure',
    no: ['KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
    yes: ['KubeletHasDiskPressure', 'kubelet has disk pressure'],
  },
  { type: 'PIDPressure', no: ['KubeletHasSufficientPID', 'kubelet has sufficient PID available'], yes: undefined },
] as const;
/** The events that announce the first three conditions. */
export const PRESSURE_EVENTS = ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'] as const;

/** The CSINode is owned by the Node, so it cannot be created first. */
const csiNodeNotReadyMessage = ({ nodeName }: KubeletState): string =>
  `failed to initialize CSINode: error updating CSINode annotation: timed out waiting for the condition; caused by: nodes ${JSON.stringify(nodeName)} not found`;

function conditions(state: KubeletState, old: readonly NodeCondition[], isNew: boolean, unixUs: number): readonly NodeCondition[] {
  const now = formatTime(unixUs);
  const made = PRESSURES.map(({ type, no, yes }) => {
    const isUnder = yes !== undefined && state.pressures[type] !== 0;
    const [reason, message] = isUnder ? yes : no;
    return nodeCondition(old, type, isUnder ? 'True' : 'False', reason, message, now);
  });
  const troubles = [state.runtimeTrouble, state.networkTrouble, isNew ? csiNodeNotReadyMessage(state) : ''].filter(
    (trouble) => trouble !== '',
  );
  made.push(
    troubles.length === 0
      ? nodeCondition(old, 'Ready', 'True', 'KubeletReady', 'kubelet is posting ready status', now)
      : nodeCondition(old, 'Ready', 'False', 'KubeletNotReady', joinErrors(troubles), now),
  );
  const types = new Set(made.map(({ type }) => type));
  return [...old.filter(({ type }) => !types.has(type)), ...made];
}

function nodeCondition(
  old: readonly NodeCondition[],
  type: string,
  status: string,
  reason: string,
  message: string,
  now: string,
): NodeCondition {
  const before = findCondition(old, type);
  const lastTransitionTime = before?.status === status ? (before.lastTransitionTime ?? now) : now;
  return { type, status, lastHeartbeatTime: now, lastTransitionTime, reason, message };
}

// The effects of a bare machine's settings on its pods: the network plugin, SELinux and the firewall.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { klogLine } from '#lib/kubernetes/klog.ts';
import type { Context } from '../../kernel/actor.ts';
import { containsAddress } from '../../net/addresses.ts';
import { cniId } from '../../wire/actors.ts';
import type { CreateContainerRequest, RunPodSandboxRequest, UpdateRuntimeConfigRequest } from '../../wire/cri.ts';
import type { Mount } from '../../wire/files.ts';
import type { NetConnect } from '../../wire/network.ts';
import { KUBELET_PORT } from '../../wire/ports.ts';
import type { PlaneComponent } from '../../wire/setup.ts';
import { internalIpOf } from '../../node/args.ts';
import { updateRuntimeConfig } from '../../node/runtime/sandboxes.ts';
import { filesOf } from '../../node/runtime/serving.ts';
import { sendToKubelet } from '../../node/runtime/state.ts';
import type { ContainerRecord, RuntimeState } from '../../node/runtime/state.ts';
import { scheduleExit } from '../../node/runtime/stop.ts';
import { sendPart } from '../../node/runtime/stream-parts.ts';
import { HOST } from '../../linux/files.ts';
import { bareOf, blocksPort, recordEvent, updateBare } from './settings.ts';

export const PLANE_COMPONENTS: readonly PlaneComponent[] = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const VXLAN_PORT = 8472;
const FLANNEL_EXIT_US = 500_000;

export const errorLine = (line: string, atUs = 0): ContainerRecord['farewell'][number] => ({ atUs, text: `${line}\n`, to: 'err' });

/** Stores the node's pod CIDR. The network is ready only once a plugin has written its configuration. */
export function onPodCidr(state: RuntimeState, { requestId, podCidr }: UpdateRuntimeConfigRequest, ctx: Context): void {
  updateBare(state, { podCidr });
  const error = bareOf(state).hasCniConfig ? undefined : ({ code: 'Unknown', message: 'cni plugin not initialized' } as const);
  sendToKubelet(state, ctx, { type: 'cri-update-runtime-config-response', requestId, ...(error && { error }) });
}

/** Fails a sandbox if flannel has no subnet for this node. Returns whether it did. */
export function failSandbox(state: RuntimeState, { requestId, config }: RunPodSandboxRequest, ctx: Context): boolean {
  if (config.hostNetwork || bareOf(state).hasSubnet) return false;
  const message =
    'failed to setup network for sandbox: plugin type="flannel" failed (add): failed to load flannel \'subnet.env\' file: open /run/flannel/subnet.env: no such file or directory';
  sendToKubelet(state, ctx, { type: 'cri-run-pod-sandbox-response', requestId, sandbox: undefined, error: { code: 'Unknown', message } });
  return true;
}

const isSystemMount = ({ volume, subPath, readOnly }: Mount): boolean => volume === HOST && !readOnly && /^(?:etc|opt|usr)\b/.test(subPath);

/** SELinux in enforcing mode denies containers write access to the machine's /etc, /opt and /usr. No other effect of it is simulated. */
export function withSelinux(state: RuntimeState, request: CreateContainerRequest): CreateContainerRequest {
  if (bareOf(state).selinux !== 'enforcing' || !request.config.mounts.some(isSystemMount)) return request;
  const mounts = request.config.mounts.map((mount) => (isSystemMount(mount) ? { ...mount, deniesWrites: true } : mount));
  return { ...request, config: { ...request.config, mounts } };
}

export function onContainerExited(state: RuntimeState, containerId: string, exitCode: number, ctx: Context): void {
  const { mounts = [] } = state.containers.get(containerId)?.config ?? {};
  const denied = mounts.find(({ deniesWrites }) => deniesWrites);
  if (exitCode === 0 || !denied || bareOf(state).hasDenied) return;
  updateBare(state, { hasDenied: true });
  recordEvent(state.nodeName, 'selinuxDenied', ctx, { path: `/${denied.subPath}` });
}

function subnetError(state: RuntimeState, record: ContainerRecord): string | undefined {
  const { podCidr } = bareOf(state);
  if (podCidr === '') return `node "${state.nodeName}" pod cidr not assigned`;
  const network = /"Network":\s*"([^"]*)"/.exec(filesOf(state, record).contentOf('/etc/kube-flannel/net-conf.json', 0) ?? '')?.[1] ?? '';
  if (containsAddress(network, podCidr.split('/')[0] ?? '')) return undefined;
  return `subnet "${network}" specified in the flannel net config doesn't contain "${podCidr}" PodCIDR of the "${state.nodeName}" node`;
}

const runsFlannel = ({ config }: ContainerRecord): boolean => config.command[0]?.endsWith('flanneld') === true;

/** Whether flanneld has started on the machine, and cannot lease the node's subnet. */
export function hasSubnetError(state: RuntimeState): boolean {
  const flannel = bareOf(state).hasSubnet ? undefined : [...state.containers.values()].findLast(runsFlannel);
  return flannel !== undefined && subnetError(state, flannel) !== undefined;
}

/** Runs flanneld if that is the container's program: it sets up the node's subnet, or exits. */
export function onContainerStarted(state: RuntimeState, containerId: string, ctx: Context): void {
  const record = state.containers.get(containerId);
  if (record?.container.state !== 'CONTAINER_RUNNING' || !runsFlannel(record)) return;
  const error = subnetError(state, record);
  const { podCidr } = bareOf(state);
  const line = error
    ? klogLine('E', ctx.unixUs, 1, 'main.go:359', `Error registering network: failed to acquire lease: ${error}`)
    : klogLine('I', ctx.unixUs, 1, 'main.go:412', `Wrote subnet file to /run/flannel/subnet.env: ${podCidr}`);
  state.containers.set(containerId, { ...record, farewell: [errorLine(line)] });
  if (error) {
    if (record.config.attempt === 0) recordEvent(state.nodeName, 'networkNoCidr', ctx);
    return scheduleExit(state, containerId, 1, FLANNEL_EXIT_US, ctx);
  }
  updateBare(state, { hasSubnet: true });
  updateRuntimeConfig(state, { requestId: 0, podCidr }, ctx);
}

/** Fails a log or exec request, which the API server sends to the kubelet's port, if the firewall blocks it. Returns whether it did. */
export function rejectStream(state: RuntimeState, requestId: number, ctx: Context): boolean {
  if (bareOf(state).ownsCa || !blocksPort(state, KUBELET_PORT)) return false;
  const text = `error dialing backend: dial tcp ${internalIpOf(state.args.index)}:${KUBELET_PORT}: connect: no route to host`;
  sendPart(state, requestId, { status: 500, text, done: true }, ctx);
  return true;
}

/**
 * Whether the firewall drops a connection from another machine. Traffic to pods arrives inside VXLAN packets. A node port is never blocked,
 * even if it has not been opened, because the network plugin has already replaced it with a pod's address.
 */
export function dropsConnection(state: RuntimeState, { pod, port, protocol }: NetConnect, ctx: Context): boolean {
  if (kindOf(ctx.from) !== 'cni' || ctx.from === cniId(state.nodeName)) return false;
  return pod === '' ? protocol === 'TCP' && blocksPort(state, port) : blocksPort(state, VXLAN_PORT, 'udp');
}

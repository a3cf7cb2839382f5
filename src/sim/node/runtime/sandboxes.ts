// Pod sandboxes: namespaces held open by a pause container, connected to the network by the CNI plugin.
import { newId } from './ids.ts';
import type { Context } from '../../kernel/actor.ts';
import { HOST_NETWORK_NAMESPACE, netnsPath, newNamespaces } from '../../linux/namespaces.ts';
import { cniId } from '../../wire/actors.ts';
import type {
  PodSandboxConfig,
  RemovePodSandboxRequest,
  RunPodSandboxRequest,
  RunPodSandboxResponse,
  RuntimeSandbox,
  StopPodSandboxRequest,
  UpdateRuntimeConfigRequest,
} from '../../wire/cri.ts';
import type { CniAddRequest, CniConfigRequest, CniDelRequest, CniResponse, CniResult } from '../../wire/cni.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { endProcess } from './containers.ts';
import { sandboxNameConflict } from './reserved-names.ts';
import { sendToKubelet, EXIT_CODE_SIGKILL } from './state.ts';
import type { CniCall, RuntimeState } from './state.ts';
import { removePodVolumes } from './volumes.ts';

/** The time to unshare and bind-mount the namespaces, before CNI is called. */
const NAMESPACES_US = 20_000;
const NAMESPACES_JITTER_US = 20_000;
/** The time to create and start the pause container. */
const PAUSE_US = 60_000;
const PAUSE_JITTER_US = 60_000;
const TEARDOWN_US = 20_000;

/** Runtime handlers in containerd's default configuration. */
const HANDLERS: readonly string[] = ['runc'];

function sandboxError({ runtimeHandler = 'runc', groupAlone }: PodSandboxConfig, id: string): string | undefined {
  if (!HANDLERS.includes(runtimeHandler))
    return `unable to get OCI runtime for sandbox "${id}": no runtime for ${JSON.stringify(runtimeHandler)} is configured`;
  if (groupAlone === undefined) return undefined;
  return `failed to start sandbox "${id}": failed to generate sandbox container spec options: failed to generate user string: user group "${groupAlone}" is specified without user`;
}

export function runPodSandbox(state: RuntimeState, { requestId, config, isByHand }: RunPodSandboxRequest, ctx: Context): void {
  const id = newId(`sandbox/${config.podUid}`, ctx);
  const problem = sandboxError(config, id) ?? (isByHand && sandboxNameConflict(state, config));
  if (problem !== undefined) return sandboxFailed(state, requestId, problem, ctx);
  const sandbox: RuntimeSandbox = {
    id,
    podUid: config.podUid,
    namespace: config.namespace,
    name: config.name,
    labels: config.labels,
    attempt: config.attempt,
    state: 'SANDBOX_NOTREADY',
    hostNetwork: config.hostNetwork,
    qosClass: config.qosClass,
    ip: '',
    namespaces: newNamespaces(state.sandboxSerial++, config.hostNetwork),
    pausePid: 0,
    createdUnixUs: ctx.unixUs,
    countsStorage: config.countsStorage,
  };
  state.sandboxes.set(id, sandbox);
  const processingUs = NAMESPACES_US + ctx.random.below(NAMESPACES_JITTER_US);
  if (config.hostNetwork) {
    startPause(state, sandbox, '', requestId, ctx, processingUs);
    return;
  }
  const call: CniAddRequest = {
    type: 'cni-add',
    requestId: newCniCall(state, { kind: 'add', sandboxId: id, requestId }),
    containerId: id,
    netns: netnsPath(id),
    ifName: 'eth0',
    podNamespace: config.namespace,
    podName: config.name,
  };
  ctx.send(cniId(state.nodeName), call, processingUs);
}

/** Starts the pause container, marks the sandbox ready, and sends its address to the kubelet. */
function startPause(state: RuntimeState, sandbox: RuntimeSandbox, ip: string, requestId: number, ctx: Context, alreadyUs = 0): void {
  const ready: RuntimeSandbox = { ...sandbox, state: 'SANDBOX_READY', ip, pausePid: state.nextPid++ };
  state.sandboxes.set(sandbox.id, ready);
  const response: RunPodSandboxResponse = { type: 'cri-run-pod-sandbox-response', requestId, sandbox: ready };
  sendToKubelet(state, ctx, response, alreadyUs + PAUSE_US + ctx.random.below(PAUSE_JITTER_US));
}

function newCniCall(state: RuntimeState, call: CniCall): number {
  const id = state.nextCallId++;
  state.cniCalls.set(id, call);
  return id;
}

export function onCniResponse(state: RuntimeState, message: CniResponse, ctx: Context): void {
  const call = state.cniCalls.get(message.requestId);
  if (!call) return;
  state.cniCalls.delete(message.requestId);
  switch (message.type) {
    case 'cni-add-response':
      onNetworkAdded(state, call, message.result, message.error, ctx);
      return;
    case 'cni-del-response':
      state.networks.delete(call.sandboxId);
      if (call.requestId !== 0)
        sendToKubelet(state, ctx, { type: 'cri-stop-pod-sandbox-response', requestId: call.requestId }, TEARDOWN_US);
      return;
    case 'cni-config-response':
      state.networkReady = true;
      if (call.requestId !== 0) sendToKubelet(state, ctx, { type: 'cri-update-runtime-config-response', requestId: call.requestId });
  }
}

function onNetworkAdded(
  state: RuntimeState,
  call: CniCall,
  result: CniResult | undefined,
  error: RpcError | undefined,
  ctx: Context,
): void {
  const sandbox = state.sandboxes.get(call.sandboxId);
  if (!sandbox) return deleteNetwork(state, call.sandboxId, 0, ctx);
  if (result) {
    state.networks.set(sandbox.id, result);
    startPause(state, sandbox, result.address.split('/')[0] ?? '', call.requestId, ctx);
    return;
  }
  state.sandboxes.delete(sandbox.id);
  const message = `failed to setup network for sandbox "${sandbox.id}": plugin type="bridge" failed (add): ${error?.message ?? ''}`;
  sandboxFailed(state, call.requestId, message, ctx);
}

function sandboxFailed(state: RuntimeState, requestId: number, message: string, ctx: Context): void {
  sendToKubelet(state, ctx, { type: 'cri-run-pod-sandbox-response', requestId, sandbox: undefined, error: { code: 'Unknown', message } });
}

/** Kills any running containers, then tears down the network. Idempotent. */
export function stopPodSandbox(state: RuntimeState, { requestId, sandboxId }: StopPodSandboxRequest, ctx: Context): void {
  const sandbox = state.sandboxes.get(sandboxId);
  for (const record of state.containers.values()) {
    if (record.container.sandboxId === sandboxId && record.container.state === 'CONTAINER_RUNNING')
      endProcess(state, record.container.id, EXIT_CODE_SIGKILL, 'Error', ctx);
  }
  if (sandbox?.state === 'SANDBOX_READY') state.sandboxes.set(sandboxId, { ...sandbox, state: 'SANDBOX_NOTREADY' });
  if (!sandbox || sandbox.namespaces.network === HOST_NETWORK_NAMESPACE || !state.networks.has(sandboxId)) {
    sendToKubelet(state, ctx, { type: 'cri-stop-pod-sandbox-response', requestId }, TEARDOWN_US);
    return;
  }
  deleteNetwork(state, sandboxId, requestId, ctx);
}

/** Tears down a sandbox's network. `requestId` is the kubelet call that waits for this, or 0 if there is none. */
function deleteNetwork(state: RuntimeState, sandboxId: string, requestId: number, ctx: Context): void {
  const call: CniDelRequest = {
    type: 'cni-del',
    requestId: newCniCall(state, { kind: 'del', sandboxId, requestId }),
    containerId: sandboxId,
    netns: netnsPath(sandboxId),
    ifName: 'eth0',
  };
  ctx.send(cniId(state.nodeName), call);
}

/** Removes a container and its writable layer. */
export function discardContainer(state: RuntimeState, containerId: string): void {
  state.containers.delete(containerId);
  state.accesses.delete(containerId);
  state.volumes.delete(containerId);
}

/** Removes a sandbox and its containers, stopping any that still run. */
export function removePodSandbox(state: RuntimeState, { requestId, sandboxId }: RemovePodSandboxRequest, ctx: Context): void {
  if (state.networks.delete(sandboxId)) deleteNetwork(state, sandboxId, 0, ctx);
  const podUid = state.sandboxes.get(sandboxId)?.podUid;
  state.sandboxes.delete(sandboxId);
  for (const [id, record] of state.containers) {
    if (record.container.sandboxId !== sandboxId) continue;
    endProcess(state, id, EXIT_CODE_SIGKILL, 'Error', ctx);
    discardContainer(state, id);
  }
  if (podUid !== undefined) removePodVolumes(state, podUid);
  sendToKubelet(state, ctx, { type: 'cri-remove-pod-sandbox-response', requestId });
}

/** Writes the CNI configuration from its template when the kubelet supplies the node's pod CIDR. */
export function updateRuntimeConfig(
  state: RuntimeState,
  { requestId, podCidr }: Omit<UpdateRuntimeConfigRequest, 'type'>,
  ctx: Context,
): void {
  state.podCidr = podCidr;
  const call: CniConfigRequest = {
    type: 'cni-config',
    requestId: newCniCall(state, { kind: 'config', sandboxId: '', requestId }),
    podCidr,
  };
  ctx.send(cniId(state.nodeName), call);
}

// Executes the requests of programs on a bare machine.
import { FOLLOWS_APT_OPTION } from '#lib/kubernetes/bare-machines.ts';
import type { Context } from '../../kernel/actor.ts';
import { CLUSTER, cniId } from '../../wire/actors.ts';
import { kubeadmId } from '../../wire/setup.ts';
import type { KubeadmCall, MachineSettings, SetupCalled, WaitTarget } from '../../wire/setup.ts';
import { writeFiles } from '../system/boot.ts';
import { internalIpOf } from '../../node/args.ts';
import { removePodSandbox } from '../../node/runtime/sandboxes.ts';
import { switchService } from '../../node/runtime/services.ts';
import { reply } from '../../node/runtime/state.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { isInPod } from '../../node/runtime/docker-state.ts';
import { SELINUX_CONFIG, bareOf, recordEvent, updateBare } from './settings.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';

const SHUTDOWN_US = 500_000;

export interface WaitExpired {
  readonly type: 'setup-wait-expired';
  readonly requestId: number;
}

export function executeCall(state: RuntimeState, { requestId, call }: SetupCalled, ctx: Context): void {
  const node = state.nodeName;
  switch (call.op) {
    case 'api':
    case 'discover':
      return sendToClient(state, { type: 'kubeadm-call', requestId, call }, ctx);
    case 'etcd':
      if (!isRunning(state, 'etcd')) return reply(requestId, '', ctx, 0, 'refused');
      return sendToClient(state, { type: 'kubeadm-call', requestId, call: { ...call, address: internalIpOf(state.args.index) } }, ctx);
    case 'kubectl':
      return void ctx.send('kubectl', { type: 'machine-kubectl', requestId, call });
    case 'wait': {
      const expired: WaitExpired = { type: 'setup-wait-expired', requestId };
      updateBare(state, { waits: [...bareOf(state).waits, { requestId, target: call.target }] });
      return void ctx.after(call.timeoutUs, expired);
    }
    case 'use-apt':
      return reply(requestId, '', ctx, 0, followApt(state, ctx) ? 'answered' : 'refused');
    case 'configure':
      configure(state, call.settings, ctx);
      break;
    case 'record':
      recordEvent(node, call.code, ctx, call.params);
      break;
    case 'reboot':
      recordEvent(node, 'reboot', ctx);
      ctx.send(CLUSTER, { type: 'reboot-machine', node }, SHUTDOWN_US);
      break;
    case 'remove-pods':
      removePods(state, ctx);
  }
  reply(requestId, '', ctx);
}

function sendToClient({ nodeName: node, args }: RuntimeState, call: KubeadmCall, ctx: Context): void {
  if (!ctx.exists(kubeadmId(node))) ctx.spawn(kubeadmId(node), kubernetesOf(args.options));
  ctx.send(kubeadmId(node), call);
}

function configure(state: RuntimeState, settings: Partial<MachineSettings>, ctx: Context): void {
  const [before, node] = [bareOf(state), state.nodeName];
  updateBare(state, settings);
  const { isSwapOn, selinux, ports, permanentPorts } = bareOf(state);
  if (isSwapOn !== before.isSwapOn) recordEvent(node, isSwapOn ? 'swapOn' : 'swapOff', ctx);
  if (selinux !== before.selinux) recordEvent(node, selinux === 'enforcing' ? 'selinuxEnforcing' : 'selinuxPermissive', ctx);
  const opened = ports.filter((port) => !before.ports.includes(port));
  const closed = before.ports.filter((port) => !ports.includes(port));
  if (opened.length > 0) recordEvent(node, 'portsOpened', ctx, { ports: opened.join(', ') });
  if (closed.length > 0) recordEvent(node, 'portsClosed', ctx, { ports: closed.join(', ') });
  if (permanentPorts.join() !== before.permanentPorts.join()) recordEvent(node, 'portsSaved', ctx);
}

/**
 * Guides for Debian and Ubuntu never switch SELinux or firewalld off, because those systems run neither. So the first use of apt does, unless
 * kubeadm has already configured the machine. Returns whether it did.
 */
function followApt(state: RuntimeState, ctx: Context): boolean {
  const { usesApt, caHash } = bareOf(state);
  if (usesApt || caHash !== '' || state.args.options[FOLLOWS_APT_OPTION] !== 'true') return false;
  updateBare(state, { usesApt: true, selinux: 'disabled', selinuxAtBoot: 'disabled' });
  writeFiles(state, [[SELINUX_CONFIG, 'SELINUX=disabled\n']], ctx);
  recordEvent(state.nodeName, 'selinuxDisabled', ctx);
  switchService(state, { verb: 'stop', service: 'firewalld' }, ctx);
  state.services = { ...state.services, firewalld: { ...state.services.firewalld, isEnabled: false } };
  return true;
}

/** Removes every pod, and the network state that belongs to the cluster that the machine leaves. */
function removePods(state: RuntimeState, ctx: Context): void {
  for (const { id } of [...state.sandboxes.values()].filter(isInPod))
    removePodSandbox(state, { type: 'cri-remove-pod-sandbox', requestId: 0, sandboxId: id }, ctx);
  state.podCidr = '';
  state.cniCalls.clear();
  updateBare(state, { podCidr: '', hasSubnet: false, hasDenied: false, kubeletError: 'config' });
  ctx.spawn(cniId(state.nodeName), state.args);
}

function isRunning(state: RuntimeState, target: WaitTarget): boolean {
  if (target === 'kubelet') return state.services.kubelet.isActive;
  return bareOf(state).directory?.running.some((each) => each === target) === true;
}

/** Answers the waits whose target is running, refuses the one that has expired, and drops those whose command has ended. */
export function settleWaits(state: RuntimeState, expiredId: number, ctx: Context): void {
  const waits = bareOf(state).waits.filter(({ requestId, target }) => {
    if (!state.streams.has(state.dials.get(requestId)?.id ?? 0)) return false;
    const isMet = isRunning(state, target);
    if (isMet || requestId === expiredId) reply(requestId, '', ctx, 0, isMet ? 'answered' : 'refused');
    return !isMet && requestId !== expiredId;
  });
  if (waits.length < bareOf(state).waits.length) updateBare(state, { waits });
}

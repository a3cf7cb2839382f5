// Reads and changes the settings of a bare machine.
import type { Context } from '../../kernel/actor.ts';
import type { BareMachine, MachineConfig, SelinuxMode, SetupEvent, SetupEventCode } from '../../wire/setup.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { filesOfMachine } from '../../node/runtime/volumes.ts';
import type { ServiceStates } from '../../linux/process.ts';

export const API_PORT = 6443;
export const CA_CERT = '/etc/kubernetes/pki/ca.crt';
export const CA_KEY = '/etc/kubernetes/pki/ca.key';
export const SELINUX_CONFIG = '/etc/selinux/config';
export const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
export const KUBELET_KUBECONFIG = '/etc/kubernetes/kubelet.conf';

const NEW_MACHINE: BareMachine = {
  isSwapOn: true,
  selinux: 'enforcing',
  ports: [],
  permanentPorts: [],
  hasSwapInFstab: true,
  selinuxAtBoot: 'enforcing',
  hasCniConfig: false,
  caHash: '',
  ownsCa: false,
  kubeletError: '',
  podCidr: '',
  hasSubnet: false,
  hasDenied: false,
  usesApt: false,
  directory: undefined,
  report: undefined,
  waits: [],
};

export const bareOf = ({ bare }: { readonly bare?: BareMachine | undefined } = {}): BareMachine => bare ?? NEW_MACHINE;

export function updateBare(state: RuntimeState, change: Partial<BareMachine>): void {
  state.bare = { ...bareOf(state), ...change };
}

export function recordEvent(node: string, code: SetupEventCode, ctx: Context, params: SetupEvent['params'] = {}): void {
  const event: SetupEvent = { type: 'setup-event', code, node, params };
  ctx.after(0, event);
}

export function coversPort(ports: readonly string[], port: number, protocol = 'tcp'): boolean {
  return ports.some((each) => {
    const [, first, last = first, listed] = /^(\d+)(?:-(\d+))?\/(\w+)$/.exec(each) ?? [];
    return listed === protocol && Number(first) <= port && port <= Number(last);
  });
}

/** Whether the machine's firewall rejects incoming traffic to a port. */
export function blocksPort(
  machine: { readonly services: ServiceStates; readonly bare?: BareMachine },
  port: number,
  protocol = 'tcp',
): boolean {
  return machine.services.firewalld.isActive && !coversPort(bareOf(machine).ports, port, protocol);
}

export const hasSwapEntry = (fstab = ''): boolean => /^[ \t]*[^#\s]\S*[ \t]+\S+[ \t]+swap[ \t]+(?!\S*noauto)/m.test(fstab);

export function selinuxModeIn(config = ''): SelinuxMode {
  const mode = [...config.matchAll(/^SELINUX=(\w+)/gm)].at(-1)?.[1]?.toLowerCase();
  return mode === 'enforcing' || mode === 'permissive' ? mode : 'disabled';
}

export function readConfig(state: RuntimeState, ctx: Context): MachineConfig {
  const files = filesOfMachine(state, ctx);
  const read = (path: string): string | undefined => files.contentOf(`/host${path}`, 0);
  return {
    hasSwapInFstab: hasSwapEntry(read('/etc/fstab')),
    selinuxAtBoot: selinuxModeIn(read(SELINUX_CONFIG)),
    hasCniConfig: files.list('/host/etc/cni/net.d', 0).some((name) => /\.(?:conf|conflist|json)$/.test(name)),
    caHash: read(CA_CERT)?.split('\n')[1] ?? '',
    ownsCa: files.isKnown(`/host${CA_KEY}`, 0),
  };
}

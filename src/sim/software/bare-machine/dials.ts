// Connections between machines before they have a pod network, such as a ping or a check of the API server's port.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { versionInfo } from '../../api/version.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import type { Context } from '../../kernel/actor.ts';
import type { Dial, DialResult, NetDialResponse } from '../../wire/network.ts';
import type { MachineDirectory, MachineReport } from '../../wire/setup.ts';
import { API_PORT, bareOf } from './settings.ts';
import { type KubernetesVersion, kubernetesOf } from '#lib/kubernetes/version.ts';

const ROUND_TRIP_US = 400;
const SSH_PORT = 22;
const CONNECT_TIMEOUT_US = 10_000_000;
const OTHER_PORTS = `${SIMULATES} only the ports 22 and 6443 of other machines until this one has a pod network`;
const HEALTH_PATH = /^\/(?:healthz|livez|readyz)$/;

function outcomeOf({ protocol, port }: Dial, target: MachineReport, directory: MachineDirectory, from: string): DialResult['outcome'] {
  if (!target.isOn) return 'timeout';
  if (protocol !== 'TCP' || port === SSH_PORT) return 'answered';
  if (port !== API_PORT) return 'refused';
  if (target.blocksApiPort && target.name !== from) return 'timeout';
  return target.name === directory.controlPlane && directory.running.includes('kube-apiserver') ? 'answered' : 'refused';
}

/** The API server lets anonymous clients read only its health and version. */
function anonymousResponse(path: string, kubernetes: KubernetesVersion): string {
  if (path === '/version') return `HTTP/1.1 200 OK\r\n\r\n${JSON.stringify(versionInfo(kubernetes), undefined, 2)}`;
  return HEALTH_PATH.test(path) ? 'HTTP/1.1 200 OK\r\n\r\nok' : 'HTTP/1.1 403 Forbidden\r\n\r\nforbidden\n';
}

export function dialMachine(state: RuntimeState, requestId: number, dial: Dial, ctx: Context): void {
  const { directory } = bareOf(state);
  const target = directory?.machines.find(({ name, address }) => name === dial.host || address === dial.host);
  const outcome = directory && target ? outcomeOf(dial, target, directory, state.nodeName) : 'timeout';
  const secure = dial.port === API_PORT;
  const isUnsimulated = outcome === 'refused' && !secure;
  const response: NetDialResponse = {
    type: 'net-dial-response',
    requestId,
    outcome,
    name: dial.host,
    addresses: [target?.address ?? dial.host],
    missing: isUnsimulated ? OTHER_PORTS : '',
    secure,
    text: outcome === 'answered' && secure && dial.asked ? anonymousResponse(dial.asked.path, kubernetesOf(state.args.options)) : '',
  };
  ctx.after(outcome === 'timeout' ? Math.min(dial.timeoutUs, CONNECT_TIMEOUT_US) : ROUND_TRIP_US, response);
}

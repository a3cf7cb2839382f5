// Connections between machines before they have a pod network, such as a ping or a check of the API server's port.
import type { Context } from '../../kernel/actor.ts';
import type { Dial, DialResult, NetDialResponse } from '../../wire/network.ts';
import type { MachineDirectory, MachineReport } from '../../wire/setup.ts';
import { API_PORT } from './settings.ts';

const ROUND_TRIP_US = 400;
const SSH_PORT = 22;
const CONNECT_TIMEOUT_US = 10_000_000;
const HEALTH_PATH = /^\/(?:healthz|livez|readyz)$/;

function outcomeOf({ protocol, port }: Dial, target: MachineReport, directory: MachineDirectory, from: string): DialResult['outcome'] {
  if (!target.isOn) return 'timeout';
  if (protocol !== 'TCP' || port === SSH_PORT) return 'answered';
  if (port !== API_PORT) return 'refused';
  if (target.blocksApiPort && target.name !== from) return 'timeout';
  return target.name === directory.controlPlane && directory.running.includes('kube-apiserver') ? 'answered' : 'refused';
}

export function dialMachine(directory: MachineDirectory | undefined, from: string, requestId: number, dial: Dial, ctx: Context): void {
  const target = directory?.machines.find(({ name, address }) => name === dial.host || address === dial.host);
  const outcome = directory && target ? outcomeOf(dial, target, directory, from) : 'timeout';
  const secure = dial.port === API_PORT;
  // The API server lets anonymous clients read only its health.
  const http = HEALTH_PATH.test(dial.asked?.path ?? '') ? 'HTTP/1.1 200 OK\r\n\r\nok' : 'HTTP/1.1 403 Forbidden\r\n\r\nforbidden\n';
  const response: NetDialResponse = {
    type: 'net-dial-response',
    requestId,
    outcome,
    name: dial.host,
    addresses: [target?.address ?? dial.host],
    missing: '',
    secure,
    text: outcome === 'answered' && secure && dial.asked ? http : '',
  };
  ctx.after(outcome === 'timeout' ? Math.min(dial.timeoutUs, CONNECT_TIMEOUT_US) : ROUND_TRIP_US, response);
}

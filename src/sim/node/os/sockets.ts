// The listening sockets of a node's daemons and containers.
import { isLoopbackOnly } from '../../linux/listeners.ts';
import type { ContainerRecord } from '../runtime/state.ts';
import type { LinuxProcess, LinuxSocket } from '../../linux/model.ts';

const ANY_ADDRESS = '0.0.0.0';
const DAEMON_PORTS: Readonly<Record<string, number>> = { sshd: 22, kubelet: 10250 };

export function socketsOf(records: readonly ContainerRecord[], processes: readonly LinuxProcess[], unixUs: number): readonly LinuxSocket[] {
  return processes.flatMap(({ pid, role, name, containerId, namespaces }) => {
    const socket = (port: number, address = ANY_ADDRESS): LinuxSocket => ({ pid, namespace: namespaces.net, address, port });
    const daemonPort = role === 'system' ? DAEMON_PORTS[name] : undefined;
    if (daemonPort !== undefined) return [socket(daemonPort)];
    const record = role === 'main' ? records.find(({ container }) => container.id === containerId) : undefined;
    if (!record || unixUs - record.container.startedUnixUs < record.plan.listensFromUs) return [];
    const ports = record.answers ? Object.keys(record.answers).map((place) => Number.parseInt(place, 10)) : record.plan.ports;
    return [...new Set(ports)].map((port) => socket(port, isLoopbackOnly(record.plan, port) ? '127.0.0.1' : ANY_ADDRESS));
  });
}

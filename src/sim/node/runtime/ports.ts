// Detects port conflicts. A port can be bound only once per network namespace.
import type { Context } from '../../kernel/actor.ts';
import { DEFAULT_CAPABILITIES, hasCapability } from '../../linux/capabilities.ts';
import type { ShellHost } from '../../linux/host.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { setTimer } from './state.ts';

/** The kernel's default for net.ipv4.ip_unprivileged_port_start. containerd sets it to 0 in a pod's own namespace. */
const UNPRIVILEGED_PORT_START = 1024;

const isOnHostNetwork = ({ sandboxes }: RuntimeState, { container }: ContainerRecord): boolean =>
  sandboxes.get(container.sandboxId)?.hostNetwork === true;

/** Lists the containers that have bound a port, or will, in the network namespace of a given container. */
function bindersOf(state: RuntimeState, own: ContainerRecord, port: number): readonly ContainerRecord[] {
  const isOnHost = isOnHostNetwork(state, own);
  const found: ContainerRecord[] = [];
  for (const other of state.containers.values()) {
    const isNeighbour = other.container.sandboxId === own.container.sandboxId || (isOnHost && isOnHostNetwork(state, other));
    if (isNeighbour && other.plan.bound?.includes(port)) found.push(other);
  }
  return found;
}

function holdsPortAt({ container, plan }: ContainerRecord, unixUs: number): boolean {
  const { startedUnixUs, finishedUnixUs, state } = container;
  const untilUnixUs = state === 'CONTAINER_RUNNING' ? startedUnixUs + (plan.exit?.atUs ?? Infinity) : finishedUnixUs;
  return startedUnixUs + plan.bindsAtUs <= unixUs && unixUs < untilUnixUs;
}

function mayBind(state: RuntimeState, record: ContainerRecord, port: number): boolean {
  const { user, capabilities = DEFAULT_CAPABILITIES, sysctls } = record.config;
  if (user.uid === 0 && hasCapability(capabilities, 'NET_BIND_SERVICE')) return true;
  const given = sysctls?.find(({ name }) => name.endsWith('ip_unprivileged_port_start'))?.value;
  return port >= Number(given ?? (isOnHostNetwork(state, record) ? UNPRIVILEGED_PORT_START : 0));
}

/** Returns a function that checks whether a process can bind a port. A main process does not conflict with its own plan. */
export function bindChecker(state: RuntimeState, record: ContainerRecord, isMain: boolean): NonNullable<ShellHost['bindError']> {
  const { id, startedUnixUs } = record.container;
  return (port, atUs) => {
    if (!mayBind(state, record, port)) return 'Permission denied';
    const others = bindersOf(state, record, port).filter(({ container }) => !isMain || container.id !== id);
    return others.some((other) => holdsPortAt(other, startedUnixUs + atUs)) ? 'Address already in use' : undefined;
  };
}

/** Replans the processes that expect to bind one of a container's ports after it. */
export function replanLaterBinders(state: RuntimeState, record: ContainerRecord, ctx: Context): void {
  for (const port of record.plan.bound ?? [])
    for (const { container, plan } of bindersOf(state, record, port)) {
      if (container.id === record.container.id || !holdsPortAt(record, container.startedUnixUs + plan.bindsAtUs)) continue;
      setTimer(ctx, 0, { type: 'process-due', containerId: container.id });
    }
}

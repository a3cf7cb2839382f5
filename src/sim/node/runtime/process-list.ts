// The processes visible in a container: its own, those in a shared PID namespace, or all on the node.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import { pulledImage } from '../../../catalog/images/registry.ts';
import { SERVICES } from '../machine/services.ts';
import { cpuTimeNs } from '../process/process.ts';
import { HOST } from '../shell/files.ts';
import type { ProcessEntry } from '../shell/process.ts';
import { memoryUsedBy } from './memory.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

/** Memory used by a shell or a small program. */
const CHILD_BYTES = 2 ** 20;
/** UIDs of the pause container and of nginx workers. */
const NOBODY = 65535;
const NGINX = 101;
/** Process titles for servers whose catalogue entry gives only a name. */
const TITLES: Readonly<Record<string, string>> = {
  pause: '/pause',
  redis: 'redis-server *:6379',
  httpd: 'httpd -DFOREGROUND',
  mongo: 'mongod --bind_ip_all',
  mysql: 'mysqld',
  'hello-app': './hello-app',
};

/** Returns the commands running in a container at a given time, main process first. */
export type CommandsOf = (state: RuntimeState, record: ContainerRecord, image: CatalogueImage, atUs: number) => readonly string[];
type ProcessInfo = Pick<ProcessEntry, 'uid' | 'command' | 'cpuUs' | 'memoryBytes'> & { readonly isChild: boolean };

const smallProcess = (command: string, isChild: boolean, uid = 0): ProcessInfo => ({
  uid,
  command,
  cpuUs: 0,
  memoryBytes: CHILD_BYTES,
  isChild,
});

/** Returns the commands that are known without evaluating the container's script. */
export const staticCommands: CommandsOf = ({ cores }, { config, plan }, image) => {
  const words = [...config.command, ...config.args];
  const own = image.repository.slice(image.repository.lastIndexOf('/') + 1);
  if (/nginx/.test(own) && plan.listensFromUs < Infinity && config.command.length === 0) {
    const workers = Array.from({ length: cores }, () => 'nginx: worker process');
    return [`nginx: master process ${words.length > 0 ? words.join(' ') : 'nginx -g daemon off;'}`, ...workers];
  }
  return [words.length > 0 ? words.join(' ') : image.kind === 'shell' ? 'sh' : (TITLES[own] ?? own)];
};

/**
 * Lists the processes visible in a container. In a shared PID namespace the pause container comes first. An ephemeral container joins its
 * target's namespace. `requestId` identifies the calling command, which lists itself.
 */
export function processesOf(
  state: RuntimeState,
  record: ContainerRecord,
  requestId: number,
  atUs: number,
  commandsOf: CommandsOf,
): readonly ProcessEntry[] {
  const { container, config } = record;
  const unixUs = container.startedUnixUs + atUs;
  const sees = config.seesProcessesOf;
  if (container.id === HOST || sees === HOST) return processesOfMachine(state, requestId, unixUs, commandsOf);
  const beside =
    sees === ''
      ? []
      : [...state.containers.values()].filter(
          (each) =>
            each.container.id !== container.id &&
            each.container.sandboxId === container.sandboxId &&
            each.container.state === 'CONTAINER_RUNNING' &&
            (sees === 'pod' || each.container.name === sees),
        );
  const all = [
    ...(sees === 'pod' ? [smallProcess('/pause', false, NOBODY)] : []),
    ...[...beside, record]
      .toSorted(byStart)
      .flatMap((each) => processesIn(state, each, requestId, unixUs - each.container.startedUnixUs, commandsOf)),
  ];
  let parent = 0;
  return all.map(({ isChild, ...entry }, i) => {
    const pid = i === 0 ? 1 : 6 + i;
    if (!isChild) parent = pid;
    return { ...entry, pid, parent: isChild ? parent : 0 };
  });
}

const byStart = (a: ContainerRecord, b: ContainerRecord): number => a.container.startedUnixUs - b.container.startedUnixUs;

/** Lists all processes on the node. Container processes have different PIDs here than inside their containers. */
function processesOfMachine(state: RuntimeState, requestId: number, unixUs: number, commandsOf: CommandsOf): readonly ProcessEntry[] {
  let free = state.nextPid;
  const numbered = (found: readonly ProcessInfo[], pid: number): readonly ProcessEntry[] =>
    found.map(({ uid, command, cpuUs, memoryBytes }, i) => {
      const isFirst = i === 0;
      return { uid, command, cpuUs, memoryBytes, pid: isFirst ? pid : free++, parent: isFirst ? 1 : pid };
    });
  const services = (['containerd', 'kubelet'] as const).flatMap((name) =>
    state.services[name].isActive ? [{ pid: state.services[name].pid, command: SERVICES[name].command }] : [],
  );
  const own = [{ pid: 1, command: '/sbin/init' }, { pid: 655, command: 'sshd: /usr/sbin/sshd -D' }, ...services];
  return [
    ...own.flatMap(({ pid, command }) => numbered([smallProcess(command, false)], pid)),
    ...[...state.containers.values()]
      .filter(({ container }) => container.state === 'CONTAINER_RUNNING')
      .flatMap((each) =>
        numbered(processesIn(state, each, requestId, unixUs - each.container.startedUnixUs, commandsOf), each.container.pid),
      ),
    ...sessionsIn(state, HOST, requestId).flatMap((session) => numbered([session], free++)),
  ].toSorted((a, b) => a.pid - b.pid);
}

/** Lists one container's processes: the main process, its children and exec sessions. */
function processesIn(
  state: RuntimeState,
  record: ContainerRecord,
  requestId: number,
  atUs: number,
  commandsOf: CommandsOf,
): readonly ProcessInfo[] {
  const [first = '', ...others] = commandsOf(state, record, pulledImage(record.config.image), atUs);
  const { uid } = record.config.user;
  const own: ProcessInfo = {
    uid,
    command: first,
    cpuUs: cpuTimeNs(record.plan, atUs) / 1000,
    memoryBytes: memoryUsedBy(record, record.container.startedUnixUs + atUs),
    isChild: false,
  };
  const children = others.map((command) => smallProcess(command, true, uid === 0 && command.startsWith('nginx: worker') ? NGINX : uid));
  return [own, ...children, ...sessionsIn(state, record.container.id, requestId, uid)];
}

/** Lists the container's exec sessions. */
function sessionsIn({ streams }: RuntimeState, containerId: string, requestId: number, uid = 0): readonly ProcessInfo[] {
  return [...streams].flatMap(([id, stream]) =>
    stream.kind === 'command' && stream.containerId === containerId && (id !== requestId || isInteractiveShell(stream.command))
      ? [smallProcess(stream.command.join(' '), false, uid)]
      : [],
  );
}

/** Whether the command is an interactive shell, which keeps running while it runs other commands. */
const isInteractiveShell = (command: readonly string[]): boolean =>
  /(?:^-?|\/)(?:ba|a|da)?sh$/.test(command[0] ?? '') && !command.includes('-c');

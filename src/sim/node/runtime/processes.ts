// The view that programs in a container have of the node and of other processes.
import { randomId } from '#lib/base/hex.ts';
import type { Context } from '../../kernel/actor.ts';
import { HOST } from '../../linux/files.ts';
import { runningCommandsAt, containerEnvironment, isGivenFile, userlandOf } from '../process/process.ts';
import { START_RULES } from '../process/start-rules.ts';
import { type Attempt, NO_MISSING_FILES, missingFiles } from '../../linux/assumed-files.ts';
import { HostedProcess, type ShellHost } from '../../linux/host.ts';
import type { MachineView, NodeLogs, ServicesView } from '../../linux/process.ts';
import type { LogFile, LogLine } from '../../wire/logs.ts';
import { logFilesOf, peekLogFile } from './log-files.ts';
import { machineAt } from './machine.ts';
import { commandLineOf, staticCommands } from './process-list.ts';
import type { CommandsOf } from './process-list.ts';
import { receivedInputs } from './serving.ts';
import { type ContainerRecord, type RuntimeState, activeDaemon } from './state.ts';
import { runSinceUs } from './stream-parts.ts';
import { isInPod } from './docker-state.ts';
import { ZOMBIE_SUFFIX } from '../../linux/names.ts';
import { installedShell } from '../software.ts';

/** `pid` is the calling process's PID on the host. */
export function machineFrom(state: RuntimeState, record: ContainerRecord, pid: number): (atUs: number) => MachineView {
  return (atUs) => ({
    ...machineAt(state, record.container.startedUnixUs + atUs, { record, pid, commandsOf: runningCommands }),
    ...(record.container.id === HOST && { node: servicesOf(state) }),
    logs: logsAt(state, record.container.startedUnixUs + atUs),
  });
}

/** Remembers what has been read, so that re-evaluating a command gives the same result. */
function logsAt(state: RuntimeState, unixUs: number): NodeLogs {
  let files: readonly LogFile[] | undefined;
  const contents = new Map<string, readonly LogLine[]>();
  return {
    files: () => (files ??= logFilesOf(state)),
    read(containerId) {
      const lines = contents.get(containerId) ?? peekLogFile(state, containerId, unixUs);
      contents.set(containerId, lines);
      return lines;
    },
  };
}

function servicesOf(state: RuntimeState): ServicesView {
  const { services, journal, sandboxes, containers, images, bare } = state;
  return {
    dockerBridges: activeDaemon(state)?.nodeBridges(state),
    name: state.nodeName,
    ...(bare && { bare }),
    services,
    journal,
    sandboxes: [...sandboxes.values()].filter(isInPod),
    containers: [...containers.values()].map(({ container }) => container).filter(isInPod),
    images: [...images.values()],
  };
}

/** Returns the main process and its children. */
export const runningCommands: CommandsOf = (state, record, image, atUs) => {
  const { config, container } = record;
  const own = staticCommands(state, record, image, atUs);
  const words = commandLineOf(state, record, image);
  if (words.length === 0 || own.length > 1) return own;
  const { commands, hasShell } = runningCommandsAt(image, config, container.startedUnixUs, atUs, receivedInputs(state, record, atUs));
  const all = commands.map((each) => each.join(' '));
  const doing = all.filter((command) => !command.endsWith(ZOMBIE_SUFFIX));
  const [last = ''] = doing.slice(-1);
  // A command that has replaced its shell takes its place in the process list, and does not reap the shell's background jobs.
  const script = words.length === 3 && words[1] === '-c' ? (words[2] ?? '').trimEnd() : '';
  const isLast = last !== '' && script.endsWith(last) && /(?:^|[;&\n])\s*(?:exec\s+)?$/.test(script.slice(0, -last.length));
  return isLast && !hasShell
    ? [last, ...all.toSpliced(all.lastIndexOf(last), 1)]
    : [words.join(' '), ...doing.filter((each) => each !== words.join(' '))];
};

/** Looks for a program in a running container, as runc does. The result is runc's error. */
export function attemptExec(
  volumes: ShellHost['volumes'],
  record: ContainerRecord,
  program: string,
  ctx: Context,
  { nameProblem } = START_RULES,
): Attempt<string | undefined> {
  const { container, config } = record;
  const runc = new HostedProcess({
    startUs: runSinceUs(record, ctx),
    startedUnixUs: container.startedUnixUs,
    volumes,
    listening: () => false,
    assumesSoundness: config.expectation !== undefined,
    ...containerEnvironment(config, container.id),
  });

  const result = installedShell.get().execProblem(userlandOf(config), program, runc);
  if (result === undefined)
    return { result: isGivenFile(program, runc) ? undefined : nameProblem(program), failsAtUs: undefined, missing: NO_MISSING_FILES };
  return { result, failsAtUs: 0, missing: missingFiles(runc.files, undefined) };
}

/** Returns containerd's error if runc cannot execute a command in a container, otherwise undefined. */
export function execError(
  state: RuntimeState,
  record: ContainerRecord,
  [program = '']: readonly string[],
  ctx: Context,
): string | undefined {
  const problem = attemptExec(state.volumes, record, program, ctx, state.startRules).result;
  return (
    problem &&
    `failed to exec in container: failed to start exec "${randomId(ctx.random)}": OCI runtime exec failed: exec failed: unable to start container process: ${problem}`
  );
}

// Delivers signals and ends processes: orphans go to PID 1 of their namespace, and a process stays a zombie until its parent reaps it.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { Context } from '../../kernel/actor.ts';
import { endProcess } from '../runtime/containers.ts';
import { switchService } from '../runtime/services.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { terminateFromInside } from '../runtime/stop.ts';
import { sendPart } from '../runtime/stream-parts.ts';
import { endStream } from '../runtime/streams.ts';
import type { LinuxProcess } from '../../linux/model.ts';
import { HOST_NAMESPACES, SIGNALS, isInteractiveShell } from '../../linux/names.ts';
import { IDLE_PLAN } from '../../linux/state.ts';
import type { Task } from '../../linux/state.ts';
import { kubeletId } from '../../wire/actors.ts';
import type { SwitchService } from '../../wire/machine.ts';
import { setTimer } from '../runtime/state.ts';

const SIGNAL_EXIT_CODE = 128;
/** RestartSec of the kubelet's and containerd's units. */
const RESTART_US = 10_000_000;
/** Programs that wait for any child. `sleep`, `tail` and most applications do not. */
const REAPERS = /^(?:systemd|sshd|containerd-shim|pause|tini|dumb-init|docker-init|(?:ba|a|da)?sh|nginx|unshare|nsenter|timeout)$/;
const STOPPING_SIGNALS = new Set([SIGNALS.INT, SIGNALS.QUIT, SIGNALS.TERM]);
/** SIGCHLD, SIGURG and SIGWINCH. */
const IGNORED_SIGNALS = new Set([17, 23, 28]);

function setTasks(state: RuntimeState, change: (task: Task) => Task | readonly Task[]): void {
  state.linux = { ...state.linux, tasks: state.linux.tasks.flatMap(change) };
}

/** Notifies a session that one of its tasks has ended, so that its shell can continue. */
function notifySession(state: RuntimeState, { pid, role, requestId }: Task, signal: number, ctx: Context): void {
  const stream = state.streams.get(requestId);
  if (stream?.kind !== 'command') return;
  if (role === 'session') {
    sendPart(state, requestId, { done: true, exitCode: SIGNAL_EXIT_CODE + signal }, ctx);
    return endStream(state, requestId, ctx);
  }
  const startedUnixUs = state.containers.get(stream.containerId)?.container.startedUnixUs ?? state.bootUnixUs;
  state.streams.set(requestId, { ...stream, kills: new Map(stream.kills).set(pid, { atUs: ctx.unixUs - startedUnixUs, signal }) });
  setTimer(ctx, 0, { type: 'stream-due', requestId });
}

/** Ends a task, normally or by a signal. `processes` is the process table from before the exit. */
export function exitTask(
  state: RuntimeState,
  pid: number,
  signal: number | undefined,
  processes: readonly LinuxProcess[],
  ctx: Context,
): void {
  const task = state.linux.tasks.find((each) => each.pid === pid);
  if (!task || task.status === 'zombie') return;
  const namespace = task.namespaces.pid;
  const init = processes.find(({ namespaces, innerPid }) => namespaces.pid === namespace && innerPid === 1);
  const reaps = (parent: number): boolean => REAPERS.test(processes.find((each) => each.pid === parent)?.name ?? 'systemd');
  const heir = init && init.pid !== pid ? init.pid : 1;
  setTasks(state, (each) => {
    if (each.pid === pid) return reaps(each.parent) ? [] : { ...each, status: 'zombie', plan: IDLE_PLAN };
    if (each.parent !== pid) return each;
    return each.status === 'zombie' && reaps(heir) ? [] : { ...each, parent: heir };
  });
  if (signal !== undefined) notifySession(state, task, signal, ctx);
  if (init?.pid !== pid) return;
  for (const member of state.linux.tasks)
    if (member.namespaces.pid === namespace) exitTask(state, member.pid, SIGNALS.KILL, processes, ctx);
}

function signalTask(state: RuntimeState, target: LinuxProcess, signal: number, processes: readonly LinuxProcess[], ctx: Context): void {
  if (signal === SIGNALS.STOP || signal === SIGNALS.CONT) {
    const status = signal === SIGNALS.STOP ? 'stopped' : 'alive';
    return setTasks(state, (task) => (task.pid === target.pid && task.status !== 'zombie' ? { ...task, status } : task));
  }
  const isAtPrompt = isInteractiveShell(target.command) && !state.linux.tasks.some((task) => task.pid === target.pid && task.isBackground);
  const isIgnored = isAtPrompt ? STOPPING_SIGNALS.has(signal) : target.innerPid === 1 && signal !== SIGNALS.KILL;
  if (!isIgnored) exitTask(state, target.pid, signal, processes, ctx);
}

/** Kills a pod's sandbox. The pod loses its namespaces, so its containers exit and the kubelet creates a new sandbox. */
function killSandbox(state: RuntimeState, sandboxId: string, ctx: Context): void {
  const sandbox = state.sandboxes.get(sandboxId);
  if (sandbox) state.sandboxes.set(sandboxId, { ...sandbox, state: 'SANDBOX_NOTREADY' });
  for (const { container } of state.containers.values())
    if (container.sandboxId === sandboxId) endProcess(state, container.id, SIGNAL_EXIT_CODE + SIGNALS.KILL, 'Error', ctx);
  ctx.send(kubeletId(state.nodeName), { type: 'runtime-lost', sandboxId });
}

/** Returns an error if the effect of the signal is not simulated. */
export function deliverSignal(
  state: RuntimeState,
  { sender, target, signal }: { readonly sender: Task; readonly target: LinuxProcess; readonly signal: number },
  processes: readonly LinuxProcess[],
  ctx: Context,
): string | undefined {
  const { role, name, innerPid, containerId } = target;
  // PID 1 gets only the signals that it handles, except SIGKILL from outside its namespace.
  const isShielded = innerPid === 1 && (sender.namespaces.pid === target.namespaces.pid || target.namespaces.pid === HOST_NAMESPACES.pid);
  if (target.state === 'Z' || IGNORED_SIGNALS.has(signal) || target.pid === 1 || (isShielded && signal === SIGNALS.KILL)) return undefined;
  const ends = signal === SIGNALS.KILL || STOPPING_SIGNALS.has(signal);
  if (role === 'task' || role === 'session') signalTask(state, target, signal, processes, ctx);
  else if (role === 'main' && ends) {
    const hasHandler = innerPid === 1 || state.containers.get(containerId)?.plan.stop !== undefined;
    if (signal !== SIGNALS.KILL && hasHandler) terminateFromInside(state, containerId, ctx);
    else endProcess(state, containerId, SIGNAL_EXIT_CODE + signal, 'Error', ctx);
  } else if (role === 'pause' && ends) killSandbox(state, target.sandboxId, ctx);
  else if (role === 'system' && ends && (name === 'kubelet' || name === 'containerd')) {
    switchService(state, { verb: 'stop', service: name }, ctx);
    const restart: SwitchService = { type: 'switch-service', verb: 'start', service: name };
    ctx.after(RESTART_US, restart);
  } else if (role !== 'main' || signal === SIGNALS.STOP || signal === SIGNALS.HUP)
    return `${DOES_NOT_SIMULATE} this signal for this process`;
  return undefined;
}

// Executes the system calls of login and exec sessions.
import type { Context } from '../../kernel/actor.ts';
import type { SpawnCall, SystemCall } from '../../wire/kernel.ts';
import { reply } from '../runtime/state.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { makeCgroup, removeCgroup, writeCgroupFile } from './cgroup-calls.ts';
import { runKernel } from './kernel.ts';
import type { LinuxSnapshot } from '../../linux/model.ts';
import { NO_MORE_PIDS, isWithinCgroup } from '../../linux/names.ts';
import { namespaceMadeBy } from './placement.ts';
import { addTask } from './sessions.ts';
import { deliverSignal } from './signals.ts';
import { snapshotOf } from './snapshot.ts';
import type { SystemCallRequest, Task } from '../../linux/state.ts';

/** The maximum number of user processes on one node, regardless of pids.max. */
const TASKS_MAX = 1024;
const NO_PROCESS = 'No such process';

/** A PID, an error text, or undefined for a success without a value. */
type Outcome = number | string | undefined;

export function onSystemCall(state: RuntimeState, { requestId, pid, call }: SystemCallRequest, ctx: Context): void {
  const caller = state.linux.tasks.find((task) => task.pid === pid);
  const outcome = caller ? execute(state, caller, call, ctx) : NO_PROCESS;
  runKernel(state, ctx);
  reply(requestId, String(outcome ?? ''), ctx, 0, typeof outcome === 'string' ? 'refused' : 'answered');
}

function execute(state: RuntimeState, caller: Task, call: SystemCall, ctx: Context): Outcome {
  const snapshot = snapshotOf(state, ctx.unixUs);
  switch (call.call) {
    case 'spawn':
      return spawn(state, snapshot, caller, call);
    case 'execve':
      return startProgram(state, snapshot, caller, call);
    case 'kill': {
      const targets = snapshot.processes.filter(({ pid }) => call.pids.includes(pid));
      const errors = targets.map((target) =>
        deliverSignal(state, { sender: caller, target, signal: call.signal }, snapshot.processes, ctx),
      );
      return errors.includes(undefined) ? undefined : (errors[0] ?? NO_PROCESS);
    }
    case 'sethostname':
      return setHostname(state, caller.namespaces.uts, call.name);
    case 'mkdir':
      return makeCgroup(state, snapshot, call.path);
    case 'rmdir':
      return removeCgroup(state, snapshot, call.path);
    case 'write':
      return writeCgroupFile(state, snapshot, { writer: caller, ...call }, ctx);
  }
}

function setHostname(state: RuntimeState, namespace: number, name: string): undefined {
  state.linux = { ...state.linux, hostnames: new Map(state.linux.hostnames).set(namespace, name) };
  return undefined;
}

/** Returns how many more processes the caller's cgroups allow. */
function sparePids(state: RuntimeState, { cgroups }: LinuxSnapshot, caller: Task): number {
  const limited = cgroups.filter(({ path, pidsLimit }) => pidsLimit > 0 && isWithinCgroup(caller.cgroups.pids, path));
  return Math.min(TASKS_MAX - state.linux.tasks.length, ...limited.map(({ pidsLimit, processCount }) => pidsLimit - processCount));
}

function spawn(state: RuntimeState, snapshot: LinuxSnapshot, caller: Task, call: SpawnCall): Outcome {
  const spare = sparePids(state, snapshot, caller);
  if (spare <= 0) return NO_MORE_PIDS;
  const pid = caller.childPidNamespace;
  const fork = (): Task =>
    addTask(
      state,
      {
        ...caller,
        role: 'task',
        parent: caller.pid,
        command: call.command,
        startedUnixUs: snapshot.unixUs,
        namespaces: { ...caller.namespaces, pid },
        isBackground: caller.isBackground || call.isBackground === true,
      },
      !snapshot.namespaces.some(({ inode }) => inode === pid),
    );
  if (!call.isForkBomb) return startProgram(state, snapshot, fork(), call);
  for (let i = 0; i < spare; i++) fork();
  return NO_MORE_PIDS;
}

/** Gives a task its command and namespaces. A new or entered PID namespace applies only to its children. */
function startProgram(
  state: RuntimeState,
  snapshot: LinuxSnapshot,
  task: Task,
  { command, unshare = [], enter, mountsProc }: SpawnCall,
): Outcome {
  const target = snapshot.processes.find(({ pid }) => pid === enter?.pid);
  const chosen = { ...task.namespaces, pid: task.childPidNamespace };
  for (const type of unshare) chosen[type] = namespaceMadeBy(task.pid, type);
  if (target) for (const type of enter?.types ?? []) chosen[type] = target.namespaces[type];
  if (unshare.includes('uts'))
    setHostname(state, chosen.uts, snapshot.namespaces.find(({ inode }) => inode === task.namespaces.uts)?.hostname ?? state.nodeName);
  const { rootId, procNamespace } = target && enter?.types.includes('mnt') ? target : task;
  const started: Task = {
    ...task,
    command,
    namespaces: { ...chosen, pid: task.namespaces.pid },
    childPidNamespace: chosen.pid,
    rootId,
    procNamespace: mountsProc ? chosen.pid : procNamespace,
  };
  state.linux = { ...state.linux, tasks: state.linux.tasks.map((each) => (each.pid === task.pid ? started : each)) };
  return task.pid;
}

// The outcome of a command on a machine or in a container, or of a network request.
import { rootCommandOf } from '#workstation/kubectl/command.ts';
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { RunCommand, RunOutput } from '#workstation/kubectl/messages.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import { snapshotOf } from '#sim/node/os/snapshot.ts';
import { commandsIn, done, machineCommandOf, problem, runtimeOf } from './command.ts';
import type { MachineCommand } from './command.ts';
import { containerChange, dockerOutcome } from './docker.ts';
import { knownFailure } from './failures.ts';
import { fileWrite } from './files.ts';
import { endedProcess, idleWrite, kernelChange, oomKill, oomOutcome, startedProcess } from './kernel.ts';
import { droppedRequest, requestOutcome, unsentRequest } from './requests.ts';
import { toolOutcome } from './tools.ts';
import type { Outcome } from '../outcome.ts';
import type { Scan } from '../scan.ts';

export { visitOutcome } from './visit.ts';
export { visitorsFailure } from './visitors.ts';

const EXIT_CODE_INTERRUPTED = 130;
/** These programs exit with 1 to say that nothing matched. */
const SEARCHES = /^(?:e?grep|pgrep|pkill|pidof)$/;
/** Typed text that runs nothing. The shell's exit code is then that of an earlier line. */
const NO_COMMAND = /^(?:q|exit|logout|\p{Cc})?\s*$/u;

function failureOf(command: MachineCommand): Outcome | undefined {
  const { exitCode, printed, node, line, isTyped, dockerCalls } = command;
  if (!exitCode || exitCode === EXIT_CODE_INTERRUPTED || (isTyped && NO_COMMAND.test(line))) return undefined;
  const [program = ''] = commandsIn(line).at(-1) ?? [];
  const known = unsentRequest(printed, 'request_unresolved') ?? knownFailure(printed, node);
  if (known) return known;
  // docker passes on the exit code of a container, and systemctl reports a stopped service by its own.
  const isReport = program === 'systemctl' || (/^(?:docker|podman)$/.test(program) && dockerCalls.at(-1)?.isOk === true);
  const reported = isReport ? toolOutcome(command) : undefined;
  return (
    reported ?? (SEARCHES.test(program) && exitCode === 1 ? done('machine_noMatch', { program }) : problem('machine_failed', { exitCode }))
  );
}

/** Describes a command in a container that left no other trace. */
function containerOutcome(command: MachineCommand): Outcome | undefined {
  const { container, before, after, node, pod, isRunning } = command;
  if (!container) return undefined;
  if (pod) return done(isRunning ? 'container_podCommandRuns' : 'container_podCommand', { pod, node });
  const hasEnded = after.containers.get(container.id)?.state !== container.state;
  const change = hasEnded && before.docker.some(({ id }) => id === container.id) ? containerChange(command, container.id) : undefined;
  return change ?? done(isRunning ? 'container_commandRuns' : 'container_command', { name: container.name, node });
}

/** Describes opening and leaving a shell on a machine. */
function sessionOutcome({
  line,
  isTyped,
  isRunning,
  node,
  runtime,
  streams: [stream = 0],
  container,
}: MachineCommand): Outcome | undefined {
  if (container) return undefined;
  if (isTyped && !runtime.streams.has(stream)) return done('machine_loggedOut', { node });
  if (isTyped) return NO_COMMAND.test(line) && !isRunning ? done('machine_prompt', { node }) : undefined;
  return line === '' && runtime.streams.has(stream) ? done('machine_loggedIn', { node }) : undefined;
}

function commandOutcome(command: MachineCommand, request: Outcome | undefined): Outcome {
  const { node, line, isRunning } = command;
  const file = fileWrite(command);
  return (
    oomKill(command) ??
    (request?.isProblem ? request : undefined) ??
    (request ? undefined : failureOf(command)) ??
    dockerOutcome(command, true) ??
    kernelChange(command) ??
    request ??
    (file?.isChange ? file.outcome : undefined) ??
    startedProcess(command) ??
    (line.includes('\u0003') ? endedProcess(command) : undefined) ??
    idleWrite(command) ??
    file?.outcome ??
    sessionOutcome(command) ??
    containerOutcome(command) ??
    toolOutcome(command) ??
    done(isRunning ? 'machine_running' : 'machine_command', { node })
  );
}

/** Finds the kill of a user's process while the cluster played on by itself. No message reports it. */
function laterOomKill(kernel: Kernel, [first]: readonly TraceEntry[]): Outcome | undefined {
  const { epochUs } = kernel.config;
  for (const id of kernel.actorIds()) {
    const runtime = kindOf(id) === 'container-runtime' ? runtimeOf(kernel, id) : undefined;
    const kill = runtime?.linux.oomKills.at(-1);
    if (!runtime || !kill || !first || kill.unixUs < epochUs + first.deliverUs || kill.cgroup.includes('kubepods')) continue;
    const limited = snapshotOf(runtime, epochUs + kernel.nowUs).cgroups.find(({ path }) => path === kill.limitedCgroup);
    return oomOutcome(kill, instanceOf(id), limited);
  }
  return undefined;
}

/** Describes curl, docker or ssh if it failed before it reached a machine. */
function unsentCommand({ exitCode, stderr }: RunOutput): Outcome | undefined {
  if (!exitCode || exitCode === EXIT_CODE_INTERRUPTED) return undefined;
  return unsentRequest(stderr, 'request_unknownOutside') ?? knownFailure(stderr, '') ?? problem('machine_failed', { exitCode });
}

/** Describes a request that has reached a pod through `kubectl port-forward`, and so has bypassed the cluster's network. */
function forwardedRequest({ program }: RunCommand, entries: readonly TraceEntry[], output: RunOutput | undefined): Outcome | undefined {
  const isForwarded = (program === 'curl' || program === 'wget') && entries.some(({ body }) => body.type === 'stream-input');
  return isForwarded && output?.exitCode === 0 ? done('request_answered', { variant: 'forwarded' }) : undefined;
}

export function machineOutcome(
  kernel: Kernel,
  scan: Scan,
  entries: readonly TraceEntry[],
  output: RunOutput | undefined,
): Outcome | undefined {
  // Ticking Keep reloading does not start playback, so that input may be delivered together with the next command. So may a
  // script's skipped step, and a visit that has solved a lesson's task before it was played.
  const inputs = entries.filter(({ cause, body }) => cause === 0 && body.type !== 'browser-repeat' && body.type !== 'step-skipped');
  // A read gets its answer at once, so the next command of its line may be delivered with it too: `kubectl get pods; curl …`.
  const lastRun = inputs.findLast(({ body }) => body.type === 'kubectl-run');
  const input = (lastRun ?? inputs.find(({ body }) => body.type !== 'browser-visit') ?? inputs[0])?.body;
  const request = requestOutcome(kernel, entries);
  if (!input) return laterOomKill(kernel, entries) ?? request;
  if (!input.type.startsWith('kubectl-') && !input.type.startsWith('terminal-')) return undefined;
  const command = machineCommandOf(kernel, scan, entries, output);
  if (command) return commandOutcome(command, request);
  if (input.type !== 'kubectl-run') return request;
  const { program, args } = input as RunCommand;
  // The requests of another open session may fall into the episode of any kubectl command.
  if (!program) return /^(?:run|attach|debug)$/.test(rootCommandOf(args)) ? request : undefined;
  return (
    request ??
    droppedRequest(kernel, entries) ??
    forwardedRequest(input as RunCommand, entries, output) ??
    (output && unsentCommand(output))
  );
}

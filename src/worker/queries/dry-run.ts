import { isListening, outputOf } from '../../kubectl/actor.ts';
import type { KubectlState } from '../../kubectl/actor.ts';
import { KUBECTL } from '../../kubectl/messages.ts';
import type { CommandLine, FileText, RunCommand, RunOutput } from '../../kubectl/messages.ts';
import { isSession } from '../../kubectl/ssh.ts';
import { runToEnd } from '../../kubectl/run-to-end.ts';
import { API_SERVER } from '../../sim/wire/actors.ts';
import type { ApiRequest } from '../../sim/wire/api.ts';
import { isRead, isStream, opensStream } from '../../sim/rest/query-options.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { LookAnswer, TryOutAnswer } from '../../protocol/index.ts';

/** At the very beginning of a world nobody listens yet. */
export const isServed = (kernel: Kernel): boolean => kernel.actorIds().includes(API_SERVER);
const NOT_SERVED: RunOutput = {
  stdout: '',
  stderr: 'The connection to the server wheelhouse:6443 was refused - did you specify the right host or port?\n',
  exitCode: 1,
  problems: [],
  diffs: [],
};

/** Runs a command in a copy of the world until it ends, at `endUs`, and throws the copy away. */
export function tryOut(kernel: Kernel, args: readonly string[], files: readonly FileText[]): Omit<TryOutAnswer, 'type'> {
  if (!isServed(kernel)) return { ...NOT_SERVED, endUs: kernel.nowUs };
  const copy = kernel.copy();
  return { ...runToEnd(copy, args, files), endUs: copy.nowUs };
}

/** No request of kubectl waits longer for its answer. */
const PATIENCE_US = 60_000_000;

/** What a command says that only reads; it is left off at its first request that does more. */
export function look(kernel: Kernel, line: CommandLine): Omit<LookAnswer, 'type'> {
  if (!isServed(kernel)) return { output: NOT_SERVED, follows: false, changes: false };
  const { program, args, files } = line;
  // Somebody wants time to pass, and not in a copy.
  if (program === 'sleep') return { output: undefined, follows: false, changes: false };
  // Whatever may come of a login is nothing to be tried out.
  if (program === 'ssh') return { output: undefined, follows: isSession(args), changes: true };
  const copy = kernel.copy();
  const { config } = copy.stateOf(KUBECTL) as KubectlState;
  const command: RunCommand = { type: 'kubectl-run', args, files, ...(program && { program }) };
  const messageId = copy.input(KUBECTL, command);
  for (let untilUs = copy.nowUs + PATIENCE_US; copy.nextTimeUs() <= untilUs;) {
    const entry = copy.trace.get(copy.step());
    if (entry && copy.actorId(entry.to) === API_SERVER && copy.actorId(entry.from) === KUBECTL && entry.body.type === 'api-request') {
      const request = entry.body as ApiRequest;
      if (!isRead(request) && !request.options.dryRun)
        return { output: undefined, follows: isStream(request), changes: !isStream(request) || opensStream(request.subresource) };
    }
    const state = copy.stateOf(KUBECTL) as KubectlState;
    const output = outputOf(state, messageId);
    if (isListening(state, messageId)) return { output: undefined, follows: true, changes: false };
    // The kubeconfig is changed without a request, and the next command must find it so.
    const changes = state.config !== config;
    if (output?.exitCode !== undefined) return { output: changes ? undefined : output, follows: false, changes };
  }
  return { output: undefined, follows: false, changes: false };
}

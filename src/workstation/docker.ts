// docker in the terminal. It logs in to the default machine and runs the command there, with the editor's files.
import { NO_NODE_IS_ON } from '#lib/kubernetes/messages/phrases.ts';
import { quote } from '#lib/shell/quote.ts';
import { SYN_TIMEOUT_US } from '#sim/linux/reach.ts';
import { DEFAULT_MACHINE } from '#sim/wire/docker.ts';
import { KubectlError } from '#workstation/kubectl/errors.ts';
import { pipedInput } from '#workstation/kubectl/pod-streams.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import { printUntilExit } from './ssh.ts';

const NO_MACHINE = `Cannot connect to the Docker daemon: docker runs on a node, and ${NO_NODE_IS_ON}. Add or start one.`;
/** The terminal passes an exported variable as a file named `$NAME`. */
const VARIABLE = /^\$[A-Za-z_]\w*$/;

export function* docker(args: readonly string[], shell: Shell): Task {
  const input = pipedInput(shell);
  const stream = shell.nextStream();
  const variables = shell.files.filter(({ name }) => VARIABLE.test(name));
  const login = {
    machine: DEFAULT_MACHINE,
    user: 'root',
    command: [...variables.map(({ name, text }) => `${name.slice(1)}=${quote(text)}`), 'docker', ...args.map(quote)].join(' '),
    stdin: true,
    tty: false,
    docker: { args, hasTerminal: input === undefined, files: shell.files.filter(({ name }) => name !== '-' && !VARIABLE.test(name)) },
  };
  yield { type: 'login', stream, login };
  const first = yield { type: 'next', stream, withinUs: SYN_TIMEOUT_US };
  if (first.type !== 'chunk' || first.chunk.done) throw new KubectlError(NO_MACHINE, { isPlain: true });
  if (input !== undefined) yield { type: 'send', stream, sent: { connection: 0, port: 0, text: input, end: true } };
  const exitCode = yield* printUntilExit(shell, stream, 'docker');
  if (exitCode !== 0) throw new KubectlError('', { exitCode });
}

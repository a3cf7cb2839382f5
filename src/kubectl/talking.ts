// Streams to a process in a container: what it prints comes out at once, what is typed goes in.
import type { Container, Pod } from '../sim/api/generated/types.ts';
import type { RequestOptions } from '../sim/wire/api.ts';
import type { StreamChunk } from '../sim/wire/streams.ts';
import { getRequest } from '../sim/client/requests.ts';
import type { RequestSpec } from '../sim/client/requests.ts';
import { KubectlError, isRefused, refusal } from './errors.ts';
import type { Work } from './program.ts';
import type { Shell } from './shell.ts';

const PODS = { group: '', version: 'v1', resource: 'pods' };

/** `subresource`: `log`, `exec` or `attach`. */
export const podRequest = (
  { metadata: { namespace = '', name = '' } }: Pod,
  subresource: string,
  options: RequestOptions,
): RequestSpec => ({ ...getRequest(PODS, namespace, name), subresource, options });

/** Opens a stream and hands on its parts until it ends; `input`: what is sent once it is open, and nothing after it. Returns the exit code. */
export function* talk(shell: Shell, request: RequestSpec, hear: (chunk: StreamChunk) => void, input?: string): Work<number> {
  const stream = shell.nextStream();
  yield { type: 'open', stream, request, user: shell.user };
  for (let isFirst = true; ; isFirst = false) {
    const next = yield { type: 'next', stream, withinUs: Infinity };
    if (next.type === 'response' && isRefused(next.response)) throw notUpgraded(refusal(next.response));
    if (next.type !== 'chunk') return 0;
    if (isFirst && input !== undefined) yield { type: 'send', stream, sent: { connection: 0, port: 0, text: input, end: true } };
    hear(next.chunk);
    if (next.chunk.done) return next.chunk.exitCode;
  }
}

/** Of a connection that was to become a stream, kubectl knows no more than the text. What went wrong beyond the API server comes through the stream. */
function notUpgraded({ message, status }: KubectlError): KubectlError {
  return new KubectlError(status?.reason === 'InternalError' ? message : `unable to upgrade connection: ${message}`);
}

/** Shows what a process printed, each on its own side. */
export function show(shell: Shell, { text, to }: StreamChunk): void {
  shell[to === 'err' ? 'stderr' : 'stdout'] += text;
}

/** A session at a process: its own, or that of a command. A command that fails ends kubectl with its exit code. */
export function* session(
  shell: Shell,
  pod: Pod,
  container: Pick<Container, 'name'>,
  isTerminal: boolean,
  command: readonly string[] | undefined,
): Work {
  const { flags } = shell;
  const stdin = flags.on('stdin');
  const piped = pipedInput(shell);
  const options = { container: container.name, streams: { stdin, tty: isTerminal }, ...(command && { command }) };
  const exitCode = yield* talk(
    shell,
    podRequest(pod, command ? 'exec' : 'attach', options),
    (chunk) => {
      show(shell, chunk);
    },
    stdin ? piped : undefined,
  );
  // Who is attached hears nothing of how the process has ended.
  if (command && exitCode !== 0) throw new KubectlError(`command terminated with exit code ${exitCode}`, { exitCode, isPlain: true });
}

/** What stands before kubectl in a pipe; undefined where somebody sits at a terminal. */
export const pipedInput = ({ files }: Shell): string | undefined => files.find(({ name }) => name === '-')?.text;

/** What is said before a session, to whoever wants to hear it. */
export function announce(shell: Shell): void {
  if (shell.flags.on('quiet')) return;
  shell.note(
    'All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.',
  );
  shell.note("If you don't see a command prompt, try pressing enter.");
}

/** Whether there can be a terminal, where one is asked for. */
export function canBeTerminal(shell: Shell): boolean {
  if (!shell.flags.on('stdin') || !shell.flags.on('tty')) return false;
  if (pipedInput(shell) === undefined) return true;
  if (!shell.flags.on('quiet')) shell.note('Unable to use a TTY - input is not a terminal or the right kind of file');
  return false;
}

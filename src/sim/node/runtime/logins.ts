// SSH logins to the node (models sshd): an interactive shell or a single command, independent of the kubelet.
import type { Context } from '../../kernel/actor.ts';
import { HOST } from '../../linux/files.ts';
import { DENIED, RESET, errorChunk } from '../../wire/streams.ts';
import type { Login, LoginEnd, LoginInput } from '../../wire/streams.ts';
import { beginCommand } from './commands.ts';
import { recordAt } from './host.ts';
import type { RuntimeState } from './state.ts';
import { endStream, onInput } from './streams.ts';
import { internalIpOf } from '../args.ts';
import { WORKSPACE } from '../../wire/docker.ts';
import { sendPart } from './stream-parts.ts';

/** Time for key exchange and authentication. */
const LOGIN_US = 150_000;

export function logIn(state: RuntimeState, { requestId, client, user, command, stdin, tty, docker }: Login, ctx: Context): void {
  if (user !== 'root') return void ctx.send(client, errorChunk(requestId, DENIED), LOGIN_US);
  const machine = recordAt(state, HOST);
  if (!machine) return;
  state.logins.set(requestId, client);
  // A leading dash marks a login shell.
  const words = command === undefined ? ['-bash'] : ['bash', '-c', docker ? `cd ${WORKSPACE}; ${command}` : command];
  const needs = docker && state.dockerd.get().needsOf(docker.args);
  if (needs) state.dockerd.get().syncWorkspace(state, needs.readsFiles ? docker.files : undefined, ctx);
  const hasTty = needs ? docker.hasTerminal && needs.input === 'terminal' : tty;
  beginCommand(state, machine, { requestId, command: words, stdin, tty: hasTty }, LOGIN_US, ctx);
  if (docker)
    sendPart(state, requestId, { text: `Docker host: ${state.nodeName} (${internalIpOf(state.args.index)})\n`, to: 'err' }, ctx, LOGIN_US);
}

/** Forwards input to a login session, or resets the connection if the node has rebooted since. */
export function onLoginInput(state: RuntimeState, message: LoginInput, ctx: Context): void {
  const { requestId, client } = message;
  if (state.docker.sessions.length > 0 && state.dockerd.get().forwardInput(state, message, ctx)) return;
  if (state.logins.has(requestId)) onInput(state, { ...message, type: 'stream-input' }, ctx);
  else ctx.send(client, errorChunk(requestId, RESET));
}

export function endLogin(state: RuntimeState, { requestId }: LoginEnd, ctx: Context): void {
  state.logins.delete(requestId);
  if (state.docker.sessions.length > 0) state.dockerd.get().endSessionOf(state, requestId, ctx);
  endStream(state, requestId, ctx);
}

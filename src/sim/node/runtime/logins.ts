// Who logs in to the machine (models sshd): a shell of their own, or one command, beside all that the kubelet has the machine do.
import type { Context } from '../../kernel/actor.ts';
import { HOST } from '../shell/files.ts';
import { DENIED, RESET, brokenOff } from '../../wire/streams.ts';
import type { Login, LoginEnd, LoginInput } from '../../wire/streams.ts';
import { beginCommand } from './commands.ts';
import { recordAt } from './host.ts';
import type { RuntimeState } from './state.ts';
import { endStream, onInput } from './streams.ts';

/** Keys are exchanged, and who comes is asked who they are. */
const LOGIN_US = 150_000;

export function logIn(state: RuntimeState, { requestId, client, user, command, stdin, tty }: Login, ctx: Context): void {
  if (user !== 'root') return void ctx.send(client, brokenOff(requestId, DENIED), LOGIN_US);
  const machine = recordAt(state, HOST);
  if (!machine) return;
  state.logins.set(requestId, client);
  // A shell whose name begins with a dash is the first of a session.
  const words = command === undefined ? ['-bash'] : ['bash', '-c', command];
  beginCommand(state, machine, { requestId, command: words, stdin, tty }, LOGIN_US, ctx);
}

/** A machine that was off since knows nothing of the connection. */
export function onLoginInput(state: RuntimeState, message: LoginInput, ctx: Context): void {
  const { requestId, client } = message;
  if (state.logins.has(requestId)) onInput(state, { ...message, type: 'stream-input' }, ctx);
  else ctx.send(client, brokenOff(requestId, RESET));
}

export function endLogin(state: RuntimeState, { requestId }: LoginEnd, ctx: Context): void {
  state.logins.delete(requestId);
  endStream(state, requestId, ctx);
}

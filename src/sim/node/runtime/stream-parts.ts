// Helpers shared by all stream types.
import type { Context } from '../../kernel/actor.ts';
import type { ResponsePart, StreamChunk, StreamPart } from '../../wire/streams.ts';
import type { PrintedPart } from '../../linux/host.ts';
import { toCrlf } from '../../linux/terminal-line.ts';
import { sendToKubelet, setTimer } from './state.ts';
import type { ContainerRecord, RuntimeState, RuntimeStream } from './state.ts';

const READ_US = 400;

export function sendPart(state: RuntimeState, requestId: number, part: Partial<ResponsePart>, ctx: Context, processingUs = READ_US): void {
  const message: StreamPart = {
    type: 'stream-part',
    requestId,
    status: 200,
    text: '',
    to: 'out',
    connection: 0,
    closes: false,
    done: false,
    exitCode: 0,
    ...part,
  };
  const client = state.logins.get(requestId);
  if (client === undefined) return sendToKubelet(state, ctx, message, processingUs);
  // A node login gets its output directly, not through the kubelet.
  const { status: _, ...rest } = message;
  const chunk: StreamChunk = { ...rest, type: 'stream-chunk' };
  if (chunk.done) state.logins.delete(requestId);
  ctx.send(client, chunk, processingUs);
}

/** Sends output, grouping consecutive parts of the same stream. A TTY merges stdout and stderr. */
export function sendOutput(state: RuntimeState, requestId: number, parts: readonly PrintedPart[], tty: boolean, ctx: Context): void {
  for (let i = 0; i < parts.length;) {
    const to = tty ? 'out' : (parts[i]?.to ?? 'out');
    let text = '';
    for (; i < parts.length && (tty || parts[i]?.to === to); i++) text += parts[i]?.text ?? '';
    sendPart(state, requestId, { text: tty ? toCrlf(text) : text, to }, ctx, 0);
  }
}

/** How long the container's process has run, in microseconds. */
export function runSinceUs({ container }: ContainerRecord, ctx: Pick<Context, 'unixUs'>): number {
  const until = container.state === 'CONTAINER_RUNNING' ? ctx.unixUs : container.finishedUnixUs;
  return Math.max(0, until - container.startedUnixUs);
}

/** Stores a stream and schedules its next update in `dueUs`. With Infinity, it updates only on an event. */
export function storeStream(
  state: RuntimeState,
  requestId: number,
  stream: Exclude<RuntimeStream, { readonly kind: 'forward' }>,
  dueUs: number,
  ctx: Context,
): void {
  const before = state.streams.get(requestId);
  if (before && before.kind !== 'forward' && before.timer !== 0) ctx.cancel(before.timer);
  state.streams.set(requestId, { ...stream, timer: dueUs === Infinity ? 0 : setTimer(ctx, dueUs, { type: 'stream-due', requestId }) });
}

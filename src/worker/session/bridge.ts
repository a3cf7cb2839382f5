// Serves external clients. Their HTTP requests become simulation inputs, and the API server's responses are read from the trace and
// converted back to HTTP.
//
// No other process can reach a Web Worker, so the server forwards `/cluster` to the page over a WebSocket. Requests are inputs so that
// rewinding, saving and sharing still work. Discovery and OpenAPI requests are not recorded, because kubectl sends them before every
// command.
//
// Clients do not wait for the animation: the world runs ahead to the response, and playback follows at its own pace. A rewound session is
// read-only, because a write would discard the later history, and a watch that reconnects must never cause that.
import type { Kind } from '#sim/api/kind.ts';
import { toHttpResponse, presentEvent, presentStatus } from '#sim/rest/present.ts';
import type { HttpResponse } from '#sim/rest/present.ts';
import type { Presentation, TranslatedRequest } from '#sim/rest/request.ts';
import type { ApiClosed, ApiRequest, ApiResponse, WatchEnd, WatchEvent } from '#sim/wire/api.ts';
import type { StreamChunk } from '#sim/wire/streams.ts';
import { apiServerIn } from '#sim/control-plane.ts';
import { failure } from '#sim/api/status.ts';
import { watcherKey } from '#sim/apiserver/watch-cache.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { Session } from '#sim/session.ts';
import { TERMINAL } from '#workstation/bridge.ts';
import type { TerminalRequest } from '#workstation/bridge.ts';
import type { TerminalAnswer } from '#protocol/index.ts';
import { requestedKind } from '../reading/http-requests.ts';

const writeJson = (value: unknown): string => JSON.stringify(value);

type ServerMessage = ApiResponse | WatchEvent | WatchEnd | StreamChunk;
interface Connection {
  readonly connection: string;
  readonly request: ApiRequest | Omit<ApiRequest, 'requestId'>;
  readonly presentation: Presentation;
  kind: Kind | undefined;
  first: boolean;
}

const UNAVAILABLE = (why: string): HttpResponse => {
  const status = failure(503, 'ServiceUnavailable', why, {});
  return { status: 503, headers: { 'content-type': 'application/json' }, body: `${writeJson(status)}\n` };
};
export const IN_THE_PAST = UNAVAILABLE('the page looks at an earlier moment: go to its newest one, or branch off there, and try again');
const STOPPED = UNAVAILABLE('the API server has stopped');
const REWOUND = UNAVAILABLE('the page has gone back to a moment before this request');

/** Tracks pending requests and open streams by the id of the message that submitted them. */
export class Terminal {
  private readonly open = new Map<number, Connection>();
  private scanned = 0;
  private pending: TerminalAnswer[] = [];

  /** Returns the message id of an open connection, such as a watch, a followed log or an exec session. */
  isOpen(connection: string): number | undefined {
    for (const [messageId, each] of this.open) if (each.connection === connection) return messageId;
    return undefined;
  }

  expect(
    kernel: Kernel,
    messageId: number,
    connection: string,
    { request, presentation }: Extract<TranslatedRequest, { readonly ok: true }>,
  ): void {
    this.open.set(messageId, { connection, request, presentation, kind: requestedKind(kernel, presentation), first: true });
  }

  forget(messageId: number): void {
    this.open.delete(messageId);
  }

  /** Queues an immediate response. */
  answer(connection: string, response: HttpResponse): void {
    this.pending.push({ connection, type: 'answer', response });
  }

  /** Returns new responses for clients. `isAhead` means that clients have already received responses from beyond the playhead. */
  collect(session: Session, isAhead: boolean): readonly TerminalAnswer[] {
    if (!isAhead && session.position < this.scanned) {
      // The simulation was rewound, so the open requests no longer exist.
      this.scanned = session.position;
      this.closeAll(REWOUND);
    }
    this.listen(session);
    const answers = this.pending;
    this.pending = [];
    return answers;
  }

  /** Ends every connection, because the simulation is being replaced. Returns the last responses. */
  disconnect(): readonly TerminalAnswer[] {
    this.closeAll(REWOUND);
    return this.pending.splice(0);
  }

  /** Runs the simulation until the client has a response or its watch is accepted, or until the timeout. */
  runUntilResponse(session: Session, connection: string): void {
    const untilUs = session.kernel.nowUs + RESPONSE_TIMEOUT_US;
    const messageId = this.isOpen(connection) ?? 0;
    while (this.open.has(messageId) && session.nextTimeUs <= untilUs) {
      session.step();
      this.listen(session);
      if (apiServerIn(session.kernel)?.watches.has(watcherKey(TERMINAL, messageId))) {
        this.pending.push({ connection, type: 'line', text: '', contentType: 'application/json' });
        return;
      }
    }
  }

  private listen({ position, kernel }: Session): void {
    if (this.open.size > 0) for (let at = this.scanned + 1; at <= position; at++) this.readMessage(kernel, at);
    this.scanned = Math.max(this.scanned, position);
  }

  /** Closes all streams and sends `response` to clients that are still waiting for one. */
  private closeAll(response: HttpResponse): void {
    for (const { connection, first, request } of this.open.values()) {
      this.pending.push(
        first && request.verb !== 'watch' ? { connection, type: 'answer', response } : { connection, type: 'end', exitCode: 1 },
      );
    }
    this.open.clear();
  }

  private readMessage(kernel: Kernel, position: number): void {
    const entry = kernel.trace.get(kernel.trace.idAt(position));
    if (!entry || entry.from === entry.to || kernel.actorId(entry.to) !== TERMINAL) return;
    const message = entry.body as ServerMessage | ApiClosed;
    if (message.type === 'api-closed') return this.closeAll(STOPPED);
    const connection = this.open.get(message.requestId);
    if (!connection) return;
    // The CRD may have been established while the request was in flight.
    connection.kind ??= requestedKind(kernel, connection.presentation);
    this.write(message, connection, (kernel.config.epochUs + entry.deliverUs) / 1000);
  }

  private write(message: ServerMessage, open: Connection, nowMs: number): void {
    const { connection, presentation, kind } = open;
    switch (message.type) {
      case 'api-response':
        this.open.delete(message.requestId);
        this.answer(connection, toHttpResponse(message, presentation, kind, nowMs, writeJson));
        return;
      case 'watch-event':
        if (kind)
          this.pending.push({
            connection,
            type: 'line',
            text: presentEvent(message, presentation, kind, open.first, nowMs),
            contentType: 'application/json',
          });
        open.first = false;
        return;
      case 'stream-chunk':
        open.first = false;
        this.pending.push({ connection, type: 'chunk', chunk: message });
        if (message.done) this.open.delete(message.requestId);
        return;
      case 'watch-end':
        this.end(message.requestId, connection, 0);
    }
  }

  private end(messageId: number, connection: string, exitCode: number): void {
    this.open.delete(messageId);
    this.pending.push({ connection, type: 'end', exitCode });
  }
}

export function errorResponse(translated: Extract<TranslatedRequest, { readonly ok: false }>): HttpResponse {
  return presentStatus(translated.status, translated.presentation, writeJson);
}

const RESPONSE_TIMEOUT_US = 34_000_000;

/** Runs a request on a copy of the cluster, advancing the copy until it responds. */
export function requestOnCopy(kernel: Kernel, translated: Extract<TranslatedRequest, { readonly ok: true }>): HttpResponse {
  // The API server does not exist at the very start of a simulation.
  if (apiServerIn(kernel) === undefined) return UNAVAILABLE('the API server does not answer');
  const copy = kernel.copy();
  const message: TerminalRequest = { type: 'terminal-request', request: translated.request };
  const messageId = copy.input(TERMINAL, message);
  const untilUs = copy.nowUs + RESPONSE_TIMEOUT_US;
  while (copy.nextTimeUs() <= untilUs) {
    const body = copy.trace.get(copy.step())?.body as ServerMessage | undefined;
    if (body?.type === 'api-response' && body.requestId === messageId)
      return toHttpResponse(
        body,
        translated.presentation,
        requestedKind(copy, translated.presentation),
        (copy.config.epochUs + copy.nowUs) / 1000,
        writeJson,
      );
  }
  return UNAVAILABLE('the API server does not answer');
}

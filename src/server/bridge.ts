// Forwards Kubernetes API requests to the cluster in an open page, and returns its responses.
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Json, JsonObject } from '#sim/api/generated/types.ts';
import { plainJson } from '#lib/go/json.ts';
import type { HttpResponse } from '#sim/rest/present.ts';
import type { HttpRequest } from '#sim/rest/request.ts';
import type { ClientData, StreamChunk } from '#sim/wire/streams.ts';
import type { TerminalAnswer } from '#protocol/index.ts';
import { upgrade } from './upgrade.ts';
import { writeChunk } from './exchange.ts';
import type { ResponseSink } from './exchange.ts';
import { goYaml } from '#lib/go/yaml.ts';
import { isLocalRequest } from './guard.ts';
import { serveExchange, readBody, sendErrorStatus, statusResponse } from './http.ts';
import type { OpenExchange } from './http.ts';
import { readYaml } from '#sim/api/yaml.ts';

/** A page's end of the socket. */
export interface Page {
  send(event: string, payload: unknown): void;
}
/** A message from the page. `unready` means that its cluster is still starting or has crashed. */
export type PageAnswer = TerminalAnswer | { readonly connection: string; readonly type: 'unready' };

const NO_PAGE = statusResponse(503, 'ServiceUnavailable', 'no page is open to serve this request: open the URL that the server printed');
const MANY_PAGES = statusResponse(409, 'Conflict', 'several pages are open, each with its own cluster: close all but one');
const UNREADY = statusResponse(503, 'ServiceUnavailable', 'the cluster in the open page is not ready: try again in a moment');

const PAGE_CLOSED = statusResponse(503, 'ServiceUnavailable', 'the page was closed or reloaded before it could respond');

interface PendingRequest {
  readonly sink: ResponseSink;
  readonly wantsYaml: boolean;
  readonly page: Page;
  streams: boolean;
}

/** `pages` is the live set of connected pages. */
export class Bridge {
  private readonly waiting = new Map<string, PendingRequest>();
  private readonly pages: ReadonlySet<Page>;
  private count = 0;

  constructor(pages: ReadonlySet<Page>) {
    this.pages = pages;
  }

  /** Serves only programs on this machine. Requests from web pages are rejected. */
  handle(request: IncomingMessage, response: ServerResponse): void {
    if (!isAllowed(request))
      return sendErrorStatus(response, 403, 'Forbidden', 'the bridge only accepts connections from programs on this machine');
    readBody(request).then(
      (body) => serveExchange((http, sink) => this.begin(http, sink), request, response, request.url ?? '/', body),
      () => response.destroy(),
    );
  }

  upgrade(request: IncomingMessage, url: string, socket: Duplex, head: Buffer): void {
    if (!isAllowed(request)) return void socket.destroy();
    upgrade((http, sink) => this.begin(http, sink), request, url, socket, head);
  }

  /** Passes the page's responses to their connections. */
  deliverResponses(answers: readonly PageAnswer[]): void {
    for (const answer of answers) {
      const waiting = this.waiting.get(answer.connection);
      if (!waiting) continue;
      if (answer.type === 'chunk') this.forwardChunk(answer.connection, answer.chunk, waiting);
      else if (answer.type !== 'line') this.finish(answer, waiting);
      else {
        waiting.streams = true;
        waiting.sink.line(answer.text, answer.contentType);
      }
    }
  }

  /** Fails the pending requests of a page that was closed. */
  onPageClosed(page: Page): void {
    for (const [connection, waiting] of this.waiting) {
      if (waiting.page !== page) continue;
      this.waiting.delete(connection);
      if (waiting.streams) waiting.sink.end(1);
      else waiting.sink.answer(PAGE_CLOSED);
    }
  }

  private forwardChunk(connection: string, chunk: StreamChunk, waiting: PendingRequest): void {
    waiting.streams = true;
    if (chunk.done) this.waiting.delete(connection);
    writeChunk(waiting.sink, chunk);
  }

  private finish(answer: Exclude<PageAnswer, { readonly type: 'line' | 'chunk' }>, { sink, wantsYaml }: PendingRequest): void {
    this.waiting.delete(answer.connection);
    switch (answer.type) {
      case 'unready':
        return sink.answer(UNREADY);
      case 'end':
        return sink.end(answer.exitCode);
      case 'answer':
        return respondAsJsonOrYaml(answer.response, sink, wantsYaml);
    }
  }

  private begin(http: HttpRequest, sink: ResponseSink): OpenExchange | undefined {
    const [page, ...others] = this.pages;
    if (!page || others.length > 0) {
      sink.answer(page ? MANY_PAGES : NO_PAGE);
      return undefined;
    }
    const connection = `${Date.now()}-${this.count++}`;
    const wantsYaml = http.headers['accept']?.startsWith('application/yaml') ?? false;
    this.waiting.set(connection, { sink, wantsYaml, page, streams: false });
    page.send('wheelhouse:request', { connection, http: toJsonRequest(http) });
    const stop = (): void => {
      if (this.waiting.delete(connection)) page.send('wheelhouse:gone', { connection });
    };
    const send = (sent: ClientData): void => {
      if (this.waiting.has(connection)) page.send('wheelhouse:sent', { connection, sent });
    };
    return { stop, send, timeoutSeconds: undefined };
  }
}

function isAllowed(request: IncomingMessage): boolean {
  const { headers } = request;
  return isLocalRequest(request) && headers.origin === undefined && headers['sec-fetch-site'] === undefined;
}

/** Converts a YAML request to JSON, because the page reads only JSON. Duplicate keys therefore get no warning. */
function toJsonRequest(http: HttpRequest): HttpRequest {
  const type = http.headers['content-type'] ?? '';
  const { accept = '', ...headers } = http.headers;
  const asked = { ...headers, accept: accept.replaceAll('application/yaml', 'application/json') };
  const isYaml = type.startsWith('application/yaml');
  if (!isYaml && !type.startsWith('application/apply-patch+yaml')) return { ...http, headers: asked };
  const read = readYaml(http.body);
  if (!read.ok) return { ...http, headers: asked };
  return {
    ...http,
    body: JSON.stringify(plainJson(read.document.value)),
    headers: { ...asked, 'content-type': isYaml ? 'application/json' : type },
  };
}

function respondAsJsonOrYaml(response: HttpResponse, sink: ResponseSink, wantsYaml: boolean): void {
  if (sink.openApi && response.status === 200 && response.body.startsWith('{"swagger"'))
    return sink.openApi(JSON.parse(response.body) as JsonObject);
  if (!wantsYaml || !response.body.startsWith('{')) return sink.answer(response);
  sink.answer({
    ...response,
    headers: { ...response.headers, 'content-type': 'application/yaml' },
    body: goYaml(JSON.parse(response.body) as Json),
  });
}

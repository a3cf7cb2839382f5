// The only code that connects to a real cluster. It can send GET requests to a loopback address, and follows no redirects.
import { once } from 'node:events';
import { type IncomingMessage, get } from 'node:http';
import type { LookupFunction } from 'node:net';
import { text } from 'node:stream/consumers';
import { UsageError } from '../users.ts';

const LOOPBACK_HOST = /^(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])$/;
const PROXY_HINT = 'Run "kubectl proxy" and pass the address that it prints, such as http://127.0.0.1:8001';
const READ_TIMEOUT_MS = 60_000;

/** Parses the value of `--server` without using the network. Throws UsageError unless it is an HTTP URL on loopback. */
export function parseServerUrl(given: string | undefined): URL {
  if (!given?.trim()) throw new UsageError(`--server is required. ${PROXY_HINT}`);
  const address = given.includes('://') ? given.trim() : `http://${given.trim()}`;
  if (!URL.canParse(address)) throw new UsageError(`--server ${given}: not a URL. ${PROXY_HINT}`);
  const url = new URL(address);
  if (url.username !== '' || url.password !== '') throw new UsageError(`--server: the URL must not contain credentials. ${PROXY_HINT}`);
  if (!LOOPBACK_HOST.test(url.hostname))
    throw new UsageError(`--server ${given}: only a loopback address (127.0.0.1, localhost or [::1]) is accepted. ${PROXY_HINT}`);
  if (url.protocol !== 'http:') throw new UsageError(`--server ${given}: only http:// is supported. ${PROXY_HINT}`);
  if (url.search !== '' || url.hash !== '') throw new UsageError(`--server ${given}: the URL must not have a query. ${PROXY_HINT}`);
  return url;
}

/** Resolves `localhost` without DNS, which could point it elsewhere. */
const lookUpLoopback: LookupFunction = (_name, _options, done) =>
  done(null, [
    { address: '127.0.0.1', family: 4 },
    { address: '::1', family: 6 },
  ]);

export class HttpError extends Error {
  readonly code: number;

  constructor(code: number) {
    super(code === 401 ? 'HTTP 401: the credentials of kubectl proxy were rejected' : `HTTP ${code}`);
    this.name = 'HttpError';
    this.code = code;
  }
}

/** Hides the parser's error, which quotes the text and so could quote a Secret. */
function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new SyntaxError('the response is not JSON');
  }
}

export class ApiReader {
  /** The URL without a trailing slash. */
  readonly server: string;

  constructor(server: URL) {
    this.server = parseServerUrl(server.href).href.replace(/\/+$/, '');
  }

  async read(path: string, signal: AbortSignal): Promise<unknown> {
    return parseJson(await text(await this.open(path, signal, READ_TIMEOUT_MS)));
  }

  /** Opens a stream with one JSON value per line. It fails after `idleMs` without data. */
  async stream(path: string, signal: AbortSignal, idleMs: number): Promise<AsyncIterable<unknown>> {
    return jsonLines(await this.open(path, signal, idleMs));
  }

  private async open(path: string, signal: AbortSignal, timeout: number): Promise<IncomingMessage> {
    const headers = { Accept: 'application/json', 'User-Agent': 'wheelhouse-watch' };
    const options = { headers, signal, timeout, agent: false, lookup: lookUpLoopback, autoSelectFamily: true };
    const request = get(this.server + path, options);
    request.on('timeout', () => request.destroy(new Error('the request timed out')));
    // After the response has begun, its own stream reports errors.
    request.on('error', () => undefined);
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    if (response.statusCode === 200) return response.setEncoding('utf8');
    response.destroy();
    throw new HttpError(response.statusCode ?? 0);
  }
}

async function* jsonLines(chunks: AsyncIterable<string>): AsyncIterable<unknown> {
  let partial = '';
  for await (const chunk of chunks) {
    const lines = chunk.split('\n');
    lines[0] = partial + lines[0];
    partial = lines.pop() ?? '';
    for (const line of lines) if (line.trim() !== '') yield parseJson(line);
  }
}

/** Describes a failed request. A connection error for `localhost` has a code but no message. */
export function describeFailure(error: unknown): string {
  return error instanceof Error ? error.message || String((error as NodeJS.ErrnoException).code) : String(error);
}

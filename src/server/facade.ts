// Serves the Kubernetes REST API of a simulated cluster over HTTP.
import { createServer } from 'node:http';
import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { exchange } from './exchange.ts';
import { isUntrustedRequest } from './guard.ts';
import { serveExchange, readBody, sendErrorStatus } from './http.ts';
import type { StartExchange } from './http.ts';
import { upgrade } from './upgrade.ts';
import { serveSim } from './sim-routes.ts';
import type { WorldServer } from './world-server.ts';

/** The same limit as Go's HTTP server, because selectors can be long. */
const HEADER_BYTES = 1024 * 1024;

/** The serving certificate, its key and the client CA, all in PEM. */
export interface TlsOptions {
  readonly certificate: string;
  readonly key: string;
  readonly authority: string;
}
export interface FacadeOptions {
  readonly port: number;
  readonly host: string;
  readonly tls?: TlsOptions;
}

/** Listens on loopback by default. Rejects requests for other hosts and cross-site requests. */
export function serve(world: WorldServer, { port, host, tls }: FacadeOptions): Promise<Server> {
  const begin: StartExchange = (http, sink) => {
    const stream = exchange(world, http, sink);
    return (
      stream && {
        stop: () => world.stop(stream.requestId),
        send: (sent) => world.sendToStream(stream.requestId, sent),
        timeoutSeconds: stream.timeoutSeconds,
      }
    );
  };
  const server = listener(tls, (request, response) => {
    readBody(request).then(
      (body) => handle(world, begin, request, response, body),
      () => response.destroy(),
    );
  });
  server.on('upgrade', (request, socket, head) => upgrade(begin, request, request.url ?? '/', socket, head));
  server.keepAliveTimeout = 60_000;
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => resolve(server));
  });
}

/** Creates the HTTP or HTTPS server. A client certificate is optional, and is validated later by authentication. */
function listener(tls: TlsOptions | undefined, answer: RequestListener): Server {
  if (!tls) return createServer({ maxHeaderSize: HEADER_BYTES }, answer);
  const { certificate: cert, key, authority: ca } = tls;
  return createTlsServer({ maxHeaderSize: HEADER_BYTES, cert, key, ca, requestCert: true, rejectUnauthorized: false }, answer);
}

function handle(world: WorldServer, begin: StartExchange, request: IncomingMessage, response: ServerResponse, body: Buffer): void {
  const { url = '/' } = request;
  if (isUntrustedRequest(request))
    return sendErrorStatus(response, 403, 'Forbidden', 'requests from other sites and to other hosts are refused');
  try {
    if (url.startsWith('/sim/v1/')) return serveSim(world, request, body.toString('utf8'), response);
    serveExchange(begin, request, response, url, body);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    if (response.headersSent) response.end();
    else sendErrorStatus(response, 500, 'InternalError', `Internal error occurred: ${message}`);
  }
}

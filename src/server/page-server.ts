// Serves the built page to anyone who can reach it, and the bridge to this machine only.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type IncomingMessage, type RequestListener, type Server, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import compression from '@polka/compression';
import sirv from 'sirv';
import { type WebSocket, WebSocketServer } from 'ws';
import { Bridge, type Page, type PageAnswer } from './bridge.ts';
import { policyHeader, policyOf } from './framing.ts';
import { BRIDGE_PREFIX, isLocalRequest, isLoopback } from './guard.ts';

const PAGE_SOCKET = '/bridge-socket';
/** Tells the page where the bridge is. A static host omits this tag, so the page does not try to connect. */
const BRIDGE_TAG = `<meta name="wheelhouse-bridge" content="${PAGE_SOCKET}" />`;

type ReplacedFiles = ReadonlyMap<string, string> | undefined;

interface PageServerOptions {
  /** The folder of the production build. */
  readonly site: string;
  readonly port: number;
  readonly host: string;
  /** The texts to serve in place of index.html and sw.js. */
  readonly replaced?: ReplacedFiles;
}

export interface PageServer {
  /** A loopback URL. A page opened here is connected to the bridge. */
  readonly localUrl: string;
  readonly networkUrls: readonly string[];
  readonly servers: readonly Server[];
}

/** Serves the built page. `localTag` is added to its head for requests from this machine. */
export function createSiteHandler(site: string, localTag: string, replaced?: ReplacedFiles): RequestListener {
  const serviceWorker = replaced?.get('sw.js');
  const html = replaced?.get('index.html') ?? readFileSync(join(site, 'index.html'), 'utf8');
  const policy = policyOf(html);
  const compress = compression({ mimes: /text|javascript|json|svg|wasm/ });
  const serveFile = sirv(site, {
    // Checks the disk on each request, so that the server keeps working if the package is upgraded while it runs.
    dev: true,
    etag: true,
    brotli: true,
    gzip: true,
    setHeaders: (response, path) => {
      if (path.startsWith('/assets/')) response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
    },
  });
  const serve: RequestListener = (request, response) => {
    response.setHeader('Content-Security-Policy', policyHeader(policy, request.url));
    response.setHeader('X-Content-Type-Options', 'nosniff');
    if (/^\/(index\.html)?(\?|$)/.test(request.url ?? '')) {
      response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-cache' });
      return void response.end(isLocalRequest(request) ? html.replace('</head>', `${localTag}</head>`) : html);
    }
    if (serviceWorker !== undefined && /^\/sw\.js(\?|$)/.test(request.url ?? ''))
      return void response.writeHead(200, { 'Content-Type': 'text/javascript', 'Cache-Control': 'no-cache' }).end(serviceWorker);
    // The page needs no ranges, and sirv throws on a reversed one.
    delete request.headers.range;
    serveFile(request, response);
  };
  return (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD') return void response.writeHead(405, { Allow: 'GET, HEAD' }).end();
    response.setHeader('Vary', 'Accept-Encoding');
    // This compresses only what the build has not, such as the page itself.
    compress(request, response, () => serve(request, response));
  };
}

function connectPage(socket: WebSocket, pages: Set<Page>, bridge: Bridge): void {
  const page: Page = { send: (event, data) => socket.send(JSON.stringify({ event, data })) };
  socket.on('message', (message: Buffer) => {
    try {
      const { event, data } = JSON.parse(message.toString()) as { readonly event: string; readonly data: readonly PageAnswer[] };
      if (event === 'wheelhouse:hello') pages.add(page);
      if (event === 'wheelhouse:answers') bridge.deliverResponses(data);
    } catch {
      socket.close(1007, 'invalid message');
    }
  });
  socket.on('error', () => socket.terminate());
  socket.on('close', () => {
    if (pages.delete(page)) bridge.onPageClosed(page);
  });
}

/** Returns a function that creates servers. All of them share one bridge. */
function createServerFactory(site: string, replaced: ReplacedFiles): () => Server {
  const serveSite = createSiteHandler(site, BRIDGE_TAG, replaced);
  const pages = new Set<Page>();
  const bridge = new Bridge(pages);
  const sockets = new WebSocketServer({ noServer: true });
  const onRequest: RequestListener = (request, response) => {
    const url = request.url ?? '/';
    if (!url.startsWith(`${BRIDGE_PREFIX}/`)) return serveSite(request, response);
    request.url = url.slice(BRIDGE_PREFIX.length);
    bridge.handle(request, response);
  };
  const onUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    const { url = '/', headers } = request;
    if (url.startsWith(`${BRIDGE_PREFIX}/`)) bridge.upgrade(request, url.slice(BRIDGE_PREFIX.length), socket, head);
    else if (url === PAGE_SOCKET && isLocalRequest(request) && headers.origin === `http://${headers.host}`)
      sockets.handleUpgrade(request, socket, head, (opened) => connectPage(opened, pages, bridge));
    else socket.destroy();
  };
  return () => createServer(onRequest).on('upgrade', onUpgrade);
}

async function listen(server: Server, port: number, host: string): Promise<AddressInfo> {
  await once(server.listen(port, host), 'listening');
  return server.address() as AddressInfo;
}

const urlOf = (address: string, port: number): string => `http://${address.includes(':') ? `[${address}]` : address}:${port}/`;

function networkAddresses(): readonly string[] {
  return Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ internal, family }) => !internal && family === 'IPv4')
    .map(({ address }) => address);
}

export async function servePage({ site, port: requestedPort, host, replaced }: PageServerOptions): Promise<PageServer> {
  const createPageServer = createServerFactory(site, replaced);
  const server = createPageServer();
  const { address, port } = await listen(server, requestedPort, host);
  if (isLoopback(address)) return { localUrl: urlOf(address, port), networkUrls: [], servers: [server] };
  const localUrl = urlOf('127.0.0.1', port);
  if (address === '0.0.0.0' || address === '::')
    return { localUrl, networkUrls: networkAddresses().map((each) => urlOf(each, port)), servers: [server] };
  // A server bound to one network address does not listen on loopback, so start a second one there for the bridge.
  const loopbackServer = createPageServer();
  await listen(loopbackServer, port, '127.0.0.1').catch((error: unknown) => {
    server.close();
    throw error;
  });
  return { localUrl, networkUrls: [urlOf(host, port)], servers: [server, loopbackServer] };
}

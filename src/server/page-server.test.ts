import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, type OutgoingHttpHeaders, get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { type PageServer, servePage } from './page-server.ts';

let folder: string;
let served: PageServer;
/** The address that the server sees for new connections. All of them really come from loopback. */
let peerAddress: string;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'wheelhouse-'));
  mkdirSync(join(folder, 'site/assets'), { recursive: true });
  writeFileSync(join(folder, 'private.txt'), 'private');
  writeFileSync(join(folder, 'site/assets/a.js'), '// script\n'.repeat(500));
  writeFileSync(
    join(folder, 'site/index.html'),
    '<head><meta http-equiv="Content-Security-Policy" content="default-src &#39;none&#39;"></head>',
  );
  served = await servePage({ site: join(folder, 'site'), port: 0, host: '127.0.0.1' });
  peerAddress = '127.0.0.1';
  served.servers[0]?.prependListener('connection', (socket) => Object.defineProperty(socket, 'remoteAddress', { value: peerAddress }));
});
afterEach(() => {
  for (const server of served.servers) server.close();
  rmSync(folder, { recursive: true });
});

async function request(path: string, headers: OutgoingHttpHeaders = {}): Promise<{ status?: number; headers: object; body: string }> {
  const [response] = (await once(get(served.localUrl, { path, headers, agent: false }), 'response')) as [IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

async function openSocket(origin = new URL(served.localUrl).origin): Promise<WebSocket> {
  const socket = new WebSocket(`${served.localUrl}bridge-socket`, { origin });
  await once(socket, 'open');
  return socket;
}

it('serves the page with its policy, and assets compressed and cacheable', async () => {
  expect((await request('/?lang=zh-CN')).headers).toMatchObject({
    'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
    'cache-control': 'no-cache',
  });
  expect((await request('/assets/a.js', { 'accept-encoding': 'gzip' })).headers).toMatchObject({
    'content-encoding': 'gzip',
    'content-type': 'text/javascript',
    'cache-control': expect.stringContaining('immutable'),
  });
});

it.each([
  ['gzip, deflate, br', 'br', 'brotli copy'],
  ['gzip, deflate', 'gzip', 'gzip copy'],
  ['identity', undefined, 'script'],
])('chooses among the copies of an asset for a browser that accepts %s', async (accepted, encoding, body) => {
  for (const [name, content] of Object.entries({ 'b.js': 'script', 'b.js.br': 'brotli copy', 'b.js.gz': 'gzip copy' }))
    writeFileSync(join(folder, 'site/assets', name), content);
  const response = await request('/assets/b.js', { 'accept-encoding': accepted });
  expect(response).toMatchObject({ body, headers: { 'content-type': 'text/javascript', vary: 'Accept-Encoding' } });
  expect(Reflect.get(response.headers, 'content-encoding')).toBe(encoding);
});

it('compresses the page itself', async () => {
  const replaced = new Map([['index.html', '<p>page</p>'.repeat(500)]]);
  for (const server of served.servers) server.close();
  served = await servePage({ site: join(folder, 'site'), port: 0, host: '127.0.0.1', replaced });
  expect((await request('/', { 'accept-encoding': 'gzip' })).headers).toMatchObject({ 'content-encoding': 'gzip' });
});

it('serves a replaced page under its own policy, and a replaced service worker', async () => {
  for (const server of served.servers) server.close();
  const page = '<head><meta http-equiv="Content-Security-Policy" content="connect-src &#39;self&#39;"></head>';
  const replaced = new Map(Object.entries({ 'index.html': page, 'sw.js': '// replaced' }));
  served = await servePage({ site: join(folder, 'site'), port: 0, host: '127.0.0.1', replaced });
  expect(await request('/?embed=1')).toMatchObject({ headers: { 'content-security-policy': "connect-src 'self'" } });
  expect(await request('/sw.js')).toMatchObject({ headers: { 'content-type': 'text/javascript' }, body: '// replaced' });
});

it('allows framing of the embedded page only', async () => {
  for (const path of ['/?embed=1', '/index.html?view=apps&embed=1'])
    expect((await request(path)).headers).toMatchObject({ 'content-security-policy': "default-src 'none'" });
  for (const path of ['/', '/?embed=0', '/?embed=10', '/?noembed=1', '/?embed=0&embed=1', '/?lang=?embed=1', '/??embed=1'])
    expect((await request(path)).headers).toMatchObject({ 'content-security-policy': "default-src 'none'; frame-ancestors 'none'" });
});

it('answers 404 for missing files and files outside the site, and survives malformed requests', async () => {
  for (const path of ['/assets/b.js', '/../private.txt', '/%2e%2e/private.txt', '/%', '/%00'])
    expect((await request(path)).status).toBe(404);
  expect((await request('/assets/a.js', { range: 'bytes=9-2' })).status).toBe(200);
});

it('forwards a local request to the connected page', async () => {
  expect((await request('/')).body).toContain('wheelhouse-bridge');
  expect((await request('/cluster/version')).status).toBe(503);
  const socket = await openSocket();
  socket.on('message', (message: Buffer) => {
    const { event, data } = JSON.parse(message.toString()) as { event: string; data: { connection: string; http: { url: string } } };
    if (event !== 'wheelhouse:request') return;
    const response = { status: 200, headers: {}, body: `page got ${data.http.url}` };
    socket.send(JSON.stringify({ event: 'wheelhouse:answers', data: [{ connection: data.connection, type: 'answer', response }] }));
  });
  socket.send(JSON.stringify({ event: 'wheelhouse:hello' }));
  await expect.poll(async () => (await request('/cluster/version')).body, { timeout: 30_000 }).toBe('page got /version');
  socket.send('not JSON');
  await expect.poll(async () => (await request('/cluster/version')).status, { timeout: 30_000 }).toBe(503);
});

it('gives another machine the page but neither end of the bridge', async () => {
  peerAddress = '192.0.2.7';
  expect(await request('/', { host: 'teacher.test' })).toMatchObject({
    status: 200,
    body: expect.not.stringContaining('wheelhouse-bridge'),
  });
  expect((await request('/cluster/version')).status).toBe(403);
  await expect(openSocket()).rejects.toThrow('socket hang up');
});

it('refuses the bridge to other sites, other host names and proxies', async () => {
  await expect(openSocket('http://other.test')).rejects.toThrow('socket hang up');
  for (const headers of [{ host: 'other.test' }, { origin: 'http://other.test' }, { 'x-forwarded-for': '192.0.2.7' }])
    expect((await request('/cluster/version', headers)).status).toBe(403);
});

/** Drives WebKitGTK, which has Safari's engine, over WebDriver. It needs `WebKitWebDriver` and a display, such as that of `xvfb-run`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type Driver, TIMEOUT_MS, WINDOW_SIZE, waitUntil } from './driver.ts';

type Send = <T>(method: 'GET' | 'POST' | 'DELETE', path: string, body?: object) => Promise<T>;

/** WebDriver's names for keys, and for the reference to an element. */
const KEYS = { Enter: '\uE007', Escape: '\uE00C' };
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';

/** WebDriver has no events, so the page records its own errors once it has loaded. The record outlasts a reload. */
const RECORD_ERRORS = `
  const record = (error) => sessionStorage.setItem('journey-errors', (sessionStorage.getItem('journey-errors') ?? '') + error + '\\0');
  // Monaco rethrows the plain event by which a worker reports a failed download. An exception in a worker is an ErrorEvent instead.
  const isWorkerDownload = (error) => error?.constructor === Event && error.target instanceof Worker;
  addEventListener('error', (event) => record(isWorkerDownload(event.error) ? 'Failed to load a worker' : event.message));
  console.error = (...parts) => record(parts.join(' '));
  addEventListener('unhandledrejection', (event) => record(event.reason));`;
const READ_ERRORS = `return (sessionStorage.getItem('journey-errors') ?? '').split('\\0').slice(0, -1)`;

async function freePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

const sendTo =
  (base: string): Send =>
  async <T>(method: string, path: string, body?: object) => {
    const response = await fetch(base + path, { method, body: body ? JSON.stringify(body) : null });
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`WebDriver ${method} ${path}: ${JSON.stringify(value)}`);
    return value;
  };

function actionsOf(send: Send): Omit<Driver, 'version' | 'close'> {
  const type = (text: string): Promise<unknown> => {
    const actions = text.split('').flatMap((value) => ['keyDown', 'keyUp'].map((action) => ({ type: action, value })));
    return send('POST', '/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  };
  const execute = <T>(script: string, ...args: string[]): Promise<T> => send('POST', '/execute/sync', { script, args });
  return {
    errors: () => execute(READ_ERRORS),
    open: (url) => send('POST', '/url', { url }).then(() => execute(RECORD_ERRORS)),
    reload: () => send('POST', '/refresh', {}).then(() => execute(RECORD_ERRORS)),
    evaluate: (script, argument) => execute(`return (${String(script)})(arguments[0])`, argument),
    click: async (selector) => {
      const element = await send<Record<typeof ELEMENT, string>>('POST', '/element', { using: 'css selector', value: selector });
      await send('POST', `/element/${element[ELEMENT]}/click`, {});
    },
    type,
    press: (key) => type(KEYS[key]),
    screenshot: async () => Buffer.from(await send<string>('GET', '/screenshot'), 'base64'),
  };
}

export async function startWebKit(): Promise<Driver> {
  const port = await freePort();
  // A virtual display has no GPU, and emulating one is slow.
  const env = { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const server = spawn('WebKitWebDriver', [`--port=${port}`], { env, stdio: 'inherit' });
  await once(server, 'spawn').catch((cause: unknown) => {
    throw new Error('WebKitWebDriver was not found. Install webkit2gtk-driver.', { cause });
  });
  process.on('exit', () => server.kill());

  const base = `http://127.0.0.1:${port}`;
  await waitUntil('WebKitWebDriver to start', () => fetch(`${base}/status`).then(Boolean, () => false));
  type Session = { sessionId: string; capabilities: { browserVersion: string } };
  const capabilities = { alwaysMatch: { timeouts: { script: TIMEOUT_MS, pageLoad: TIMEOUT_MS } } };
  const session = await sendTo(base)<Session>('POST', '/session', { capabilities });
  const send = sendTo(`${base}/session/${session.sessionId}`);
  await send('POST', '/window/rect', WINDOW_SIZE);
  return {
    ...actionsOf(send),
    version: `WebKitGTK ${session.capabilities.browserVersion}`,
    close: async () => {
      await send('DELETE', '').finally(() => server.kill());
    },
  };
}

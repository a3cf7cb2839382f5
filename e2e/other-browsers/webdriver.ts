/** Drives WebKitGTK and the oldest supported Firefox over classic WebDriver. */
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
  const record = (error) => window.isLeaving || sessionStorage.setItem('journey-errors', (sessionStorage.getItem('journey-errors') ?? '') + error + '\\0');
  addEventListener('error', (event) => record(event.message));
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
    const response = await fetch(base + path, {
      method,
      headers: { 'content-type': 'application/json' },
      body: body ? JSON.stringify(body) : null,
    });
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
  // Leaving a page interrupts its downloads, which is no fault of the page.
  const navigate = async (path: string, body: object): Promise<void> => {
    await execute('window.isLeaving = true');
    await send('POST', path, body);
    await execute(RECORD_ERRORS);
  };
  return {
    errors: () => execute(READ_ERRORS),
    open: (url) => navigate('/url', { url }),
    reload: () => navigate('/refresh', {}),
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

async function startSession(program: string, env: NodeJS.ProcessEnv, options: object): Promise<Driver> {
  const port = await freePort();
  const server = spawn(program, [`--port=${port}`], { env: { ...process.env, ...env }, stdio: ['ignore', 'ignore', 'inherit'] });
  await once(server, 'spawn').catch((cause: unknown) => {
    throw new Error(`${program} was not found. CONTRIBUTING.md says what to install.`, { cause });
  });
  process.on('exit', () => server.kill());

  const base = `http://127.0.0.1:${port}`;
  await waitUntil(`${program} to start`, () => fetch(`${base}/status`).then(Boolean, () => false));
  type Session = { sessionId: string; capabilities: { browserName: string; browserVersion: string } };
  const capabilities = { alwaysMatch: { ...options, timeouts: { script: TIMEOUT_MS, pageLoad: TIMEOUT_MS } } };
  const session = await sendTo(base)<Session>('POST', '/session', { capabilities });
  const send = sendTo(`${base}/session/${session.sessionId}`);
  await send('POST', '/window/rect', WINDOW_SIZE);
  return {
    ...actionsOf(send),
    version: `${session.capabilities.browserName} ${session.capabilities.browserVersion}`,
    close: async () => {
      await send('DELETE', '').finally(() => server.kill());
    },
  };
}

/** A virtual display has no GPU, and emulating one is slow. */
export const startWebKit = (): Promise<Driver> => startSession('WebKitWebDriver', { WEBKIT_DISABLE_COMPOSITING_MODE: '1' }, {});

/** `$OLD_FIREFOX_BIN` names the `bin` folder of conda-forge's `firefox` and `geckodriver`. */
export function startOldFirefox(): Promise<Driver> {
  const folder = process.env['OLD_FIREFOX_BIN'] ?? '$OLD_FIREFOX_BIN';
  return startSession(
    `${folder}/geckodriver`,
    {},
    { 'moz:firefoxOptions': { binary: `${folder}/FirefoxApp/firefox`, args: ['-headless'] } },
  );
}

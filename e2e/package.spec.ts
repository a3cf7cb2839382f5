/** The `wheelhouse` command, installed outside the checkout from a release's file and from a git URL. */
import { type ChildProcess, type SpawnSyncReturns, execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { APIRequestContext, Page } from '@playwright/test';
import manifest from '../package.json' with { type: 'json' };
import { expect, test } from './support.ts';

const IS_WINDOWS = process.platform === 'win32';
/** Generous, because an install from git fetches the build tools and builds the command. */
const INSTALL_TIMEOUT_MS = 20 * 60_000;

let folder: string;
const children: ChildProcess[] = [];

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wheelhouse-package-'));
});
test.afterEach(() => {
  for (const child of children.splice(0)) child.kill();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

function npm(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}): void {
  const options = { cwd, env: { ...process.env, ...env }, shell: IS_WINDOWS, encoding: 'utf8', timeout: INSTALL_TIMEOUT_MS } as const;
  // The shell of Windows would split a path that has spaces.
  const quoted = IS_WINDOWS ? args.map((arg) => `"${arg}"`) : args;
  const { status, stderr } = spawnSync('npm', ['--prefer-offline', '--no-audit', '--no-fund', ...quoted], options);
  expect(status, stderr).toBe(0);
}

/** An installed command, run through the link that npm made. On Windows that is a batch file, so the script is run directly. */
class Command {
  private readonly file: string;
  private readonly prefix: readonly string[];

  constructor(link: string, packageFolder: string) {
    this.file = IS_WINDOWS ? process.execPath : link;
    this.prefix = IS_WINDOWS ? [join(packageFolder, 'bin/wheelhouse.js')] : [];
  }

  run(...args: string[]): SpawnSyncReturns<string> {
    return spawnSync(this.file, [...this.prefix, ...args], { cwd: folder, encoding: 'utf8', timeout: 120_000 });
  }

  /** Starts a server and resolves with the URL that it prints. */
  start(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
    const child = spawn(this.file, [...this.prefix, ...args], { cwd: folder, env: { ...process.env, ...env } });
    children.push(child);
    return new Promise((resolve, reject) => {
      let output = '';
      const collect = (text: string): void => {
        output += text;
        const url = / on (https?:\S+)\s/.exec(output)?.[1];
        if (url) resolve(url);
      };
      child.stdout.setEncoding('utf8').on('data', collect);
      child.stderr.setEncoding('utf8').on('data', collect);
      child.on('error', reject).on('close', (code) => reject(new Error(`wheelhouse exited with ${code}: ${output}`)));
    });
  }
}

/** Opens the page, creates an object through the bridge, and finds it in the page's own terminal. */
async function expectPageAndBridge(page: Page, request: APIRequestContext, url: string): Promise<void> {
  await page.goto(url);
  await expect.poll(async () => (await request.get(`${url}cluster/version`)).status(), { timeout: 60_000 }).toBe(200);
  const data = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'from-outside' } };
  expect((await request.post(`${url}cluster/api/v1/namespaces/default/configmaps`, { data })).status()).toBe(201);
  await page.keyboard.press('Control+Backquote');
  await page.getByTestId('terminal-input').fill('kubectl get configmaps -o name');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('terminal-entry').last()).toContainText('configmap/from-outside', { timeout: 60_000 });
}

/** Commits the working tree to a new repository, so that uncommitted changes are tested too. */
function commitWorkingTree(repository: string): void {
  const ignored = ['.git', '.cache', 'node_modules', 'dist-cli', 'test-results'];
  for (const name of readdirSync('.').filter((each) => !ignored.includes(each))) cpSync(name, join(repository, name), { recursive: true });
  const settings = ['user.name=test', 'user.email=test@example.invalid', 'commit.gpgsign=false', 'core.compression=0'].flatMap((each) => [
    '-c',
    each,
  ]);
  for (const args of [['init'], ['add', '--all'], ['add', '--force', 'dist'], ['commit', '--quiet', '--message=Snapshot']])
    execFileSync('git', [...settings, ...args], { cwd: repository, stdio: 'pipe' });
}

test('the packed package serves the page, the bridge, the API and kubectl, and exports the site', async ({ page, request }) => {
  npm(['run', 'release', '--', '--out', folder, '--address', 'https://school.example/k8s', '--tag', `v${manifest.version}`], '.', {
    WHEELHOUSE_REUSE_BUILD: '1',
  });
  const release = `wheelhouse-${manifest.version}`;
  const tarball = `${release}.tgz`;
  expect(readdirSync(folder).sort()).toEqual(['site', `${release}-site.zip`, `${release}.html`, tarball]);
  expect(readFileSync(join(folder, 'site/index.html'), 'utf8')).toContain('content="https://school.example/k8s/preview.jpg"');
  expect(readFileSync(join(folder, 'site/explain/en/pause.html'), 'utf8')).toContain('https://school.example/k8s/explain/zh-CN/pause.html');
  expect(readFileSync(join(folder, 'site/explain/en/pause.html'), 'utf8')).toContain(
    '<meta property="og:url" content="https://school.example/k8s/explain/en/pause.html"/>',
  );
  writeFileSync(join(folder, 'package.json'), '{}');
  npm(['install', `./${tarball}`], folder);
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['wheelhouse']);
  const wheelhouse = new Command(join(folder, 'node_modules/.bin/wheelhouse'), join(folder, 'node_modules/wheelhouse'));

  // Stands in for a browser, and records the URLs that it is asked to open.
  const opened = join(folder, 'opened');
  const env = { BROWSER: join(folder, 'browser') };
  writeFileSync(env.BROWSER, `#!/bin/sh\necho "$1" >> '${opened}'\n`, { mode: 0o755 });
  const url = await wheelhouse.start(['--port', '0', '--no-open'], env);
  await expectPageAndBridge(page, request, url);
  if (!IS_WINDOWS) {
    const openedUrl = await wheelhouse.start(['--port', '0'], env);
    await expect.poll(() => existsSync(opened) && readFileSync(opened, 'utf8')).toBe(`${openedUrl}\n`);
  }

  await test.step('serve and kubectl', async () => {
    const api = await wheelhouse.start(['serve', '--port', '0', '--nodes', '1', '--tls', '--token', 'secret=admin=system:masters']);
    const nodes = await request.get(`${api}/api/v1/nodes`, { ignoreHTTPSErrors: true, headers: { authorization: 'Bearer secret' } });
    expect(await nodes.json()).toMatchObject({ items: [{ metadata: { name: 'node-1' } }] });
    expect(wheelhouse.run('kubectl', 'create', 'namespace', 'a')).toMatchObject({ status: 0, stdout: 'namespace/a created\n' });
  });

  await test.step('export', () => {
    const list = (site: string): string[] => readdirSync(site, { recursive: true, encoding: 'utf8' }).sort();
    expect(wheelhouse.run('export', 'my site').status).toBe(0);
    expect(list(join(folder, 'my site'))).toEqual(list('dist').filter((file) => !/\.(br|gz)$/.test(file)));
    expect(readFileSync(join(folder, 'my site/index.html'), 'utf8')).toBe(readFileSync('dist/index.html', 'utf8'));
    expect(readFileSync(join(folder, 'my site/explain/zh-CN/pause.html'), 'utf8')).toContain('<html lang="zh-CN" data-explainer="pause">');
  });

  await test.step('help and errors', () => {
    expect(wheelhouse.run('--version').stdout).toBe(`${manifest.version}\n`);
    expect(wheelhouse.run('--help')).toMatchObject({ status: 0, stdout: expect.stringContaining('wheelhouse export DIR') });
    for (const [args, message] of [
      [['--port', new URL(url).port], 'is already in use'],
      [['--port', 'http'], '--port http: expected a number from 0 to 65535'],
      [['--prot', '1'], "Unknown option '--prot'"],
      [['exprot'], 'unexpected argument "exprot"'],
      [['export', 'site', '--mirror', 'https://mirror.example/;a'], 'expected an address without a query'],
      [['export', 'site', '--mirror', 'https://mirror.example', '--no-fetch'], 'exclude each other'],
      [['export'], 'expected one directory'],
      [['serve', '--state', 'none.json'], 'wheelhouse serve --help lists the options'],
      [['kubectl', '--state', 'none.json', 'get', 'pods'], '--state none.json: ENOENT'],
    ] as const) {
      const { status, stderr } = wheelhouse.run(...args);
      expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(message) });
      expect(stderr).not.toContain('    at ');
    }
  });
});

test('a global install from a git URL builds the package and serves the page', async ({ page, request }) => {
  test.setTimeout(INSTALL_TIMEOUT_MS);
  const [repository, prefix] = [join(folder, 'repository'), join(folder, 'global')];
  mkdirSync(repository);
  commitWorkingTree(repository);
  npm(['install', '--global', '--prefix', prefix, `git+${pathToFileURL(repository).href}`], folder, { WHEELHOUSE_REUSE_BUILD: '1' });
  rmSync(repository, { recursive: true });
  const wheelhouse = new Command(join(prefix, 'bin/wheelhouse'), join(prefix, 'node_modules/wheelhouse'));
  await expectPageAndBridge(page, request, await wheelhouse.start(['--port', '0', '--no-open']));

  const explainer = await request.get(new URL('/explain/zh-CN/pause.html', page.url()).href);
  expect(await explainer.text()).toContain('data-explainer="pause"');
});

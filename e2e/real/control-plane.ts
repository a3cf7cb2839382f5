// Runs a real etcd, API server, scheduler and controller manager on loopback. There is no kubelet: nodes are only API objects.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubectl'] as const;
type Program = (typeof PROGRAMS)[number];
/** `viewer` has no permissions until a test grants them. */
export type User = 'admin' | 'viewer';

/** Flags by name, without the dashes. Each is added to the default flags or replaces one, and null removes one. */
export type Flags = Readonly<Record<string, string | null>>;

export interface ControlPlaneOptions {
  readonly apiServerFlags?: Flags;
  readonly controllerManagerFlags?: Flags;
  readonly schedulerFlags?: Flags;
  /** Starts neither the controller manager nor the scheduler, so that only requests change objects. */
  readonly apiServerOnly?: boolean;
  /** Further lines of the API server's token file: `token,user,uid,"group,group"`. */
  readonly tokens?: readonly string[];
  /** The API server's port, for recordings that show it. By default, a free port is chosen. */
  readonly apiPort?: number;
  /** Runs after etcd has started and before the API server does. */
  readonly fillEtcd?: (etcdUrl: string) => Promise<void>;
}

const START_LIMIT_MS = 180_000;
const POLL_MS = 250;
const AUDIT_POLICY = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'Metadata', users: ['viewer'] }] };

function findProgram(name: Program): string | undefined {
  const folders = (process.env['KUBERNETES_BIN'] ?? process.env['PATH'] ?? '').split(delimiter);
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** Returns the path of a program, for callers that run it with their own arguments. */
export function programPath(name: Program): string {
  return findProgram(name) ?? name;
}

/** Names the programs that are not installed, or returns undefined if all are. */
export function missingPrograms(): string | undefined {
  const missing = PROGRAMS.filter((name) => findProgram(name) === undefined);
  if (missing.length === 0) return undefined;
  return `${missing.join(', ')} not found: set KUBERNETES_BIN to their folder (see docs/real-cluster.md)`;
}

/** Holds all ports at once, so that they differ. */
async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

async function requireFreePort(port: number): Promise<void> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening').catch((cause: unknown) => {
    throw new Error(`The API server needs port ${port}, which is in use. Is another recording running?`, { cause });
  });
  await once(server.close(), 'close');
}

function commandLine(defaults: Flags, changes: Flags = {}): readonly string[] {
  return Object.entries({ ...defaults, ...changes }).flatMap(([name, value]) => (value === null ? [] : [`--${name}=${value}`]));
}

const isRunning = (child: ChildProcess): boolean => child.exitCode === null && child.signalCode === null;

export async function killProcess(child: ChildProcess): Promise<void> {
  if (!isRunning(child)) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}

export class ControlPlane {
  readonly folder = mkdtempSync(join(tmpdir(), 'wheelhouse-real-'));
  /** The URL of a `kubectl proxy` with the administrator's credentials. */
  adminUrl = '';
  etcdUrl = '';
  /** The API server's own port on 127.0.0.1. It serves HTTPS with a self-signed certificate. */
  apiPort = 0;
  private readonly processes = new Map<string, ChildProcess>();
  private readonly options: ControlPlaneOptions;

  constructor(options: ControlPlaneOptions = {}) {
    this.options = options;
  }

  async start(): Promise<void> {
    process.once('exit', this.cleanUpAtExit);
    if (this.options.apiPort !== undefined) await requireFreePort(this.options.apiPort);
    const [clientPort, peerPort, apiPort = 0] = await freePorts(3);
    const peerUrl = `http://127.0.0.1:${peerPort}`;
    this.etcdUrl = `http://127.0.0.1:${clientPort}`;
    this.apiPort = this.options.apiPort ?? apiPort;
    this.writeCredentials();
    this.run('etcd', 'etcd', [
      `--data-dir=${this.path('etcd')}`,
      `--listen-client-urls=${this.etcdUrl}`,
      `--advertise-client-urls=${this.etcdUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
      '--unsafe-no-fsync',
    ]);
    await this.waitFor('etcd', async () => (await fetch(`${this.etcdUrl}/health`)).ok);
    await this.options.fillEtcd?.(this.etcdUrl);
    this.adminUrl = await this.startProxy('admin');
    await this.startApiServer();
    if (!this.options.apiServerOnly) await this.startControllers();
  }

  private async startControllers(): Promise<void> {
    // Without leader election, both survive a restart of the API server.
    const flags: Flags = { kubeconfig: this.path('admin.json'), 'leader-elect': 'false', 'secure-port': '0', 'kube-api-qps': '300' };
    this.run('scheduler', 'kube-scheduler', commandLine(flags, this.options.schedulerFlags));

    const managerFlags: Flags = {
      ...flags,
      // The node lifecycle controller would mark nodes without a kubelet as unreachable.
      controllers: '*,-node-lifecycle-controller',
      'service-account-private-key-file': this.path('accounts.key'),
      'root-ca-file': this.path('certificates/apiserver.crt'),
    };
    this.run('controllers', 'kube-controller-manager', commandLine(managerFlags, this.options.controllerManagerFlags));
    await this.waitFor('controllers', async () => (await fetch(`${this.adminUrl}/api/v1/namespaces/default/serviceaccounts/default`)).ok);
  }

  async startApiServer(): Promise<void> {
    const flags: Flags = {
      'etcd-servers': this.etcdUrl,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': String(this.apiPort),
      'cert-dir': this.path('certificates'),
      'token-auth-file': this.path('tokens.csv'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': 'wheelhouse-test',
      'service-account-key-file': this.path('accounts.key'),
      'service-account-signing-key-file': this.path('accounts.key'),
      'service-cluster-ip-range': '10.96.0.0/16',
      'disable-admission-plugins': 'TaintNodesByCondition',
      'audit-policy-file': this.path('audit-policy.json'),
      'audit-log-path': this.path('audit.log'),
    };
    this.run('apiserver', 'kube-apiserver', commandLine(flags, this.options.apiServerFlags));
    await this.waitFor('apiserver', async () => (await fetch(`${this.adminUrl}/readyz`)).ok);
  }

  async killApiServer(): Promise<void> {
    const child = this.processes.get('apiserver');
    if (child) await killProcess(child);
  }

  /** Starts `kubectl proxy` for a user, and returns its URL. */
  async startProxy(user: User): Promise<string> {
    const name = `proxy-${user}`;
    // The default filter would answer requests for exec and attach in place of the API server.
    const filter = user === 'admin' ? ['--reject-paths=^$'] : [];
    this.run(name, 'kubectl', [...this.kubectlFlags(user), 'proxy', '--address=127.0.0.1', '--port=0', ...filter]);
    const address = (): string | undefined => /Starting to serve on (\S+)\n/.exec(this.log(name))?.[1];
    await this.waitFor(name, () => Promise.resolve(address() !== undefined));
    return `http://${address()}`;
  }

  /** Runs kubectl as the administrator, and returns its output. */
  kubectl(args: readonly string[], input = ''): Promise<string> {
    return new Promise((resolve, reject) => {
      const child = execFile(programPath('kubectl'), [...this.kubectlFlags('admin'), ...args], (error, stdout) =>
        error ? reject(new Error(error.message)) : resolve(stdout),
      );
      child.stdin?.on('error', () => undefined).end(input);
    });
  }

  /** Sends a request as the administrator. A PATCH is a merge patch. */
  async send(method: 'POST' | 'PATCH', path: string, body: object): Promise<void> {
    const headers = { 'Content-Type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
    const response = await fetch(this.adminUrl + path, { method, headers, body: JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  }

  /** Lists the verbs of all requests that `viewer` has made. */
  viewerVerbs(): readonly string[] {
    const verbs = readFileSync(this.path('audit.log'), 'utf8').matchAll(/"verb":"(\w+)"/g);
    return [...new Set([...verbs].map(([, verb = '']) => verb))].sort();
  }

  async stop(): Promise<void> {
    await Promise.all([...this.processes.values()].map(killProcess));
    rmSync(this.folder, { recursive: true, force: true });
    process.off('exit', this.cleanUpAtExit);
  }

  /** An exit handler cannot wait for the programs to end, so removing their folder may need retries. */
  private readonly cleanUpAtExit = (): void => {
    for (const child of this.processes.values()) child.kill('SIGKILL');
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  };

  private path(name: string): string {
    return join(this.folder, name);
  }

  private log(name: string): string {
    return readFileSync(this.path(`${name}.log`), 'utf8');
  }

  private kubectlFlags(user: User): readonly string[] {
    return [`--kubeconfig=${this.path(`${user}.json`)}`, `--cache-dir=${this.path('cache')}`];
  }

  private writeCredentials(): void {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(this.path('accounts.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }));
    const tokens = { admin: randomUUID(), viewer: randomUUID() };
    const tokenLines = [`${tokens.admin},admin,1,system:masters`, `${tokens.viewer},viewer,2`, ...(this.options.tokens ?? [])];
    writeFileSync(this.path('tokens.csv'), `${tokenLines.join('\n')}\n`);
    writeFileSync(this.path('audit-policy.json'), JSON.stringify(AUDIT_POLICY));
    for (const [user, token] of Object.entries(tokens)) {
      const kubeconfig = {
        apiVersion: 'v1',
        kind: 'Config',
        clusters: [{ name: 'test', cluster: { server: `https://127.0.0.1:${this.apiPort}`, 'insecure-skip-tls-verify': true } }],
        users: [{ name: user, user: { token } }],
        contexts: [{ name: 'test', context: { cluster: 'test', user } }],
        'current-context': 'test',
      };
      writeFileSync(this.path(`${user}.json`), JSON.stringify(kubeconfig));
    }
  }

  private run(name: string, program: Program, args: readonly string[]): void {
    const log = openSync(this.path(`${name}.log`), 'w');
    this.processes.set(name, spawn(programPath(program), args, { stdio: ['ignore', log, log] }));
    closeSync(log);
  }

  private async waitFor(name: string, isReady: () => Promise<boolean>): Promise<void> {
    const deadline = Date.now() + START_LIMIT_MS;
    while (!(await isReady().catch(() => false))) {
      const child = this.processes.get(name);
      if (!child || !isRunning(child) || Date.now() > deadline) throw new Error(`${name} did not start:\n${this.log(name).slice(-3000)}`);
      await sleep(POLL_MS);
    }
  }
}

/** Starts a control plane, runs `work` against it, and stops it, also after a failure. */
export async function withControlPlane<T>(options: ControlPlaneOptions, work: (plane: ControlPlane) => Promise<T>): Promise<T> {
  const plane = new ControlPlane(options);
  try {
    await plane.start();
    return await work(plane);
  } finally {
    await plane.stop();
  }
}

// How servers fail when they cannot bind a port or write one of their files.
import type { ServerSetup } from '../../wire/servers.ts';
import type { Files } from '../../linux/files.ts';
import type { ServerProcess } from '../../linux/process.ts';
import { isLoopbackAddress, isLoopbackOnly } from '../../linux/listeners.ts';

const ERRNO: Readonly<Record<string, number>> = {
  'No such file or directory': 2,
  'Permission denied': 13,
  'Read-only file system': 30,
  'Address already in use': 98,
};

export const errnoOf = (reason: string): number => ERRNO[reason] ?? 0;

type Binder = Pick<ServerProcess, 'bindError' | 'emit' | 'advanceTime' | 'serve'>;

interface BindFailure {
  readonly address: string;
  readonly port: number;
  readonly reason: string;
  readonly errno: number;
}
type BindError = readonly [programs: RegExp, exitCode: number, text: (failure: BindFailure) => string];

const GO_ERROR: BindError = [/^/, 1, ({ address, port, reason }) => `listen tcp ${address}:${port}: bind: ${reason.toLowerCase()}`];
const NGINX = /^(?:nginx(?:-slim|-hello|https)?|hello)$/;
const APACHE = /^(?:httpd|wordpress|phpmyadmin|hpa-example|gb-frontend)$/;
const NGINX_BIND_TRIES = 5;
const NGINX_BIND_RETRY_US = 500_000;
const BIND_ERRORS: readonly BindError[] = [
  [NGINX, 1, ({ address, port, errno, reason }) => `nginx: [emerg] bind() to ${address}:${port} failed (${errno}: ${reason})`],
  [
    APACHE,
    1,
    ({ address, port, errno, reason }) =>
      `(${errno})${reason}: AH00072: make_sock: could not bind to address ${address}:${port}\nno listening sockets available, shutting down`,
  ],
  [/^busybox httpd$/, 1, ({ reason }) => `httpd: bind: ${reason}`],
  [/^nc$/, 1, ({ reason }) => `nc: bind: ${reason}`],
  [/^python$/, 1, ({ errno, reason }) => `${errno === 13 ? 'PermissionError' : 'OSError'}: [Errno ${errno}] ${reason}`],
  [
    /^redis$/,
    1,
    ({ port, reason }) =>
      `# Warning: Could not create server TCP listening socket *:${port}: bind: ${reason}\n# Failed listening on port ${port} (tcp), aborting.`,
  ],
  [/^memcached$/, 71, ({ port, reason }) => `failed to listen on TCP port ${port}: ${reason}`],
  [
    /^postgres$/,
    1,
    ({ address, reason }) => `LOG:  could not bind IPv4 address "${address}": ${reason}\nFATAL:  could not create any TCP/IP sockets`,
  ],
  [/^(?:mysql|mariadb)$/, 1, ({ reason }) => `[ERROR] Can't start server: Bind on TCP/IP port: ${reason}`],
  [/^mongo$/, 48, ({ reason }) => `Error setting up listener: ${reason}`],
  [/^tomcat$/, 1, ({ reason }) => `java.net.BindException: ${reason}`],
  [
    /^(?:kubia.*|node-hello|kubernetes-bootcamp|mongo-express)$/,
    1,
    ({ port, errno, reason }) => `Error: listen ${errno === 13 ? 'EACCES' : 'EADDRINUSE'}: ${reason.toLowerCase()} :::${port}`,
  ],
];

/** Binds a server's ports. If one cannot be bound, prints the program's error and returns its exit code. */
export function bindPorts(process: Binder, program: string, setup: ServerSetup): number | undefined {
  for (const port of setup.bound ?? []) {
    const reason = process.bindError(port);
    if (reason === undefined) continue;
    const [, exitCode, text] = BIND_ERRORS.find(([programs]) => programs.test(program)) ?? GO_ERROR;
    const line = `${text({ address: isLoopbackOnly(setup, port) ? '127.0.0.1' : '0.0.0.0', port, reason, errno: errnoOf(reason) })}\n`;
    process.emit(line, 'err');
    if (!NGINX.test(program) || reason === 'Permission denied') return exitCode;
    for (let tries = 1; tries <= NGINX_BIND_TRIES; tries++) {
      process.advanceTime(NGINX_BIND_RETRY_US);
      process.emit(tries < NGINX_BIND_TRIES ? line : 'nginx: [emerg] still could not bind()\n', 'err');
    }
    return exitCode;
  }
  return undefined;
}

interface Socket {
  /** '' for all addresses. */
  readonly address: string;
  readonly port: number;
  readonly root?: string;
  readonly inBackground?: boolean;
}

/** Starts a small server whose command line names its address, and returns the exit code. */
export function listen(process: Binder, program: string, { address, port, root, inBackground }: Socket): number {
  const setup = { bound: port > 0 ? [port] : [], loopback: isLoopbackAddress(address) ? [port] : undefined };
  const failure = bindPorts(process, program, setup);
  if (failure === undefined) process.serve([port], root, inBackground, setup);
  return failure ?? 0;
}

/** /var/run is a link to /run, so a volume at either path holds the files of both. */
export function resolveRunDirectory(path: string, files: Files): string {
  const other = path.startsWith('/run/') ? `/var${path}` : path.replace(/^\/var(?=\/run\/)/, '');
  return files.isMounted(other) ? other : path;
}

interface ServerFile {
  readonly programs: RegExp;
  readonly path: string;
  /** The image lets every user write to the file's directory. */
  readonly isOpen: boolean;
  readonly content?: string;
  readonly text: (path: string, reason: string, errno: number) => string;
}

const apacheError: ServerFile['text'] = (path, reason, errno) =>
  `[core:error] [pid 1:tid 1] (${errno})${reason}: AH00099: could not create ${path}\n[core:error] [pid 1:tid 1] AH00100: httpd: could not log pid to file ${path}`;
const nginxError: ServerFile['text'] = (path, reason, errno) => `nginx: [emerg] mkdir() "${path}" failed (${errno}: ${reason})`;
const mysqlError: ServerFile['text'] = (path, reason, errno) =>
  `[ERROR] Can't create/write to file '${path}' (OS errno ${errno} - ${reason})`;

/** The files that a server must write to start. Data directories are omitted, because the images declare them as volumes. */
const SERVER_FILES: readonly ServerFile[] = [
  { programs: /^httpd$/, path: '/usr/local/apache2/logs/httpd.pid', isOpen: false, content: '1\n', text: apacheError },
  { programs: /^(?:wordpress|phpmyadmin)$/, path: '/var/run/apache2/apache2.pid', isOpen: true, content: '1\n', text: apacheError },
  { programs: /^hello$/, path: '/var/cache/nginx/client_temp', isOpen: false, text: nginxError },
  { programs: /^nginx-hello$/, path: '/tmp/proxy_temp', isOpen: true, text: nginxError },
  {
    programs: /^postgres$/,
    path: '/var/run/postgresql/.s.PGSQL.5432.lock',
    isOpen: true,
    text: (path, reason) => `FATAL:  could not create lock file "${path}": ${reason}`,
  },
  { programs: /^(?:mysql|mariadb)$/, path: '/tmp/ibXXXXXX', isOpen: true, text: mysqlError },
  { programs: /^(?:mysql|mariadb)$/, path: '/var/run/mysqld/mysqld.pid', isOpen: true, content: '1\n', text: mysqlError },
  { programs: /^mongo$/, path: '/tmp/mongodb-27017.sock', isOpen: true, text: (_, reason) => `Error setting up listener: ${reason}` },
];

/** Whether the simulator knows how a program behaves as a non-root user or on a read-only root filesystem. */
export function hasKnownFiles(program: string): boolean {
  return /^(?:nginx|redis|memcached|traefik)$/.test(program) || SERVER_FILES.some(({ programs }) => programs.test(program));
}

/** Writes a server's own files. If one cannot be written, prints the program's error and returns its exit code. */
export function writeServerFiles(process: ServerProcess, program: string): number | undefined {
  const { files, nowUs } = process;
  for (const { programs, path: named, isOpen, content, text } of SERVER_FILES) {
    if (!programs.test(program)) continue;
    const path = resolveRunDirectory(named, files);
    const reason = isOpen && !files.isReadOnly(path) ? undefined : files.writeError(path, nowUs);
    if (reason !== undefined) {
      process.emit(`${text(named, reason, errnoOf(reason))}\n`, 'err');
      return 1;
    }
    if (content !== undefined) files.write(path, content, nowUs);
  }
  return undefined;
}

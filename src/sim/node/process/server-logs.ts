// Log output of the catalogue's servers: startup lines, access logs and startup errors.
import { formatTime } from '../../../base/time.ts';
import { dateParts } from '../../net/http-text.ts';
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import type { Access } from '../../net/access-log.ts';
import type { ProcessPlan } from './process.ts';
import { portsOf } from './server-ports.ts';
import { programOf, serverName } from './server-programs.ts';
import { errorLogLine } from './nginx/own-files.ts';

/** A log entry: a request, or a preformatted line. */
export type LogEntry = Access | { readonly unixUs: number; readonly line: string };

/** Images named nginx that have a custom entrypoint do not count. */
const isNginx = (image: CatalogueImage): boolean => !image.entrypoint && /^nginx(?:-unprivileged)?$/.test(programOf(image));

const nginxNotice = (unixUs: number, text: string, pid?: number): string => errorLogLine(unixUs, 'notice', text, pid);

/** Returns the lines that a server logs once it is listening. */
export function readyLines(image: CatalogueImage, config: ContainerConfig, unixUs: number): readonly string[] {
  const { day, month, monthNumber, year, time } = dateParts(unixUs);
  const date = `${year}-${monthNumber}-${day}`;
  if (isNginx(image))
    return [
      '/docker-entrypoint.sh: Configuration complete; ready for start up',
      ...['using the "epoll" event method', serverName(image, config), 'start worker processes'].map((text) => nginxNotice(unixUs, text)),
    ];
  switch (programOf(image)) {
    case 'httpd':
      return [`[${month} ${day} ${time} ${year}] [core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'`];
    case 'redis':
      return [`1:M ${day} ${month} ${year} ${time}.000 * Ready to accept connections tcp`];
    case 'postgres':
      return [`${date} ${time}.000 UTC [1] LOG:  database system is ready to accept connections`];
    case 'mysql':
      return [`${date}T${time}.000000Z 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections.`];
    case 'mariadb':
      return [`${date} ${time} 0 [Note] mariadbd: ready for connections.`];
    case 'kubia':
    case 'kubia-unhealthy':
      return ['Kubia server starting...'];
    case 'whoami':
      return [`${year}/${monthNumber}/${day} ${time} Starting up on port ${portsOf(image, config)[0]}`];
    case 'kubernetes-bootcamp':
      return [`Kubernetes Bootcamp App Started At: ${date}T${time}.000Z | Running On:  ${config.hostname} `, ''];
    case 'agnhost': {
      const { args, command } = config;
      const stamp = `I${monthNumber}${day.padStart(2, '0')} ${time}.000000       1 log.go:245]`;
      if (![...command, ...args].includes('netexec')) return [];
      return [`${stamp} Started HTTP server on port ${portsOf(image, config)[0]}`, `${stamp} Started UDP server on port  8081`];
    }
    case 'http-echo':
      return [`${year}/${monthNumber}/${day} ${time} [INFO] server is listening on :${portsOf(image, config)[0]}`];
    default:
      return [];
  }
}

/** Returns a stand-in's startup log line. */
export function standInLines({ image }: ContainerConfig, { ports, isStandInTask }: ProcessPlan): readonly string[] {
  const where = ports.length === 0 ? 'any port' : `port ${[...new Set(ports)].join(', ')}`;
  return [`Wheelhouse stand-in for ${image}: ${isStandInTask ? 'completing without doing any work' : `serving HTTP on ${where}`}`];
}

/** Returns the lines that a server logs on its stop signal. */
export function shutdownLines(image: CatalogueImage, unixUs: number): readonly string[] {
  if (!isNginx(image)) return [];
  return [
    nginxNotice(unixUs, 'signal 3 (SIGQUIT) received, shutting down'),
    nginxNotice(unixUs, 'gracefully shutting down', 29),
    nginxNotice(unixUs, 'worker process 29 exited with code 0'),
    nginxNotice(unixUs, 'exit'),
  ];
}

/** Returns the lines that a database logs when its initial password is not set. */
export function missingPasswordLines(image: CatalogueImage, unixUs: number): readonly string[] {
  const names = (image.requiresEnv ?? []).filter((name) => !name.endsWith('_FILE'));
  if (names[0] === 'POSTGRES_PASSWORD')
    return [
      'Error: Database is uninitialized and superuser password is not specified.',
      `       You must specify ${names[0]} to a non-empty value for the`,
      `       superuser. For example, "-e ${names[0]}=password" on "docker run".`,
    ];
  if (names.includes('ALLOW_EMPTY_PASSWORD'))
    return [
      `${programOf(image)} ${dateParts(unixUs).time}.00 ERROR ==> The ${names[0]} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`,
    ];
  return [
    `${formatTime(unixUs).replace('T', ' ').replace('Z', '+00:00')} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified`,
    '    You need to specify one of the following as an environment variable:',
    ...names.map((name) => `    - ${name}`),
  ];
}

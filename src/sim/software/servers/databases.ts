// Databases, caches and message brokers.
import { formatTime } from '#lib/base/time.ts';
import { dateParts } from '../../net/http-text.ts';
import type { ImageSoftware, ServerFile } from '../../node/process/image-software.ts';
import { readPostgresSettings } from './postgres.ts';
import { isRedisFile, readRedisSettings } from './redis.ts';
import { assumeOptions } from './settings.ts';

const RABBITMQ_MANAGEMENT_PORT = 15_672;

/** `2026-01-01T08:00:00`, with another separator if one is given. */
const timestamp = (unixUs: number, separator = 'T'): string => formatTime(unixUs).replace('T', separator).replace('Z', '');

const mysqlFileError: ServerFile['text'] = (path, reason, errno) =>
  `[ERROR] Can't create/write to file '${path}' (OS errno ${errno} - ${reason})`;
const mongoError = (reason: string): string => `Error setting up listener: ${reason}`;

const MYSQL: ImageSoftware = {
  readSettings: assumeOptions,
  httpPorts: [],
  bindError: { text: ({ reason }) => `[ERROR] Can't start server: Bind on TCP/IP port: ${reason}` },
  writes: [
    { path: '/tmp/ibXXXXXX', isOpen: true, text: mysqlFileError },
    { path: '/var/run/mysqld/mysqld.pid', isOpen: true, content: '1\n', text: mysqlFileError },
  ],
};

export const DATABASES: Readonly<Record<string, ImageSoftware>> = {
  redis: {
    layout: 'public',
    title: 'redis-server *:6379',
    entrypoint: 'redis-server',
    readSettings: readRedisSettings,
    takesArgument: isRedisFile,
    closesOnHttp: true,
    httpPorts: [],
    bindError: {
      text: ({ port, reason }) =>
        `# Warning: Could not create server TCP listening socket *:${port}: bind: ${reason}\n# Failed listening on port ${port} (tcp), aborting.`,
    },
    readyLines({ unixUs }) {
      const { day, month, year, time } = dateParts(unixUs);
      return [`1:M ${day} ${month} ${year} ${time}.000 * Ready to accept connections tcp`];
    },
  },
  memcached: {
    readSettings: assumeOptions,
    httpPorts: [],
    bindError: { exitCode: 71, text: ({ port, reason }) => `failed to listen on TCP port ${port}: ${reason}` },
  },
  postgres: {
    readSettings: readPostgresSettings,
    closesOnHttp: true,
    httpPorts: [],
    bindError: {
      text: ({ address, reason }) =>
        `LOG:  could not bind IPv4 address "${address}": ${reason}\nFATAL:  could not create any TCP/IP sockets`,
    },
    writes: [
      {
        path: '/var/run/postgresql/.s.PGSQL.5432.lock',
        isOpen: true,
        text: (path, reason) => `FATAL:  could not create lock file "${path}": ${reason}`,
      },
    ],
    readyLines: ({ unixUs }) => [`${timestamp(unixUs, ' ')}.000 UTC [1] LOG:  database system is ready to accept connections`],
  },
  mysql: {
    ...MYSQL,
    title: 'mysqld',
    entrypoint: 'mysqld',
    readyLines: ({ unixUs }) => [`${timestamp(unixUs)}.000000Z 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections.`],
  },
  mariadb: { ...MYSQL, readyLines: ({ unixUs }) => [`${timestamp(unixUs, ' ')} 0 [Note] mariadbd: ready for connections.`] },
  mongo: {
    title: 'mongod --bind_ip_all',
    entrypoint: 'mongod',
    readSettings: assumeOptions,
    httpPorts: [],
    bindError: { exitCode: 48, text: ({ reason }) => mongoError(reason) },
    writes: [{ path: '/tmp/mongodb-27017.sock', isOpen: true, text: (_, reason) => mongoError(reason) }],
  },
  rabbitmq: { httpPorts: [RABBITMQ_MANAGEMENT_PORT] },
  'kubernetes-zookeeper': { onlyListens: true },
};

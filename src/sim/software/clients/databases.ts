// Minimal database clients for connectivity checks: redis-cli with a small store, mysql without tables, and Cassandra's nodetool.
import { DOES_NOT_SIMULATE, SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { fail } from '#lib/shell/program.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import { sha256Hex } from '#lib/base/sha256.ts';
import { UNKNOWN_LOGINS, withPassword } from '#lib/calls/logins.ts';
import type { Logins } from '#lib/calls/logins.ts';
import { databaseImageOf } from '#lib/catalog/images/databases.ts';
import { USERS_FILE, parseLogins } from '../databases/data-files.ts';
import { absolute } from '../../linux/files.ts';
import { globOf } from '#lib/shell/globs.ts';
import { SYN_TIMEOUT_US, limitationNote, reach } from '../../linux/reach.ts';
import { LOOPBACK } from '../../net/names.ts';
import type { ClientProcess } from '../../linux/reach.ts';

const NO_PASSWORDS = 'Wheelhouse does not check the passwords of command-line clients.';

/** Whether the session is interactive, so that output is formatted for humans. */
const isTerminal = ({ environment }: ClientProcess): boolean => environment.has('TERM');

/** Returns '' if the server responds, an error message if not, or undefined while pending. */
function isServerReachable(process: ClientProcess, host: string, port: number): string | undefined {
  if (LOOPBACK.test(host) && process.answers) return '';
  const dialled = reach(process, { host, protocol: 'TCP', port, asked: undefined, timeoutUs: SYN_TIMEOUT_US });
  if (!dialled || dialled.outcome === 'answered') return dialled && '';
  return (dialled.outcome === 'unresolved' ? 'Name or service not known' : 'Connection refused') + limitationNote(dialled);
}

/** Reads commands at a prompt until input ends or a command quits. */
function runRepl(process: ClientProcess, prompt: string, answer: (line: string) => boolean): void {
  for (;;) {
    if (isTerminal(process)) process.emit(prompt);
    const text = process.chunk();
    if (text === undefined) return;
    for (const line of text.split('\n')) if (line.trim() !== '' && !answer(line.trim())) return;
  }
}

// ---- Redis ----

type Value = string | readonly string[];
/** A Redis reply: status, error, string, integer, list or nil. */
type Reply = { readonly status: string } | { readonly error: string } | string | number | readonly string[] | undefined;

/** Stored in the server's data directory, so that a volume mounted there keeps it across pods. */
const STORE = '/data/dump.rdb';
const DEFAULTS: Readonly<Record<string, string>> = {
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  appendonly: 'no',
  port: '6379',
  save: '3600 1 300 100 60 10000',
};
const UNITS: Readonly<Record<string, number>> = { '': 1, k: 1000, kb: 1024, m: 1_000_000, mb: 1_048_576, g: 1e9, gb: 1_073_741_824 };

/** Returns the configuration that the server read at startup. Later file changes have no effect. */
function startupConfiguration(process: ClientProcess): Readonly<Record<string, string>> {
  const [, path] =
    /redis-server\s+(\/\S+)/.exec(
      process.machine
        .processes()
        .map(({ command }) => command)
        .join('\n'),
    ) ?? [];
  const lines = (path === undefined ? undefined : process.files.contentOf(path, 0))?.split('\n') ?? [];
  const configEntries = Object.fromEntries(
    lines.flatMap((line) =>
      /^\s*(#|$)/.test(line)
        ? []
        : [
            line
              .trim()
              .split(/\s+(.*)/s)
              .slice(0, 2),
          ],
    ),
  );
  const [, size, unit = ''] = /^(\d+)([a-z]*)$/i.exec(String(configEntries['maxmemory'] ?? '')) ?? [];
  return {
    ...DEFAULTS,
    ...configEntries,
    ...(size !== undefined && { maxmemory: String(Number(size) * (UNITS[unit.toLowerCase()] ?? 1)) }),
  };
}

export function redisCli(words: readonly string[], process: ClientProcess): number {
  const args = readArgs(words, 'hpan');
  const [host, port] = [args.value('h') ?? '127.0.0.1', Number(args.value('p') ?? 6379)];
  const problem = isServerReachable(process, host, port);
  if (problem === undefined) return 0;
  if (problem !== '') return fail(process, `Could not connect to Redis at ${host}:${port}: ${problem}`);
  const needsPassword = (): boolean => process.machine.processes().some(({ command }) => command.includes('--requirepass'));
  if (args.has('a') || needsPassword()) process.note(NO_PASSWORDS);
  const say = (line: string): boolean => {
    if (/^(?:quit|exit)$/i.test(line)) return false;
    process.emit(`${formatReply(runRedisCommand(process, line, LOOPBACK.test(host)), isTerminal(process))}\n`);
    return true;
  };
  if (args.words.length > 0) say(args.words.map((word) => (/[\s"]/.test(word) ? JSON.stringify(word) : word)).join(' '));
  else runRepl(process, `${host}:${port}> `, say);
  return 0;
}

function formatReply(reply: Reply, forPeople: boolean): string {
  if (reply === undefined) return forPeople ? '(nil)' : '';
  if (typeof reply === 'string') return forPeople ? JSON.stringify(reply) : reply;
  if (typeof reply === 'number') return forPeople ? `(integer) ${reply}` : String(reply);
  if ('error' in reply) return `(error) ${reply.error}`;
  if ('status' in reply) return reply.status;
  if (reply.length === 0) return forPeople ? '(empty array)' : '';
  return reply.map((item, i) => (forPeople ? `${i + 1}) ${JSON.stringify(item)}` : item)).join('\n');
}

function runRedisCommand(process: ClientProcess, line: string, isHere: boolean): Reply {
  const [name = '', ...given] = (line.match(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^(["'])(.*)\1$/s, '$2'));
  const [key = '', ...values] = given;
  const command = name.toLowerCase();
  if (command === 'ping') return { status: 'PONG' };
  if (command === 'echo') return key;
  if (!isHere) return { error: `ERR ${SIMULATES} Redis data only inside the Redis container` };
  if (command === 'config') {
    const wanted = globOf((values[0] ?? '').toLowerCase());
    return key.toLowerCase() === 'get'
      ? Object.entries(startupConfiguration(process))
          .filter(([each]) => wanted.test(each))
          .flat()
      : { status: 'OK' };
  }
  const store = new Map(Object.entries(JSON.parse(process.files.contentOf(STORE, process.nowUs) ?? '{}') as Record<string, Value>));
  const reply = runDataCommand(store, command, key, values);
  if (reply === null) return { error: `ERR ${DOES_NOT_SIMULATE} "${name}". Try it with a real Redis.` };
  process.files.write(STORE, JSON.stringify(Object.fromEntries(store)), process.nowUs);
  return reply;
}

/** Runs a Redis data command. Returns null for an unknown command. */
function runDataCommand(store: Map<string, Value>, command: string, key: string, values: readonly string[]): Reply | null {
  const value = store.get(key);
  const list = typeof value === 'string' ? [] : (value ?? []);
  const keep = (items: readonly string[]): number => {
    if (items.length > 0) store.set(key, items);
    else store.delete(key);
    return items.length;
  };
  switch (command) {
    case 'set':
      store.set(key, values[0] ?? '');
      return { status: 'OK' };
    case 'get':
      return typeof value === 'string' ? value : undefined;
    case 'incr':
    case 'decr': {
      const next = Number(value ?? 0) + (command === 'incr' ? 1 : -1);
      store.set(key, String(next));
      return next;
    }
    case 'del':
      return [key, ...values].filter((each) => store.delete(each)).length;
    case 'exists':
      return [key, ...values].filter((each) => store.has(each)).length;
    case 'keys':
      return [...store.keys()].filter((each) => globOf(key).test(each));
    case 'rpush':
      return keep([...list, ...values]);
    case 'lpush':
      return keep([...values.toReversed(), ...list]);
    case 'lpop':
    case 'rpop':
      keep(command === 'lpop' ? list.slice(1) : list.slice(0, -1));
      return list.at(command === 'lpop' ? 0 : -1);
    case 'llen':
      return list.length;
    case 'lrange': {
      const end = Number(values[1] ?? -1);
      return list.slice(Number(values[0] ?? 0), end === -1 ? undefined : end + 1);
    }
    default:
      return null;
  }
}

// ---- MySQL ----

const MYSQL_DATABASES = ['information_schema', 'mysql', 'performance_schema', 'sys'];

export function mysql(words: readonly string[], process: ClientProcess): number {
  const args = readArgs(words, 'hPuepD', ['host', 'port', 'user', 'execute', 'password', 'database']);
  const host = args.value('h', 'host') ?? '127.0.0.1';
  const problem = isServerReachable(process, host, Number(args.value('P', 'port') ?? 3306));
  if (problem === undefined) return 0;
  if (problem !== '') {
    const code = problem.startsWith('Name')
      ? `2005 (HY000): Unknown MySQL server host '${host}'`
      : `2003 (HY000): Can't connect to MySQL server on '${host}:3306'`;
    return fail(process, `ERROR ${code} (111)`);
  }
  if (args.has('p', 'password') || process.environment.has('MYSQL_ROOT_PASSWORD')) process.note(NO_PASSWORDS);
  let failures = 0;
  const say = (line: string): boolean => {
    if (/^(?:quit|exit|\\q);?$/i.test(line)) return false;
    for (const statement of line.split(';')) if (statement.trim() !== '' && !runStatement(statement.trim(), process)) failures++;
    return true;
  };
  const statements = args.value('e', 'execute');
  if (statements !== undefined) say(statements);
  else {
    if (isTerminal(process)) process.emit('Welcome to the MySQL monitor.  Commands end with ; or \\g.\n\n');
    runRepl(process, 'mysql> ', say);
    if (isTerminal(process) && !process.over) process.emit('Bye\n');
  }
  return failures > 0 && !isTerminal(process) ? 1 : 0;
}

/** Administrative statements, which succeed without output. */
const ADMIN_STATEMENTS = /^(?:alter user|change|create user|flush|grant|reset|set|start|stop)\b/i;
const CHANGES_USERS = /^(?:alter user|create user|set password)\b/i;
const NEW_PASSWORD = /^alter user (?:if exists )?([^\s@]+)(?:@(\S+))? identified (?:with \S+ )?by (?:'([^'\\]+)'|"([^"\\]+)")$/i;
const LOGINS_UNCHECKED = `${DOES_NOT_SIMULATE} this change of users, so this server accepts every login from now on.`;

const unquoted = (name: string): string => name.replace(/^(['"`])(.*)\1$/, '$2');

/** Undefined unless the statement only sets the password of an existing user. */
function loginsAfter(statement: string, logins: Logins): Logins | undefined {
  const [, user, host = '%', inSingleQuotes, inDoubleQuotes] = NEW_PASSWORD.exec(statement) ?? [];
  const password = inSingleQuotes ?? inDoubleQuotes;
  if (user === undefined || password === undefined) return undefined;

  // The image creates a separate root user for local logins, which no other pod uses.
  if (unquoted(user) === 'root' && unquoted(host) === 'localhost') return logins;
  return unquoted(host) === '%' ? withPassword(logins, unquoted(user), password) : undefined;
}

/** Changes the users of the server in this container. */
function changeUsers(statement: string, process: ClientProcess): void {
  const { files, nowUs, image } = process;
  const path = `${databaseImageOf(image, 'mysql').directory}/${USERS_FILE}`;
  if (!files.isKnown(path, nowUs)) return;

  const logins = loginsAfter(statement, parseLogins(files.contentOf(path, nowUs) ?? ''));
  if (!logins) process.note(LOGINS_UNCHECKED);
  files.write(path, `${JSON.stringify(logins ?? UNKNOWN_LOGINS, undefined, 2)}\n`, nowUs);
}

function runStatement(statement: string, process: ClientProcess): boolean {
  if (CHANGES_USERS.test(statement)) changeUsers(statement, process);
  if (ADMIN_STATEMENTS.test(statement)) return true;
  const [, column] = /^select\s+(\d+|'[^']*')$/i.exec(statement) ?? [];
  const own = process.environment.get('MYSQL_DATABASE') ?? [];
  const rows = /^show databases$/i.test(statement)
    ? ['Database', ...MYSQL_DATABASES.concat(own).sort()]
    : column === undefined
      ? undefined
      : [column, column].map((each) => each.replaceAll("'", ''));
  if (!rows && process.runsDatabaseScripts && !isTerminal(process)) {
    process.emit(`Wheelhouse does not run this SQL, and assumes that it succeeds: ${statement}\n`, 'err');
    return true;
  }
  if (!rows) {
    process.emit(`ERROR: ${DOES_NOT_SIMULATE} tables: ${statement}\n`, 'err');
    return false;
  }
  const width = Math.max(...rows.map((row) => row.length));
  const line = `+${'-'.repeat(width + 2)}+\n`;
  const [head = '', ...rest] = isTerminal(process) ? rows.map((row) => `| ${row.padEnd(width)} |\n`) : rows.map((row) => `${row}\n`);
  process.emit(isTerminal(process) ? `${line}${head}${line}${rest.join('')}${line}` : head + rest.join(''));
  return true;
}

/** Unpacks a backup streamed from another server, along with its binlog position. */
export function xbstream(words: readonly string[], process: ClientProcess): number {
  const folder = absolute(readArgs(words, 'C', ['directory']).value('C', 'directory') ?? '.', process.folder);
  for (const [name, text] of [
    ['mysql/user.MYD', ''],
    ['xtrabackup_binlog_info', 'mysql-0-bin.000003\t154\n'],
  ] as const)
    process.files.write(`${folder}/${name}`, text, process.nowUs);
  return 0;
}

// ---- ZooKeeper ----

type FlagReader = (name: string, otherwise: string) => string;

interface ZookeeperSettings {
  readonly dataDir: string;
  readonly [name: string]: string | undefined;
}

export function zookeeperFlags(words: readonly string[]): FlagReader {
  const flags = new Map(words.map((word) => word.replace(/^--/, '').split(/=(.*)/s) as [string, string]));
  return (name, otherwise) => flags.get(name) ?? otherwise;
}

export function zookeeperSettings(of: FlagReader): ZookeeperSettings {
  const data = of('data_dir', '/var/lib/zookeeper/data');
  return {
    clientPort: of('client_port', '2181'),
    dataDir: data,
    dataLogDir: of('data_log_dir', `${data}/log`),
    tickTime: of('tick_time', '2000'),
    initLimit: of('init_limit', '10'),
    syncLimit: of('sync_limit', '5'),
    maxClientCnxns: of('max_client_cnxns', '60'),
    minSessionTimeout: of('min_session_timeout', '4000'),
    maxSessionTimeout: of('max_session_timeout', '40000'),
    'autopurge.snapRetainCount': of('snap_retain_count', '3'),
    'autopurge.purgeInterval': of('purge_interval', '0'),
  };
}

/** The start script of the `kubernetes-zookeeper` image. */
export function startZookeeper(words: readonly string[], process: ClientProcess): number {
  const flags = zookeeperFlags(words);
  const settings = zookeeperSettings(flags);
  process.files.makeFolder(settings.dataDir, process.nowUs);
  process.unsimulated.push({ kind: 'program', name: process.image });
  return serveZookeeper(flags, settings, process);
}

/** Writes the configuration and the server's ID, which derives from the hostname, and starts the server. */
export function serveZookeeper(of: FlagReader, settings: ZookeeperSettings, process: ClientProcess): number {
  const [, name = process.hostname, ordinal = '0'] = /^(.*)-(\d+)$/.exec(process.hostname) ?? [];
  const domain = process.files.contentOf('/etc/hosts', process.nowUs)?.match(new RegExp(`${process.hostname}(\\.[\\w.-]+)`))?.[1] ?? '';
  const servers = Array.from(
    { length: Number(of('servers', '1')) },
    (_, i) => `server.${i + 1}=${name}-${i}${domain}:${of('server_port', '2888')}:${of('election_port', '3888')}\n`,
  );
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  process.files.write(`${settings.dataDir}/myid`, `${Number(ordinal) + 1}\n`, process.nowUs);
  process.files.write(`${of('conf_dir', '/opt/zookeeper/conf')}/zoo.cfg`, lines.join('') + servers.join(''), process.nowUs);
  process.serve([]);
  return 0;
}

// ---- Cassandra ----

/** The ring consists of the addresses behind the seed Service's name. */
export function nodetool([command = '']: readonly string[], process: ClientProcess): number {
  if (command !== 'status') return 0;
  const { environment } = process;
  const seeds = environment.get('CASSANDRA_SEEDS')?.split(',')[0] ?? 'localhost';
  const dialled = process.dial({
    host: seeds.replace(/^[^.]+\./, ''),
    protocol: 'DNS',
    port: 0,
    asked: undefined,
    timeoutUs: SYN_TIMEOUT_US,
  });
  if (!dialled) return 0;
  const center = `Datacenter: ${environment.get('CASSANDRA_DC') ?? 'datacenter1'}`;
  const owns = `${(100 / Math.max(1, dialled.addresses.length)).toFixed(1)}%`;
  const rows = dialled.addresses.map((address) => {
    const id = sha256Hex(address).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*$/, '$1-$2-$3-$4-$5');
    return `UN  ${address.padEnd(11)}  83.57 KiB  32           ${owns.padEnd(16)}  ${id}  ${environment.get('CASSANDRA_RACK') ?? 'rack1'}\n`;
  });
  process.emit(
    `${center}\n${'='.repeat(center.length)}\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n--  Address      Load       Tokens       Owns (effective)  Host ID                               Rack\n${rows.join('')}`,
  );
  return 0;
}

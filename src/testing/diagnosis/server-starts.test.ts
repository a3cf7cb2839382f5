// The tables were measured with Redis 8.8.0 and nginx 1.31.1 from conda-forge, and PostgreSQL 15.18 from Debian 12. A server `runs` if its
// first process was still alive after half a second, and `detaches` if that had exited with 0 and left another. Under curl, Redis and
// PostgreSQL both closed the connection without an answer. PostgreSQL was run without an entrypoint as root and as a user, with
// a data directory that was empty, missing or initialised. The steps of an entrypoint follow the images' documentation.
import { beforeAll, expect, test } from 'vitest';
import type { Finding } from '#protocol/diagnosis.ts';
import type { CauseCode } from '#protocol/root-causes.ts';
import { PageCluster } from '../page-cluster.ts';
import { object, postgres } from './cause-objects.ts';

type Result = 'runs' | 'detaches' | readonly [exitCode: number, logged: string, cause: CauseCode];

const FILE = '/settings/server.conf';
const NO_FILE = (path: string): Result => [1, `can't open config file '${path}': No such file or directory`, 'processFile'];
const REFUSED = (reason: string): Result => [1, reason, 'processSetting'];
const YES_OR_NO = REFUSED("argument must be 'yes' or 'no'");
const WRONG_COUNT = REFUSED('wrong number of arguments');

/** The arguments of redis-server, its result, and the text of FILE. */
const REDIS: readonly (readonly [args: readonly string[], Result, file?: string])[] = [
  [['/etc/redis/redis.conf'], NO_FILE('/etc/redis/redis.conf')],
  [['/usr/local/etc/redis/redis.conf'], NO_FILE('/usr/local/etc/redis/redis.conf')],
  [['/settings/other.conf'], NO_FILE('/settings/other.conf')],
  [['redis-server'], NO_FILE('/data/redis-server')],
  [['/settings'], 'runs'],
  [['--daemonize', 'yes'], 'detaches'],
  [['--daemonize', 'YES'], 'detaches'],
  [['--daemonize yes'], 'detaches'],
  [['--daemonize', 'no'], 'runs'],
  [['--daemonize', 'true'], YES_OR_NO],
  [['--appendonly', 'yes'], 'runs'],
  [['--appendonly yes'], 'runs'],
  [['--appendonly', 'true'], YES_OR_NO],
  [['--appendonly'], WRONG_COUNT],
  [['--protected-mode', 'false'], YES_OR_NO],
  [['--requirepass'], WRONG_COUNT],
  [['--requirepass', ''], 'runs'],
  [['--requirepass', 'a', 'b'], WRONG_COUNT],
  [['--maxmemory', '100mb'], 'runs'],
  [['--maxmemory', '1G'], 'runs'],
  [['--maxmemory', '100Mi'], REFUSED('argument must be a memory value')],
  [['--maxmemory-policy', 'lru'], REFUSED('argument(s) must be one of the following: volatile-lru')],
  [['--dir', '/nowhere'], REFUSED('No such file or directory')],
  [['--save', ''], 'runs'],
  [['--replicaof', '127.0.0.1', '7000', '--masterauth', 'walnut'], 'runs'],
  [[FILE], 'detaches', 'daemonize yes\n'],
  [[FILE], 'detaches', 'DAEMONIZE "yes"\n'],
  [[FILE], 'detaches', 'daemonize yes\r\n'],
  [[FILE, '--daemonize', 'no'], 'runs', 'daemonize yes\n'],
  [[FILE], 'runs', 'daemonize yes\ndaemonize no\n'],
  [[FILE], 'runs', '# daemonize yes\nmaxmemory 48mb\n'],
  [[FILE], REFUSED('argument must be a memory value'), 'maxmemory 2Mi\n'],
  [[FILE], WRONG_COUNT, 'appendonly yes # keep\n'],
];

const AS_ROOT: Result = [1, '"root" execution of the PostgreSQL server is not permitted.', 'commandSkipsEntrypoint'];
const NO_SETTINGS = (path: string, cause: CauseCode): Result => [2, `could not access the server configuration file "${path}"`, cause];
const AS_POSTGRES = { securityContext: { runAsUser: 999 } };

const OTHERS: readonly (readonly [container: object, Result, file?: string])[] = [
  [{ ...postgres(15), command: ['postgres'] }, AS_ROOT],
  [{ ...postgres(15), command: ['sh', '-c', 'exec postgres -N 50'] }, AS_ROOT],
  [
    { ...postgres(15), ...AS_POSTGRES, command: ['postgres'] },
    NO_SETTINGS('/var/lib/postgresql/data/postgresql.conf', 'commandSkipsEntrypoint'),
  ],
  [
    { ...postgres(15), ...AS_POSTGRES, command: ['postgres', '-D', '/var/lib/postgresql/data/own'] },
    [2, 'could not access directory "/var/lib/postgresql/data/own": No such file or directory', 'commandSkipsEntrypoint'],
  ],
  [
    { ...postgres(15), ...AS_POSTGRES, command: ['postgres', '-c', `config_file=${FILE}`] },
    [1, '"/var/lib/postgresql/data" is not a valid data directory', 'commandSkipsEntrypoint'],
  ],
  [{ ...postgres(15), args: ['-c', 'config_file=/etc/postgresql/own.conf'] }, NO_SETTINGS('/etc/postgresql/own.conf', 'processFile')],
  [{ ...postgres(15), args: ['postgres', '-c', `config_file=${FILE}`] }, 'runs'],
  [{ ...postgres(15), command: ['docker-entrypoint.sh', 'postgres'] }, 'runs'],
  [{ image: 'nginx:1.27', command: ['nginx'] }, 'detaches'],
  [{ image: 'nginx:1.27', command: ['nginx', '-g', 'daemon on;'] }, 'detaches'],
  [{ image: 'nginx:1.27', command: ['nginx', '-g', 'daemon off;'] }, 'runs'],
  [{ image: 'redis:7', args: [FILE] }, 'runs', 'maxmemory 48mb\n'],
  [{ image: 'redis:7', command: ['sh', '-c', 'redis-server --daemonize yes'] }, 'detaches'],
  [{ image: 'redis:7', command: ['sh', '-c', 'redis-server --daemonize yes && sleep 9000'] }, 'runs'],
];

const ROWS = [...REDIS.map(([args, ...rest]) => [{ image: 'redis:7', command: ['redis-server'], args }, ...rest] as const), ...OTHERS];

const UNMEASURED = {
  option: { image: 'redis:7', args: ['--requirepas', 'walnut'] },
  setting: { ...postgres(15), args: ['-c', 'max_conections=50'] },
  probe: { image: 'memcached:1.6', readinessProbe: { httpGet: { port: 11_211 } } },
};
const PROBED = {
  cache: { image: 'redis:7', readinessProbe: { httpGet: { port: 6379 } } },
  db: { ...postgres(15), readinessProbe: { httpGet: { port: 5432 } } },
};

function podOf(name: string, container: object, file = ''): readonly object[] {
  const containers = [{ name: 'main', ...container, volumeMounts: [{ name: 'files', mountPath: '/settings' }] }];
  const spec = { containers, volumes: [{ name: 'files', configMap: { name } }] };
  return [object('v1', 'ConfigMap', { data: { 'server.conf': file } }, name), object('v1', 'Pod', { spec }, name)];
}

let cluster: PageCluster;
let findings: readonly Finding[];

const problemsOf = (name: string) => findings.filter(({ subject, verdict }) => subject.name === name && verdict === 'problem');

beforeAll(() => {
  cluster = new PageCluster();
  const named = Object.entries({ ...UNMEASURED, ...PROBED }).flatMap(([name, container]) => podOf(name, container));
  cluster.apply([...ROWS.flatMap(([container, , file], index) => podOf(`row-${index}`, container, file)), ...named], 60);
  ({ findings } = cluster.query({ type: 'findings' }));
});

const NAMED_ROWS = ROWS.map(([container, result, file], index) => ({
  title: JSON.stringify([container, file]),
  result,
  name: `row-${index}`,
}));

test.each(NAMED_ROWS.filter(({ result }) => result === 'runs'))('$title runs', ({ name }) => {
  expect(cluster.kubectl(`get pod ${name} --no-headers`)).toMatch(/ 1\/1 +Running +0 /);
  expect(problemsOf(name)).toEqual([]);
});

test.each(NAMED_ROWS.filter(({ result }) => result !== 'runs'))('$title ends, and its cause is named', ({ name, result }) => {
  const [exitCode, logged, cause] = typeof result === 'string' ? [0, '', 'commandBackground'] : result;
  const problems = problemsOf(name);

  expect(problems).toMatchObject([{ symptom: { params: { exitCode } }, cause: { code: cause } }]);
  expect(problems[0]?.symptom?.logLines?.join('\n') ?? '').toContain(logged);
});

test.each(Object.keys(PROBED))('%s gives an HTTP probe no answer', (name) => {
  expect(problemsOf(name)).toMatchObject([{ symptom: { message: expect.stringMatching(/": EOF$/) }, cause: { code: 'probeNotHttp' } }]);
});

test.each(Object.keys(UNMEASURED))('the %s that the tables lack is an assumption', (name) => {
  expect(cluster.host.fullUpdate().pods.find((pod) => pod.name === name)).toMatchObject({ phase: 'Running', isAssumed: true });
  expect(findings.filter(({ subject }) => subject.name === name).map(({ verdict }) => verdict)).toEqual(['notSimulated']);
});

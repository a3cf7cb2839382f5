import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppsAnswer, StoryFrame, UserInput } from '#protocol/index.ts';
import { withFieldValue } from '#app/scenes/findings/fields.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import { ClusterReader } from '#worker/reading/cluster-reader.ts';
import { readDatabases } from '#worker/reading/databases.ts';
import { apply, captionFaults, captionText } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';

type Variables = Readonly<Record<string, string>>;

const read = (name: string) => readFileSync(new URL(`fixtures/data/${name}.yaml`, import.meta.url), 'utf8');
const envOf = (variables: Variables) => Object.entries(variables).map(([name, value]) => ({ name, value }));
const manifestOf = (objects: readonly object[]) => objects.map((each) => stringify(each, { aliasDuplicateObjects: false })).join('---\n');
const summaryOf = ({ verdict, cause, symptom }: Finding) => `${verdict} ${cause?.code ?? symptom?.code}`;

function deployment(name: string, container: object, podSpec = {}, spec = {}): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', ...container }], ...podSpec } };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { selector: { matchLabels: labels }, template, ...spec } };
}

function service(name: string, port: number, nodePort?: number): object {
  const spec = { selector: { app: name }, ports: [{ port, nodePort }], ...(nodePort && { type: 'NodePort' }) };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec };
}

const claim = (accessMode: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: [accessMode], resources: { requests: { storage: '1Gi' } } },
});

interface Server {
  readonly image: string;
  readonly port: number;
  readonly env: Variables;
  /** The address that its client is set to call. */
  readonly url: string;
  readonly args?: readonly string[];
}

const MYSQL: Server = { image: 'mysql:8.4', port: 3306, env: { MYSQL_ROOT_PASSWORD: 'top' }, url: 'mysql://root:top@db' };
const POSTGRES: Server = { image: 'postgres:17', port: 5432, env: { POSTGRES_PASSWORD: 'top' }, url: 'postgres://postgres:top@db' };
const MONGO: Server = { image: 'mongo:7', port: 27_017, env: {}, url: 'mongodb://db/shop' };
const REDIS: Server = { image: 'redis:7', port: 6379, env: {}, url: 'redis://db' };
const CLAIM = { persistentVolumeClaim: { claimName: 'data' } };
const RECREATE = { strategy: { type: 'Recreate' } };
const ON_FIRST_NODE = { nodeName: 'node-1' };
const OTHER_NODES = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'NotIn', values: ['node-1'] }] };
const APART_FROM_API = {
  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [OTHER_NODES] } } },
};

interface Storage {
  readonly at?: string;
  readonly volume?: object;
  readonly accessMode?: string;
  readonly spec?: object;
  readonly podSpec?: object;
  readonly container?: object;
}

/** A database, and a stand-in that stores each visit in it. */
function shopOf({ image, port, env, url, args }: Server, storage: Storage = {}): string {
  const { at, volume = CLAIM, accessMode = 'ReadWriteOnce', spec = RECREATE, podSpec, container } = storage;
  const mounts = at === undefined ? {} : { volumeMounts: [{ name: 'data', mountPath: at }] };
  const volumes = at === undefined && !storage.volume ? {} : { volumes: [{ name: 'data', ...volume }] };
  return manifestOf([
    ...('volumes' in volumes && volume === CLAIM ? [claim(accessMode)] : []),
    deployment('db', { image, args, env: envOf(env), ...mounts, ...container }, { ...volumes, ...podSpec }, spec),
    service('db', port),
    deployment('api', { image: 'astudent/api:v1', ports: [{ containerPort: 80 }], env: envOf({ DATABASE_URL: url }) }, ON_FIRST_NODE),
    service('api', 80, 30_080),
  ]);
}

class Shop extends DiagnosedCluster {
  readonly applied: StoryFrame;

  constructor(manifest: string) {
    super();
    this.applied = this.outcomeOf(apply(manifest));
    this.run('sleep', '15');
  }

  run(program: 'kubectl' | 'curl' | 'sleep', line: string | readonly string[]): string {
    const args = typeof line === 'string' ? line.split(' ') : line;
    this.outcomeOf({ type: 'kubectl', args, files: [], ...(program !== 'kubectl' && { program }) } as UserInput);
    const output = this.model.outputs.find(({ inputIndex }) => inputIndex === this.model.inputs.length - 1);
    return `${output?.stdout}${output?.stderr}`;
  }

  /** Returns the status of the last visit. */
  visit(times = 1): string {
    const statuses = Array.from({ length: times }, () => this.run('curl', '-s -o /dev/null -w %{http_code} 172.18.0.2:30080'));
    return statuses.at(-1) ?? '';
  }

  records(directory: string, name = 'db'): number {
    return Number(this.run('kubectl', `exec deployment/${name} -- cat ${directory}/wheelhouse-records`));
  }

  get summaries(): readonly string[] {
    return this.findings.filter(({ verdict }) => verdict !== 'notSimulated').map(summaryOf);
  }

  get dataPlace() {
    const { objects } = this.host.handle({ type: 'query', query: { type: 'apps', showSystem: false } }) as AppsAnswer;
    return objects.find(({ kind, name }) => kind === 'Deployment' && name === 'db')?.dataPlace;
  }

  get databaseNode(): string {
    return this.run('kubectl', 'get pods -l app=db -o jsonpath={.items[0].spec.nodeName}');
  }

  checkFirstFix(text: string) {
    const [finding] = this.findings;
    const fixed = finding?.fields[0] && withFieldValue(text, finding.fields[0], finding.fix ?? '');
    return finding && fixed ? this.checkFix(finding, fixed) : undefined;
  }
}

const DELETE_POD = 'delete pod -l app=db';

describe('when the pod of a database is deleted', () => {
  const BITNAMI = { ...POSTGRES, image: 'bitnami/postgresql' };
  const MOVED = { ...POSTGRES, image: 'postgres:18', env: { ...POSTGRES.env, PGDATA: '/var/lib/postgresql/data/own' } };

  test.each([
    [MYSQL, '/var/lib/mysql', '/var/lib/mysql'],
    [{ ...MYSQL, image: 'docker.m.daocloud.io/library/mariadb:11', args: ['--datadir=/srv/db'] }, '/srv', '/srv/db'],
    [{ ...POSTGRES, image: 'postgres:18' }, '/var/lib/postgresql', '/var/lib/postgresql/18/docker'],
    [MOVED, '/var/lib/postgresql/data', '/var/lib/postgresql/data/own'],
    [BITNAMI, '/bitnami/postgresql', '/bitnami/postgresql/data'],
    [MONGO, '/data/db', '/data/db'],
    [REDIS, '/data', '/data'],
  ])('a claim keeps its data: $image', (server, at, directory) => {
    const podSpec = server === BITNAMI ? { securityContext: { fsGroup: 1001 } } : {};
    const shop = new Shop(shopOf(server, { at, podSpec }));
    expect(shop.visit(2)).toBe('200');

    expect(captionText(shop.outcomeOf(DELETE_POD))).toBe(
      'Done: db has a new pod, and its data was kept on its claim. Stored visits kept: 2.',
    );
    expect(shop.visit()).toBe('200');
    expect(shop.records(directory)).toBe(3);
    expect(shop.summaries).toEqual([]);
    expect(shop.dataPlace).toEqual({ type: 'claim', claim: 'data' });
  });

  test.each<[string, Server, Storage, readonly string[]]>([
    ['in the container and not on a volume', MYSQL, {}, []],
    ['an emptyDir is deleted with its pod', POSTGRES, { at: '/var/lib/postgresql/data', volume: { emptyDir: {} } }, []],
    ['it writes to /data/db, but its volume is at /data.', MONGO, { at: '/data' }, ['note dataMount']],
    ['it writes to /data, but its volume is at /redis.', REDIS, { at: '/redis' }, ['note dataMount']],
    ['in the container', MYSQL, { volume: CLAIM }, ['note dataUnmounted']],
    ['in the container', MYSQL, { at: '/backup' }, []],
  ])('the outcome counts the lost visits: %s', (reason, server, storage, findings) => {
    const shop = new Shop(shopOf(server, storage));
    expect(shop.summaries).toEqual(findings);
    shop.visit(2);

    const outcome = shop.outcomeOf(DELETE_POD);
    expect(outcome.result).toBe('problem');
    expect(captionText(outcome)).toContain(reason);
    expect(captionText(outcome)).toContain('Stored visits lost: 2.');
    expect(captionFaults([outcome])).toEqual([]);
  });

  test('one that has stored nothing starts empty, without an alarm', () => {
    const outcome = new Shop(shopOf(POSTGRES)).outcomeOf(DELETE_POD);
    expect([outcome.result, outcome.caption.code]).toEqual(['done', 'data_empty']);
    expect(captionFaults([outcome])).toEqual([]);
  });

  test('a Redis that is only a cache gets no alarm', () => {
    const shop = new Shop(shopOf(REDIS, { at: '/data', volume: { emptyDir: {} } }));
    shop.visit();
    expect(shop.outcomeOf(DELETE_POD).caption.code).toBe('pod_replaced');
    expect([shop.summaries, shop.dataPlace]).toEqual([[], undefined]);
  });
});

test.each(['rollout restart deployment/db', 'scale deployment/db --replicas=0'])('%s loses the data in a container', (command) => {
  const shop = new Shop(shopOf(POSTGRES));
  shop.visit();
  expect(shop.outcomeOf(command).caption).toMatchObject({ code: 'data_lost', params: { variant: 'container', records: 1 } });
});

test('a container that restarts, and a pod that is evicted from a lost node, lose the data in the container', () => {
  const shop = new Shop(shopOf(POSTGRES, { podSpec: APART_FROM_API }));
  const pod = shop.run('kubectl', 'get pods -l app=db -o jsonpath={.items[0].metadata.name}');
  shop.visit();
  expect(shop.outcomeOf({ type: 'containerKill', namespace: 'default', pod, container: 'main' }).caption.code).toBe('data_lost');

  shop.visit(2);
  const outcome = shop.outcomeOf({ type: 'nodeStop', node: shop.databaseNode });
  expect(outcome.caption).toMatchObject({ code: 'data_lost', params: { records: 2 } });
});

test('giving a database its volume loses the old data, which is no problem', () => {
  const shop = new Shop(shopOf(MONGO, { at: '/data' }));
  shop.visit();
  const { result, caption } = shop.outcomeOf(apply(shopOf(MONGO, { at: '/data/db' })));
  expect([result, caption.code, caption.params['variant'], shop.summaries]).toEqual(['done', 'data_lost', 'container', []]);
});

test('visitors add records, but no history to the volume', () => {
  const shop = new Shop(shopOf(MYSQL, { at: '/var/lib/mysql' }));
  const historyLength = () => {
    const { kernel } = shop.host['session'];
    const [database] = readDatabases(new ClusterReader(kernel));
    const { volumes } = kernel.stateOf(runtimeId(database?.pod.spec?.nodeName ?? '')) as RuntimeState;
    return volumes.get(database?.server.folder.volume ?? '')?.length;
  };
  shop.visit();
  const before = historyLength();

  shop.outcomeOf({ type: 'visitors', kind: 'Service', namespace: 'default', name: 'api', rate: 10 });
  shop.run('sleep', '100');
  expect(shop.records('/var/lib/mysql')).toBeGreaterThan(1000);
  expect([before, historyLength()]).toEqual([4, 4]);

  const outcome = shop.outcomeOf(DELETE_POD);
  expect(captionText(outcome)).toMatch(/^db kept its data on its claim \(stored visits: \d{4}\), but requests failed on the way: [1-9]/);
  expect([outcome.result, captionFaults([outcome])]).toEqual(['problem', []]);
});

test('an image that is built from that of a database is one too', () => {
  const shop = new Shop(manifestOf([service('unused', 80)]));
  const files = [{ name: 'Dockerfile', text: 'FROM postgres:17\nENV POSTGRES_PASSWORD=top\n' }];
  shop.outcomeOf({ type: 'kubectl', program: 'docker', args: ['build', '-t', 'astudent/store:v1', '.'], files });
  shop.outcomeOf({ type: 'kubectl', program: 'docker', args: ['push', 'astudent/store:v1'], files: [] });
  shop.outcomeOf(apply(shopOf({ ...POSTGRES, image: 'astudent/store:v1', env: {}, url: 'postgres://postgres:tip@db' })));
  expect([shop.dataPlace, shop.visit()]).toEqual([{ type: 'container' }, '500']);
  expect(shop.summaries).toContain('problem callPassword');
});

test('a drain leaves the data of a hostPath on its node', () => {
  const shop = new Shop(shopOf(MONGO, { at: '/data/db', volume: { hostPath: { path: '/srv/db' } } }));
  const node = shop.databaseNode;
  shop.visit(2);

  const outcome = shop.outcomeOf(`drain ${node} --ignore-daemonsets --pod-selector=app=db`);
  expect(outcome.caption).toMatchObject({ code: 'data_lost', params: { variant: 'hostPath', other: node, records: 2 } });
  expect(shop.summaries).toContain('note dataOtherNode');
});

test.each(['ReadWriteOnce', 'ReadWriteMany'])('a power failure keeps every record and releases the lock: %s', (accessMode) => {
  const shop = new Shop(shopOf(MONGO, { at: '/data/db', accessMode, podSpec: APART_FROM_API }));
  const node = shop.databaseNode;
  shop.visit(2);

  shop.outcomeOf({ type: 'nodeStop', node });
  shop.run('kubectl', `taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`);
  shop.run('sleep', '420');
  expect(shop.databaseNode).not.toBe(node);
  expect(shop.visit()).toBe('200');
  expect(shop.records('/data/db')).toBe(3);
});

test('a claim at the wrong path gets a note at once, with a fix, and its data is lost', () => {
  const text = read('claim-at-the-wrong-path');
  const shop = new Shop(text);
  expect(captionText(shop.applied)).toContain('Note: notes-db writes to /var/lib/mysql, but its volume is at /var/lib/mysql-data.');
  expect(shop.checkFirstFix(text)?.works).toBe(true);

  expect(shop.visit()).toBe('200');
  expect(captionText(shop.outcomeOf('delete pod -l app=notes-db'))).toBe(
    'notes-db has lost its data: it writes to /var/lib/mysql, but its volume is at /var/lib/mysql-data. Stored visits lost: 1.',
  );
  expect(shop.records('/var/lib/mysql', 'notes-db')).toBe(0);
});

test('PostgreSQL 18 exits if a volume is at the former path', () => {
  const text = read('postgres-18-old-path');
  const shop = new Shop(text);
  expect(captionText(shop.applied)).toContain('PostgreSQL 18 and later refuse a volume at /var/lib/postgresql/data');
  expect(shop.run('kubectl', 'logs deployment/notes-db')).toContain('/var/lib/postgresql/data (unused mount/volume)');
  expect(shop.checkFirstFix(text)?.works).toBe(true);
});

describe('users are set only in an empty directory', () => {
  test('a password that is changed later is refused, and neither is shown', () => {
    const shop = new Shop(read('password-changed-later'));
    shop.outcomeOf('set env deployment/notes-db MYSQL_ROOT_PASSWORD=hazel');
    expect([shop.summaries, shop.visit()]).toEqual([['note dataOldPassword'], '200']);

    const outcome = shop.outcomeOf('set env deployment/notes-api DB_PASSWORD=hazel');
    expect([shop.summaries, shop.visit()]).toEqual([['problem callOldPassword'], '500']);
    const log = shop.run('kubectl', 'logs deployment/notes-api');
    expect(log).toContain("Access denied for user 'root'@");
    const stored = shop.run('kubectl', 'exec deployment/notes-db -- cat /var/lib/mysql/wheelhouse-users.json');
    expect(JSON.stringify([outcome.caption, shop.findings, log, stored])).not.toMatch(/walnut|hazel/);

    shop.run('kubectl', ['exec', 'deployment/notes-db', '--', 'mysql', '-e', "ALTER USER root IDENTIFIED BY 'hazel'"]);
    expect([shop.summaries, shop.visit()]).toEqual([[], '200']);
  });

  test('ALTER USER replaces a password, and a statement that is not simulated says that logins are no longer checked', () => {
    const shop = new Shop(shopOf(MYSQL, { at: '/var/lib/mysql' }));
    const captionOf = (statement: string) =>
      captionText(shop.outcomeOf({ type: 'kubectl', args: ['exec', 'deployment/db', '--', 'mysql', '-e', statement], files: [] }));

    captionOf("ALTER USER 'root'@'localhost' IDENTIFIED BY 'hazel'");
    expect(shop.visit()).toBe('200');

    expect(captionOf("ALTER USER 'root'@'%' IDENTIFIED BY 'hazel'; FLUSH PRIVILEGES")).toContain('has stored the change to its users');
    expect([shop.summaries, shop.visit()]).toEqual([['problem callOldPassword'], '500']);

    expect(captionOf("SET PASSWORD = 'walnut'")).toContain('now accepts every login');
    expect(shop.visit()).toBe('200');
  });

  test('a server that finds its data starts without a root password', () => {
    const shop = new Shop(shopOf(MYSQL, { at: '/var/lib/mysql' }));
    shop.outcomeOf('set env deployment/db MYSQL_ROOT_PASSWORD-');
    expect([shop.summaries, shop.visit()]).toEqual([[], '200']);
  });

  test('other files in the directory do not keep it from being set up', () => {
    const command = ['mkdir', '/data/lost+found'];
    const initContainers = [{ name: 'fill', image: 'busybox:1.36', command, volumeMounts: [{ name: 'data', mountPath: '/data' }] }];
    const shop = new Shop(shopOf({ ...MYSQL, url: 'mysql://root:tip@db' }, { at: '/var/lib/mysql', podSpec: { initContainers } }));
    expect(shop.summaries).toEqual(['problem callPassword']);
    expect(shop.run('kubectl', 'exec deployment/db -- ls /var/lib/mysql')).toMatch(/lost\+found\s+wheelhouse-records\s+wheelhouse-users/);
  });
});

describe('a server denies a login exactly if its fault is a problem', () => {
  const MONGO_ROOT = { MONGO_INITDB_ROOT_USERNAME: 'root', MONGO_INITDB_ROOT_PASSWORD: 'top' };

  test.each<[string, Server, string]>([
    ['problem callSkippedUser', { ...MYSQL, env: { ...MYSQL.env, MYSQL_USER: 'clerk' }, url: 'mysql://clerk:top@db' }, 'Access denied'],
    ['problem callDatabase', { ...POSTGRES, url: `${POSTGRES.url}/postgers` }, 'database "postgers" does not exist'],
    ['problem callAuthSource', { ...MONGO, env: MONGO_ROOT, url: 'mongodb://root:top@db/shop' }, 'Authentication failed'],
    ['problem callPassword', { ...REDIS, args: ['--requirepass', 'top'], url: 'redis://:tip@db' }, 'WRONGPASS'],
    ['note callUser', { ...MYSQL, url: 'mysql://clerk:top@db' }, ''],
    ['note callDatabase', { ...POSTGRES, url: `${POSTGRES.url}/shop` }, ''],
  ])('%s', (finding, server, error) => {
    const shop = new Shop(shopOf(server));
    expect([shop.summaries, shop.visit()]).toEqual([[finding], error === '' ? '200' : '500']);
    expect(shop.run('kubectl', 'logs deployment/api')).toContain(error);
  });
});

test.each([
  ['wordpress:6.2.1-apache', ['problem callNoUser']],
  ['wordpress:4.8-apache', []],
])('%s without a user has the findings %j', (image, findings) => {
  const blog = deployment('blog', { image, env: envOf({ WORDPRESS_DB_HOST: 'db', WORDPRESS_DB_PASSWORD: 'top' }) });
  expect(new Shop(`${shopOf(MYSQL)}---\n${manifestOf([blog])}`).summaries).toEqual(findings);
});

describe('two servers on one directory', () => {
  test('the second replica cannot lock it', () => {
    const text = read('two-servers-one-directory');
    const shop = new Shop(text);
    expect(captionText(shop.applied)).toContain('two servers share the data directory /var/lib/mysql');
    expect(shop.run('kubectl', 'logs -l app=notes-db')).toContain('Unable to lock ./ibdata1');
    expect(shop.checkFirstFix(text)?.works).toBe(true);
  });

  test.each(['ReadWriteOnce', 'ReadWriteOncePod'])('a second replica that waits for a %s claim is fixed by one replica', (accessMode) => {
    const textOf = (replicas: number) => shopOf(MYSQL, { at: '/var/lib/mysql', accessMode, spec: { ...RECREATE, replicas } });
    const shop = new Shop(textOf(1));
    shop.run('kubectl', `cordon ${shop.databaseNode}`);

    expect(captionText(shop.outcomeOf(apply(textOf(2))))).toContain('The 2 replicas of db all need the claim data');
    expect([shop.summaries, shop.checkFirstFix(textOf(2))?.works]).toEqual([['problem dataOneClaim'], true]);
  });

  const onOneNode = { at: '/var/lib/mysql', volume: { hostPath: { path: '/srv/db' } }, podSpec: ON_FIRST_NODE, spec: {} };

  test('a rolling update stalls if the old pod waits for the new one to be ready', () => {
    const shop = new Shop(shopOf(MYSQL, { ...onOneNode, container: { readinessProbe: { tcpSocket: { port: 3306 } } } }));
    shop.outcomeOf('rollout restart deployment/db');
    expect([shop.summaries, shop.visit()]).toEqual([['problem dataLockedByOldPod'], '200']);
  });

  test('without a probe, the old pod stops in time for the new one', () => {
    const shop = new Shop(shopOf(MYSQL, onOneNode));
    shop.visit();
    expect(shop.outcomeOf('rollout restart deployment/db').result).toBe('done');
    shop.run('sleep', '10');
    expect([shop.summaries, shop.visit(), shop.records('/var/lib/mysql')]).toEqual([[], '200', 2]);
  });
});

test('without a scheduler, the outcome counts the Pending pods of every tier', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf({ type: 'componentStop', component: 'kube-scheduler' });
  const front = [deployment('front', { image: 'nginx:1.27' }, {}, { replicas: 3 }), service('front', 80)];
  const outcome = cluster.outcomeOf(apply(`${shopOf(MYSQL, { at: '/var/lib/mysql' })}---\n${manifestOf(front)}`));
  expect(captionText(outcome)).toBe('Stuck: 4 pods stay Pending, because the scheduler is stopped.');
});

test('replicas behind one Service do not share their data', () => {
  expect(new Shop(shopOf(MONGO, { spec: { replicas: 2 } })).summaries).toEqual(['note dataNotShared']);
  expect(new Shop(shopOf({ ...MONGO, args: ['--replSet', 'rs0'] }, { spec: { replicas: 2 } })).summaries).toEqual([]);
});

test('PostgreSQL 18 refuses the data of an earlier version', () => {
  const shop = new Shop(shopOf(POSTGRES, { at: '/var/lib/postgresql/data' }));
  shop.outcomeOf('set image deployment/db main=postgres:18');
  expect(shop.summaries).toEqual(['problem dataOlderVersion']);
});

test('the official image ignores Bitnami’s variable for the data directory', () => {
  const shop = new Shop(shopOf({ ...MYSQL, env: { ...MYSQL.env, MYSQL_DATA_DIR: '/data' } }, { at: '/data' }));
  expect(shop.summaries).toEqual(['note dataMount']);
});

test('an init container that sends SQL to its database completes', () => {
  const script = 'until mysqladmin ping -h db -uroot -ptop; do sleep 1; done; mysql -h db -uroot -ptop -e "CREATE DATABASE shop"';
  const initContainers = [{ name: 'prepare', image: MYSQL.image, command: ['sh', '-c', script] }];
  const shop = new Shop(`${shopOf(MYSQL)}---\n${manifestOf([deployment('web', { image: 'nginx' }, { initContainers })])}`);
  expect(shop.run('kubectl', 'get pods -l app=web')).toContain('Running');
});

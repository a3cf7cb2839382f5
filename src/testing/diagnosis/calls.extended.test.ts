import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { Call, CallsAnswer } from '#protocol/calls.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { UserInput } from '#protocol/index.ts';
import { locateFieldName, withFieldValue } from '#app/scenes/findings/fields.ts';
import { apply, captionFaults, captionText } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';

type Variables = Readonly<Record<string, string>>;

const envOf = (variables: Variables) => Object.entries(variables).map(([name, value]) => ({ name, value }));

function workload(name: string, container: object, { spec = {}, kind = 'Deployment', namespace = 'default', more = {} } = {}): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'astudent/app:v1', ...container }], ...spec } };
  return { apiVersion: 'apps/v1', kind, metadata: { name, namespace }, spec: { selector: { matchLabels: labels }, template, ...more } };
}

function service(name: string, app: string, port: number, spec = {}, namespace = 'default'): object {
  return { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec: { selector: { app }, ports: [{ port }], ...spec } };
}

const MYSQL = { MYSQL_ROOT_PASSWORD: 'top', MYSQL_USER: 'clerk', MYSQL_PASSWORD: 'p#ss', MYSQL_DATABASE: 'ledger' };
const SERVERS = [
  workload('mysql', { image: 'mysql:8.4', env: envOf(MYSQL) }),
  service('mysql', 'mysql', 3306),
  workload('cache', { image: 'redis:7', args: ['--requirepass', '$(WORD)'], env: envOf({ WORD: 'open' }) }),
  service('cache-svc', 'cache', 6379),
  workload(
    'mongo',
    { image: 'mongo:7', env: envOf({ MONGO_INITDB_ROOT_USERNAME: 'admin', MONGO_INITDB_ROOT_PASSWORD: 'top' }) },
    { kind: 'StatefulSet', more: { serviceName: 'mongo' } },
  ),
  service('mongo', 'mongo', 27_017, { clusterIP: 'None' }),
  workload('web', { image: 'nginx:1.27' }),
  service('web', 'web', 8000, { ports: [{ port: 8000, targetPort: 80 }] }),
  workload('stopped', {}, { more: { replicas: 0 } }),
  service('stopped', 'stopped', 80),
  workload('lonely', {}),
  service('rds', 'none', 3306, { type: 'ExternalName', externalName: 'db.example.org', selector: undefined }),
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'data' } },
  workload('books', { image: 'postgres:17', env: envOf({ POSTGRES_USER: 'reader', POSTGRES_PASSWORD: 'top' }) }, { namespace: 'data' }),
  service('books', 'books', 5432, {}, 'data'),
  workload('own', { image: 'astudent/shop-mysql:v1', ports: [{ containerPort: 3306 }], env: envOf(MYSQL) }, { namespace: 'data' }),
  service('own', 'own', 3306, {}, 'data'),
];

const read = (name: string) => readFileSync(new URL(`fixtures/calls/${name}.yaml`, import.meta.url), 'utf8');
const manifestOf = (...objects: readonly object[]) =>
  objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n');
const sleep = (seconds: number): UserInput => ({ type: 'kubectl', program: 'sleep', args: [String(seconds)], files: [] });
const script = (text: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', text] });
const callsIn = ({ host }: DiagnosedCluster) => (host.handle({ type: 'query', query: { type: 'calls' } }) as CallsAnswer).calls;
const summaryOf = ({ verdict, cause, symptom }: Finding) => `${verdict} ${cause?.code ?? symptom?.code}`;

describe('a stated call', () => {
  /** A caller's variables; `works`, `unlisted` or the finding of its call; the fix; and more of its pod's spec. */
  const CASES: readonly (readonly [Variables, string, (string | undefined)?, object?])[] = [
    [{ DB_HOST: 'mysql', DB_USER: 'clerk', DB_PASS: 'p#ss', DB_NAME: 'ledger' }, 'works'],
    [{ DB_URL: 'mysql://clerk:p%23ss@mysql.default.svc.cluster.local/ledger' }, 'works'],
    [{ DB_URL: 'jdbc:mysql://$(MYSQL_SERVICE_HOST):3306/new?createDatabaseIfNotExist=true' }, 'works'],
    [{ MONGO_URL: 'mongodb://admin:top@mongo-0.mongo:27017/any?authSource=admin' }, 'works'],
    [{ MONGO_HOST: 'mongo', MONGO_USER: 'admin', MONGO_PASSWORD: 'top', MONGO_DATABASE: 'any' }, 'works'],
    [{ MONGO_URL: 'mongodb://admin:top@mongo/any' }, 'problem callAuthSource', 'mongodb://admin:top@mongo/any?authSource=admin'],
    [{ DB_HOST: 'mysql', DB_USER: 'root', DB_PASSWORD: 'top', JAVA_OPTS: '-Ddb.password=old' }, 'works'],
    [{ HOST: 'web', PORT: '3000' }, 'works'],
    [{ DB_HOST: 'rds' }, 'works'],
    [{ API_URL: 'http://localhost:8000', WEB_URL: 'https://web.example.org', SMTP_HOST: 'mysql.com', APP_SERVER: 'gunicorn' }, 'unlisted'],
    [{ DOCS_URL: 'https://www.books.data', INFLUXDB_HOST: 'localhost', API_URL: 'https://kubernetes.default.svc' }, 'unlisted'],
    [{ DB_HOST: 'mysq' }, 'unlisted', undefined, { hostAliases: [{ ip: '192.0.2.1', hostnames: ['mysq'] }] }],
    [{ DB_HOST: 'mysq' }, 'problem callUnknown', 'mysql'],
    [{ DB_HOST: 'mysql-service.default.svc' }, 'problem callUnknown', 'mysql.default.svc'],
    [{ DB_HOST: 'mysql.default.svc.local' }, 'problem callUnknown', 'mysql.default.svc.cluster.local'],
    [{ QUEUE_URL: 'redis://redis:open@redis/0' }, 'problem callUnknown', 'redis://redis:open@cache-svc/0'],
    [{ MONGO_URL: 'mongodb://mongi-0.mongo' }, 'problem callUnknown', 'mongodb://mongo-0.mongo'],
    [{ MONGO_URL: 'mongodb://mongo-1.mongo' }, 'problem callUnknown'],
    [{ TRACE_URL: 'http://jaeger:4317' }, 'note callUnknown'],
    [{ TRACE_URL: 'http://wbe:8000' }, 'note callUnknown', 'http://web:8000'],
    [{ PUBLIC_API_URL: 'http://wbe:8000' }, 'note callUnknown', 'http://web:8000'],
    [{ VITE_API_URL: 'http://web:8000' }, 'problem callFromBrowser'],
    [{ NEXT_PUBLIC_API_URL: 'http://web:8000' }, 'note callFromBrowser'],
    [{ VITE_PROXY_TARGET: 'http://web:8000' }, 'works'],
    [{ REACT_APP_API_URL: 'http://localhost:8000' }, 'note callBrowserLocalhost'],
    [{ REACT_APP_API_URL: 'http://localhost:8123' }, 'unlisted'],
    [{ ROUTE_URI: 'lb://web-service' }, 'works'],
    [{ ROUTE_URI: 'lb://billing' }, 'unlisted'],
    [{ NEXT_URL: 'http://lonely' }, 'problem callNoService'],
    [{ PGHOST: 'books' }, 'problem callNamespace', 'books.data'],
    [{ PGHOST: 'books.date' }, 'problem callNamespace', 'books.data'],
    [{ MYSQL_HOST: '127.0.0.1' }, 'problem callLocalhost', 'mysql'],
    [{ WEB_HOST: 'web', WEB_PORT: '80' }, 'problem callPort', '8000'],
    [{ WEB_URL: 'http://web/api' }, 'note callPort', 'http://web:8000/api'],
    [{ MONGO_URL: 'mongodb://mongo:27018' }, 'problem callPort', 'mongodb://mongo:27017'],
    [{ NEXT_URL: 'http://stopped' }, 'note noReplicas'],
    [{ NEXT_URL: 'http://web:8000' }, 'problem callOtherDns', 'ClusterFirst', { dnsPolicy: 'Default' }],
    [
      { NEXT_URL: 'http://web:8000' },
      'problem callNoSearch',
      'ClusterFirst',
      { dnsPolicy: 'None', dnsConfig: { nameservers: ['10.96.0.10'] } },
    ],
    [{ DB_HOST: 'mysql', DB_USER: 'root', DB_PASSWORD: 'p#ss' }, 'problem callPassword'],
    [{ DB_HOST: 'mysql', DB_USER: 'clerc' }, 'problem callUser', 'clerk'],
    [{ DB_URL: 'jdbc:mysql://mysql/ledgre' }, 'problem callDatabase', 'jdbc:mysql://mysql/ledger'],
    [{ DB_URL: 'postgres://postgres:top@books.data/reader' }, 'note callUser'],
    [{ DB_URL: 'mysql://clerk:tip@own.data/ledger' }, 'problem callPassword'],
    [{ DB_URL: 'mysql://other:tip@own.data/other' }, 'works'],
    [{ MONGO_URL: 'mongodb://admin:tip@mongo' }, 'problem callPassword'],
    [{ REDIS_HOST: 'cache-svc', REDIS_PASSWORD: 'shut' }, 'problem callPassword'],
  ];
  let calls: readonly Call[] = [];
  let findings: readonly Finding[] = [];

  beforeAll(() => {
    const callers = CASES.map(([variables, , , spec], index) => workload(`caller-${index}`, { env: envOf(variables) }, { spec }));
    const cluster = new DiagnosedCluster();
    cluster.outcomeOf(apply(manifestOf(...SERVERS, ...callers)));
    cluster.outcomeOf(sleep(60));
    calls = callsIn(cluster);
    findings = cluster.findings;
  });

  test.each(CASES.map(([variables, expected, fix], index) => [JSON.stringify(variables), expected, fix, index] as const))(
    'with %s: %s',
    (_, expected, fix, index) => {
      const own = calls.filter(({ caller }) => caller.name === `caller-${index}`);
      const finding = findings.find(({ id }) => id === own[0]?.finding);
      expect(own.map(({ isBroken }) => isBroken)).toEqual(expected === 'unlisted' ? [] : [expected !== 'works']);
      expect(finding ? summaryOf(finding) : own.length > 0 ? 'works' : 'unlisted').toBe(expected);
      expect(finding?.fix).toBe(fix);
    },
  );
});

test.each([
  ['own-image-wrong-host', 'All pods are ready, but desk is set to call archiv, and no Service has that name.', 'archiv:3306', true],
  ['proxy-wrong-port', 'front is set to call desk on port 8080, and that Service has only port 80', 'proxy_pass', true],
  ['wordpress-no-database', 'Note: journal is set to use the database gazette, which archive never creates.', 'gazette', false],
  ['own-image-target-port', 'Service desk sends to port 80, but the container main declares 8080', 'targetPort', true],
  ['init-nslookup', 'pantry.default.svc.cluster.local, and no Service has that name', 'nslookup', false],
  ['dns-policy-none', 'asks the DNS server 192.0.2.53 instead of the cluster’s', 'dnsPolicy', true],
])('%s says "%s" and marks its line', (name, says, line, hasFix) => {
  const text = read(name);
  const cluster = new DiagnosedCluster();
  const outcome = cluster.outcomeOf(apply(text));
  expect(captionText(outcome)).toContain(says);
  expect(captionFaults([outcome])).toEqual([]);

  const [finding, ...others] = cluster.findings.filter(({ verdict }) => verdict !== 'notSimulated');
  const field = finding!.fields[0]!;
  expect(others).toEqual([]);
  expect(text.split('\n')[locateFieldName(text, field)!.startLine - 1]).toContain(line);
  expect(finding!.fix !== undefined && cluster.checkFix(finding!, withFieldValue(text, field, finding!.fix)!).works).toBe(hasFix);
});

test('outside hosts, bind addresses and URLs for the browser are no mistakes', () => {
  const cluster = new DiagnosedCluster();
  expect(cluster.outcomeOf(apply(read('sound-outside-addresses'))).result).toBe('done');
  expect(cluster.findings).toEqual([]);
});

test('a database that is down has one finding, which lists the tiers that wait for it', () => {
  const waitingFor = (address: string) => ({
    spec: { initContainers: [{ name: 'wait', ...script(`until nc -z ${address}; do sleep 2; done`) }] },
  });
  const cluster = new DiagnosedCluster();
  const text = manifestOf(
    workload('front', {}, waitingFor('api 80')),
    workload('api', {}, waitingFor('db 3306')),
    service('api', 'api', 80),
    workload('mailer', { env: envOf({ DB_HOST: 'db' }) }),
    workload('db', { image: 'mysql:99' }),
    service('db', 'db', 3306),
  );
  cluster.outcomeOf(apply(text));

  const [finding, ...others] = cluster.findings;
  expect(others).toEqual([]);
  expect(finding?.subject.name).toBe('db');
  expect(
    finding?.affected
      .filter(({ kind }) => kind === 'Deployment')
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(['api', 'front', 'mailer']);
  expect(callsIn(cluster).map((call) => call.finding)).toEqual([finding?.id, finding?.id, finding?.id]);
});

test('no value of a Secret reaches the page, and a wrong key is corrected', () => {
  const fromSecret = (name: string, key: string) => ({ name, valueFrom: { secretKeyRef: { name: 'db', key } } });
  const stringData = { root: 'sesame-1', other: 'sesame-2', url: 'mysql://root:sesame-1@sesame-host/x', user: 'sesame-user' };
  const text = manifestOf(
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, stringData },
    workload('db', { image: 'mysql:8.4', env: [fromSecret('MYSQL_ROOT_PASSWORD', 'root')] }),
    service('db', 'db', 3306),
    workload('a', { env: [...envOf({ DB_HOST: 'db', DB_USER: 'root' }), fromSecret('DB_PASSWORD', 'other')] }),
    workload('b', { env: [fromSecret('DB_URL', 'url')] }),
    workload('c', { env: [...envOf({ DB_HOST: 'db' }), fromSecret('DB_USER', 'user')] }),
  );
  const cluster = new DiagnosedCluster();
  const outcome = cluster.outcomeOf(apply(text));
  const { findings } = cluster;
  expect(findings.map(summaryOf)).toEqual(['problem callPassword', 'problem callSecretAddress', 'note callUser']);
  expect(JSON.stringify([outcome.caption, findings, callsIn(cluster)])).not.toContain('sesame');

  const [password, address] = findings as [Finding, Finding];
  expect(text.split('\n')[locateFieldName(text, address.fields[0]!)!.startLine - 1]).toContain('url: mysql');
  expect(cluster.checkFix(password, withFieldValue(text, password.fields[0]!, password.fix!)!).works).toBe(true);
});

test('a shared ConfigMap has one finding, and its fix may reveal a wrong password but break no call', () => {
  const envFrom = [{ configMapRef: { name: 'shared' } }];
  const text = manifestOf(
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shared' }, data: { DB_HOST: 'mysq', DB_USER: 'root', DB_PASSWORD: 'tip' } },
    ...SERVERS.slice(0, 2),
    workload('a', { envFrom }),
    workload('b', { envFrom }),
    workload('c', { env: envOf({ DB_HOST: 'mysql', DB_PORT: '3306' }) }),
  );
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(text));
  expect(cluster.findings).toMatchObject([{ subject: { name: 'a' }, affected: [{ name: 'b' }] }]);

  const finding = cluster.findings[0]!;
  const fixed = withFieldValue(text, finding.fields[0]!, finding.fix!)!;
  expect(cluster.checkFix(finding, fixed).works).toBe(true);
  expect(cluster.checkFix(finding, fixed.replace('"3306"', '"3307"')).works).toBe(false);
});

test('a call that keeps failing has a finding, also beside a busy neighbour and if no rule knows why', () => {
  const onNode = { spec: { nodeName: 'node-1' } };
  const cluster = new DiagnosedCluster();
  const text = manifestOf(
    workload('web', { image: 'nginx:1.27' }),
    service('web', 'web', 80),
    workload('busy', script('while sleep 1; do wget -qO- web; done'), onNode),
    workload('computed', script('while sleep 9; do wget -qO- $(echo wbe); done'), onNode),
    workload('lost', script('while sleep 2; do wget -T 2 -qO- 10.250.0.9; done')),
    workload('abroad', script('while sleep 2; do wget -T 2 -qO- api.example.org; done')),
  );
  cluster.outcomeOf(apply(text));
  cluster.outcomeOf(sleep(40));

  const { findings } = cluster;
  expect(findings.map((each) => `${each.subject.name} ${summaryOf(each)}`)).toEqual([
    'computed problem callUnknown',
    'lost problem callFails',
    'abroad notSimulated callOutside',
  ]);
  expect(findings[1]?.isUnexplained).toBe(true);
  expect(callsIn(cluster)).toContainEqual(expect.objectContaining({ address: 'web', isMade: true, isBroken: false }));
});

test('nginx that exits on a mistyped upstream has one finding, with a fix', () => {
  const text = read('proxy-wrong-port').replace('desk:8080', 'dsek:80');
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(text));
  expect(cluster.findings).toMatchObject([{ symptom: { code: 'crash' }, cause: { code: 'callUnknown', params: { meant: 'desk' } } }]);
  expect(withFieldValue(text, cluster.findings[0]!.fields[0]!, cluster.findings[0]!.fix!)).toBe(text.replace('dsek', 'desk'));
});

test('callers are listed under the finding of a cluster DNS without pods', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(read('own-image-wrong-host').replace('archiv:', 'archive:')));
  cluster.outcomeOf('scale deployment coredns -n kube-system --replicas=0');
  expect(cluster.findings).toMatchObject([{ subject: { name: 'kube-dns' }, affected: [{ name: 'desk' }] }]);
});

test('an image that tries its built-in address before the configured one has no problem', () => {
  const cluster = new DiagnosedCluster();
  const client = workload('viewer', { image: 'mongo-express', env: envOf({ ME_CONFIG_MONGODB_SERVER: 'records' }) });
  const outcome = cluster.outcomeOf(apply(manifestOf(workload('db', { image: 'mongo:7' }), service('records', 'db', 27_017), client)));
  expect(outcome.result).not.toBe('problem');

  cluster.outcomeOf(sleep(60));
  expect(cluster.findings.filter(({ verdict }) => verdict === 'problem')).toEqual([]);
  expect(callsIn(cluster)).toMatchObject([{ address: 'records', isBroken: false }]);
});

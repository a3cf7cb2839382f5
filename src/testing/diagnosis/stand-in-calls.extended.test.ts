import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { BrowserAnswer } from '#protocol/browser.ts';
import type { CallsAnswer } from '#protocol/calls.ts';
import { apply, captionText } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';

const ENTRANCE = '172.18.0.2:30080';
type Strings = Readonly<Record<string, string>>;

const envOf = (variables: Strings) => Object.entries(variables).map(([name, value]) => ({ name, value }));

function deployment(name: string, container: object, annotations = {}) {
  const labels = { app: name };
  const containers = [{ name: 'main', image: `astudent/${name}:v1`, ...container }];
  const template = { metadata: { labels, annotations }, spec: { containers } };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { selector: { matchLabels: labels }, template } };
}

function service(name: string, port: number, nodePort?: number) {
  const spec = { selector: { app: name }, ports: [{ port, nodePort }], ...(nodePort && { type: 'NodePort' }) };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec };
}

const tier = (name: string, variables: Strings, more = {}, annotations = {}) =>
  [
    deployment(name, { ports: [{ containerPort: 80 }], env: envOf(variables), ...more }, annotations),
    service(name, 80, name === 'front' ? 30_080 : undefined),
  ] as const;
const configMap = (data: Strings) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data });
const policy = (app: string, from: string) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: `shield-${app}` },
  spec: { podSelector: { matchLabels: { app } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: from } } }] }] },
});

const DB = [deployment('db', { image: 'postgres:17', env: envOf({ POSTGRES_PASSWORD: 'top' }) }), service('db', 5432)];
const FRONT = tier('front', { API_URL: 'http://api' });
const FROM_SETTINGS = { envFrom: [{ configMapRef: { name: 'settings' } }] };

const manifestOf = (...objects: object[]) => objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n');

class Shop extends DiagnosedCluster {
  constructor(...objects: object[]) {
    super();
    this.apply(...objects);
    this.run('sleep', '20');
  }

  apply(...objects: object[]) {
    this.outcomeOf(apply(manifestOf(...objects)));
  }

  run(program: 'kubectl' | 'curl' | 'sleep', line: string) {
    this.outcomeOf({ type: 'kubectl', args: line.split(' '), files: [], ...(program !== 'kubectl' && { program }) });
    const inputIndex = this.model.inputs.length - 1;
    return this.model.outputs.find((output) => output.inputIndex === inputIndex)?.stdout ?? '';
  }

  curl(path = '/') {
    return this.run('curl', `-s -w status=%{http_code} ${ENTRANCE}${path}`);
  }

  logs(name: string) {
    return this.run('kubectl', `logs deployment/${name}`);
  }

  get calls() {
    return (this.host.handle({ type: 'query', query: { type: 'calls' } }) as CallsAnswer).calls;
  }

  get problems() {
    return this.findings.filter(({ verdict }) => verdict === 'problem').map(({ cause, symptom }) => cause?.code ?? symptom?.code);
  }
}

describe('a request through three tiers', () => {
  test('fails while the database is scaled to zero, and the tier that calls it logs why', () => {
    const probe = {
      readinessProbe: { httpGet: { path: '/health', port: 80 } },
      livenessProbe: { exec: { command: ['curl', '-f', 'localhost'] } },
    };
    const shop = new Shop(...FRONT, ...tier('api', { DB_HOST: 'db' }, probe), ...DB);
    expect(shop.curl()).toMatch(
      /^Hello from front-\S+, version v1 \(a stand-in for astudent\/front:v1\)\ncall: api:80 \(API_URL\): 200 OK\nstatus=200$/,
    );

    shop.run('kubectl', 'scale deployment db --replicas=0');
    shop.run('sleep', '60');
    expect(shop.curl()).toContain('failed: api:80 (API_URL): 500 Internal Server Error\nstatus=500');
    expect(shop.logs('api')).toContain('ERROR failed to call db:5432 (DB_HOST): Connection refused');
    expect(shop.run('kubectl', 'exec deployment/api -- curl -s localhost')).toContain('failed: db:5432');
    expect(shop.run('kubectl', 'get pods -l app=api --no-headers')).toMatch(/1\/1 +Running +0 /);

    shop.run('kubectl', 'scale deployment db --replicas=1');
    shop.run('sleep', '20');
    expect(shop.curl()).toContain('status=200');
    expect(shop.problems).toEqual([]);
  });

  test('fails in the browser too, also through a forwarded port', () => {
    const shop = new Shop(...FRONT, ...tier('api', { DB_HOST: 'bd' }), ...DB);
    shop.outcomeOf('port-forward service/front 8080:80');

    for (const url of [`http://${ENTRANCE}/`, 'http://localhost:8080/']) {
      shop.outcomeOf({ type: 'visit', url });
      const { page } = shop.host.handle({ type: 'query', query: { type: 'browser' } }) as BrowserAnswer;
      expect(page?.status).toBe('500 Internal Server Error');
    }
  });

  test('blames the tier that a policy silences, before its callers give up', () => {
    const shop = new Shop(...FRONT, ...tier('api', { DB_HOST: 'db' }), ...DB, policy('db', 'front'));
    expect(shop.curl()).toContain('api:80 (API_URL): 500');
    expect(shop.logs('api')).toContain('db:5432 (DB_HOST): Connection timed out');
    expect(shop.problems).toEqual(['callDenied']);
  });
});

test.each<[string, Strings, string, string]>([
  ['a misspelt Service', { DB_HOST: 'dbb' }, 'dbb:5432 (DB_HOST): Name or service not known', 'callUnknown'],
  ['localhost', { DB_HOST: 'localhost' }, 'localhost:5432 (DB_HOST): Connection refused', 'callLocalhost'],
  ['a URL as the host', { DB_HOST: 'http://db' }, 'http://db:5432 (DB_HOST): Name or service not known', 'callUnknown'],
  ['a wrong port', { DB_URL: 'postgres://db:5433/postgres' }, 'db:5433 (DB_URL): Connection', 'callPort'],
  ['a database that is not deployed', { REDIS_HOST: 'cache' }, 'cache (REDIS_HOST): Name or service not known', 'callUnknown'],
])('%s fails the request, and the log and the finding name it', (_, variables: Strings, line, cause) => {
  const shop = new Shop(...tier('front', variables), ...DB);
  expect(shop.curl()).toContain('status=500');
  expect(shop.logs('front')).toContain(`ERROR failed to call ${line}`);
  expect(shop.problems).toEqual([cause]);
});

test('outside, optional and doubtful calls fail no request', () => {
  const variables = {
    DB_HOST: 'db',
    SMTP_HOST: 'smtp.mail.example',
    OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector.tracing:4317',
    TRACE_URL: 'http://jaeger',
    ASSISTANT_ADDR: 'assistant:80',
    STORE_HOST: 'store',
    SELF_URL: 'http://front',
    PEERS_URL: 'postgres://db-0.db,db',
  };
  const store = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'store' },
    spec: { type: 'ExternalName', externalName: 'store.corp.test', ports: [{ port: 80 }] },
  };
  const shop = new Shop(...tier('front', variables), ...DB, service('jaeger', 80), store);

  for (let visit = 0; visit < 4; visit++) expect(shop.curl()).toContain('status=200');
  expect(shop.logs('front')).toContain('WARN failed to call jaeger:80 (TRACE_URL): Connection refused');
  expect(shop.logs('front')).not.toContain('ERROR');
  expect(shop.findings.filter(({ verdict, subject }) => verdict === 'problem' && subject.name === 'front')).toEqual([]);
});

test('a policy may shield the database from a tier that only shares its ConfigMap', () => {
  const tiers = [...tier('front', { API_URL: 'http://api' }, FROM_SETTINGS), ...tier('api', {}, FROM_SETTINGS)];
  const shop = new Shop(configMap({ DB_HOST: 'db' }), ...tiers, ...DB, policy('db', 'api'));
  expect(shop.curl()).toContain('status=200');
  expect(shop.problems).toEqual([]);
});

test('pods keep the old value of a corrected ConfigMap until they are restarted', () => {
  const shop = new Shop(configMap({ DB_HOST: 'dbb' }), ...tier('front', {}, FROM_SETTINGS), ...DB);
  shop.apply(configMap({ DB_HOST: 'db' }));
  expect(shop.curl()).toContain('status=500');
  expect(shop.problems).toEqual(['callOldValue']);

  shop.outcomeOf(shop.findings[0]!.remedyCommand!.replace('kubectl ', ''));
  expect(shop.curl()).toContain('status=200');
  expect(shop.problems).toEqual([]);
});

test('the Fix of a ConfigMap is offered, although the pods must be restarted for it', () => {
  const others = [...tier('front', {}, FROM_SETTINGS), ...DB];
  const shop = new Shop(configMap({ DB_HOST: 'dbb' }), ...others);
  const [finding] = shop.findings;

  expect(finding?.fix).toBe('db');
  expect(shop.checkFix(finding!, manifestOf(configMap({ DB_HOST: 'db' }), ...others)).works).toBe(true);
});

test('a password that changes for both tiers is a note while their pods still run with the old one', () => {
  const db = deployment('db', { image: 'postgres:17', ...FROM_SETTINGS });
  const settings = (password: string) => configMap({ POSTGRES_HOST: 'db', POSTGRES_USER: 'shop', POSTGRES_PASSWORD: password });
  const shop = new Shop(settings('old'), ...tier('front', {}, FROM_SETTINGS), db, service('db', 5432));
  shop.apply(settings('new'));

  expect(shop.curl()).toContain('status=200');
  expect(shop.findings.map(({ verdict, cause }) => `${verdict} ${cause?.code}`)).toContain('note callOldPassword');
  expect(shop.problems).toEqual([]);
  expect(shop.calls.map(({ isBroken }) => isBroken)).toEqual([false]);
});

test('a policy that drops DNS queries is told as that', () => {
  const spec = { podSelector: { matchLabels: { app: 'front' } }, policyTypes: ['Egress'], egress: [{ ports: [{ port: 5432 }] }] };
  const shop = new Shop(...tier('front', { DB_HOST: 'db' }), ...DB, { ...policy('front', 'db'), spec });

  expect(captionText(shop.outcomeOf({ type: 'visit', url: `http://${ENTRANCE}/` }))).toContain('dropped its DNS query for db');
  expect(shop.logs('front')).toContain('db:5432 (DB_HOST): Temporary failure in name resolution');
});

test('the address of the node is no call', () => {
  const env = [{ name: 'AGENT_HOST', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } }];
  expect(new Shop(...tier('front', {}, { env })).curl()).not.toContain('AGENT_HOST');
});

test('a mounted file of settings is called', () => {
  const [front, entrance] = tier('front', {}, { volumeMounts: [{ name: 'settings', mountPath: '/config' }] });
  Object.assign(front.spec.template.spec, { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] });
  const shop = new Shop(
    configMap({ 'application.properties': 'spring.datasource.url=jdbc:postgresql://db/postgres\n' }),
    front,
    entrance,
    ...DB,
  );
  expect(shop.curl()).toContain('call: db:5432 (spring.datasource.url): Connected');
});

test('a circle of calls ends where it began, and a long chain at its limit', () => {
  const circle = new Shop(...FRONT, ...tier('api', { NEXT_URL: 'http://front' }));
  expect(circle.curl()).toContain('status=200');
  expect(circle.logs('api').match(/GET/g)).toHaveLength(1);

  const names = ['front', ...Array.from({ length: 7 }, (_, index) => `tier-${'abcdefg'[index]}`)];
  const chain = new Shop(...names.flatMap((name, index) => tier(name, names[index + 1] ? { NEXT_URL: `http://${names[index + 1]}` } : {})));
  expect(chain.curl()).toContain('status=200');
  expect(names.map((name) => chain.logs(name).includes('GET'))).toEqual([true, true, true, true, true, true, true, false]);
});

test('tiers that all call each other cause at most a hundred calls', () => {
  const names = ['front', 'aa', 'bb', 'cc', 'dd', 'ee', 'ff'];
  const variables = Object.fromEntries(names.map((name) => [`TO_${name.toUpperCase()}_ADDR`, `${name}:80`]));
  const shop = new Shop(...names.flatMap((name) => tier(name, variables)));
  expect(shop.curl()).toContain('status=200');

  const requests = names.flatMap((name) => shop.logs(name).match(/GET/g) ?? []).length;
  expect(requests).toBeGreaterThan(names.length);
  expect(requests).toBeLessThanOrEqual(101);
});

test('a call to a deleted Service is marked as only logged while requests still succeed', () => {
  const [voting, votingService] = tier('voting', {});
  const shop = new Shop(...tier('front', { VOTING_HOST: 'ballots:80' }), voting, { ...votingService, metadata: { name: 'ballots' } });
  shop.curl();
  expect(shop.calls).toMatchObject([{ isBroken: false, isOnlyLogged: false }]);

  shop.run('kubectl', 'delete service ballots');
  shop.run('sleep', '5');
  expect(shop.curl()).toContain('status=200');
  expect(shop.calls).toMatchObject([{ isBroken: true, isOnlyLogged: true }]);
});

test('a workload without a port calls now and then', () => {
  const shop = new Shop(deployment('worker', { env: envOf({ DB_HOST: 'db' }) }), ...DB);
  expect(shop.logs('worker')).toContain('INFO called db:5432 (DB_HOST): Connected');
  expect(shop.calls.map(({ isMade, isBroken }) => ({ isMade, isBroken }))).toEqual([{ isMade: true, isBroken: false }]);
});

test('the annotation adds and removes calls', () => {
  const shop = new Shop(
    ...tier('front', { API_URL: 'http://apo' }, {}, { 'wheelhouse.dev/calls': 'db:5432, -API_URL' }),
    ...tier('api', {}),
    ...DB,
  );
  expect(shop.curl()).toMatch(/\ncall: db:5432 \(wheelhouse.dev\/calls\): Connected.*\nstatus=200$/);
  expect(shop.calls.map(({ address, source }) => `${address} ${source}`)).toEqual(['db:5432 annotation']);
});

test('an address for the browser is a call from outside, which the pod does not make', () => {
  const shop = new Shop(...tier('web', { VITE_API_URL: `http://${ENTRANCE}/api` }), ...tier('front', {}));
  expect(shop.calls).toMatchObject([{ isFromBrowser: true, isBroken: false, service: { name: 'front' } }]);
  expect(shop.run('kubectl', 'exec deployment/web -- curl -s localhost')).not.toContain('call:');
});

test('a name that goes into a certificate is no call', () => {
  const job = deployment('certificates', {
    image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.4.4',
    args: ['create', '--host=api,api.default.svc'],
  });
  expect(new Shop(job, ...tier('api', { TLS_CERT_HOSTS: 'front' }), ...tier('front', {})).calls).toEqual([]);
});

describe('a variable whose whole value is the name of a Service', () => {
  const COUNTS = [deployment('counts', { image: 'redis:7' }), service('counts', 6379)];

  test('is a call, which a request makes and needs', () => {
    const shop = new Shop(...tier('front', { REDIS: 'counts', CATALOG: 'books' }), ...tier('books', {}), ...COUNTS);
    expect(shop.calls.map(({ setting, service }) => [setting, service?.name])).toEqual([
      ['REDIS', 'counts'],
      ['CATALOG', 'books'],
    ]);
    expect(shop.curl()).toContain('status=200');

    shop.run('kubectl', 'scale deployment counts --replicas=0');
    expect(shop.curl()).toContain('status=500');
    expect(shop.calls[0]).toMatchObject({ isBroken: true, fault: 'noAnswer' });
  });

  test('is no call if it names something else, or repeats an address', () => {
    const variables = {
      APP_NAME: 'books',
      DB_USER: 'books',
      MYSQL_DATABASE: 'books',
      SELF: 'front',
      REDIS_HOST: 'counts',
      CACHE: 'counts',
    };
    const shop = new Shop(...tier('front', variables), ...tier('books', {}), ...COUNTS);
    expect(shop.calls.map(({ setting }) => setting)).toEqual(['REDIS_HOST']);
  });
});

test('an address in a ConfigMap is only a possible call once a second tier loads it, also after a stand-in has tried it', () => {
  const addresses = configMap({ ROOMS_ADDR: 'rooms:80', KEYS_ADDR: 'keys:80' });
  const shop = new Shop(addresses, ...tier('front', {}, FROM_SETTINGS), ...tier('rooms', {}), ...tier('keys', {}));
  expect(shop.calls.map(({ isPossible }) => isPossible)).toEqual([false, false]);

  shop.apply(...tier('rooms', { LOBBY_URL: 'http://front' }, FROM_SETTINGS));
  shop.curl();
  expect(shop.calls.map(({ caller, setting, isPossible }) => `${caller.name} ${setting} ${isPossible}`).toSorted()).toEqual([
    'front KEYS_ADDR true',
    'front ROOMS_ADDR true',
    'rooms KEYS_ADDR true',
    'rooms LOBBY_URL false',
  ]);
});

test('an address without a port is sound if a variable beside it has the port', () => {
  const ads = [deployment('ads', {}), service('ads', 5002)];
  const shop = new Shop(...tier('front', { ADS_ROUTE: 'http://ads', ADS_PORT: '5002' }), ...ads);
  expect(shop.calls).toMatchObject([{ isBroken: false, finding: undefined }]);
});

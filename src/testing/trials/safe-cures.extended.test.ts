// Cures and marks of applications with state, and with settings of their own. CURE_SEEDS=1-100 runs more seeds.
import { describe, expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { curedFiles } from '#app/project/cure-files.ts';
import { isObject } from '#lib/base/is-object.ts';
import { type CureCode, type TrialCause, type TrialKind, isAvoidable } from '#protocol/trials.ts';
import { Dice } from '../diagnosis/generated-apps.ts';
import { seedsIn } from '../diagnosis/generated-checks.ts';
import { TrialCluster } from './cluster.ts';
import { type Tier, manifestText, sturdyApplication } from './sturdy-apps.ts';
import { PLANTED_WEAKNESSES } from './weaknesses.ts';

interface Parts {
  readonly name?: string;
  readonly container?: object;
  readonly pod?: object;
  readonly spec?: object;
  readonly others?: readonly object[];
}

/** Only the default image is a web server, and gets a Service. */
function application({ name = 'app', container, pod, spec, others = [] }: Parts): string {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'astudent/app:v1', ...container }], ...pod } };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: labels, ports: [{ port: 80 }] } };
  const objects = [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { selector: { matchLabels: labels }, ...spec, template } },
    ...(container && 'image' in container ? [] : [service]),
    ...others,
  ];
  return objects.map((each) => stringify(each, { aliasDuplicateObjects: false })).join('---\n');
}

const env = (name: string, value: string) => ({ env: [{ name, value }] });
const mountAt = (mountPath: string) => ({ volumeMounts: [{ name: 'files', mountPath }] });
const PROBE = { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 2 } };
const SQLITE = env('DATABASE_URL', 'sqlite:////data/notes.db');
const MYSQL = { image: 'mysql:8.4', ...env('MYSQL_ROOT_PASSWORD', 'a') };
const HOST_PATH = { volumes: [{ name: 'files', hostPath: { path: '/srv/app' } }] };
const ON_CLAIM = {
  spec: { strategy: { type: 'Recreate' } },
  pod: { volumes: [{ name: 'files', persistentVolumeClaim: { claimName: 'files' } }] },
  others: [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'files' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
  ],
};

const causesOf = (text: string, ...kinds: TrialKind[]) =>
  new TrialCluster(text).runTrials({ kinds }).reports.flatMap(({ cause }) => cause ?? []);

function curedText(text: string, cause: TrialCause): string {
  const files = [{ name: 'app.yaml', text }];
  return curedFiles(cause, files, files)?.[0]?.text ?? '';
}

describe('a workload with state', () => {
  test.each<[string, Parts]>([
    ['image', { container: { image: 'mcr.microsoft.com/mssql/server:2022-latest' } }],
    ['image', { container: { image: 'rabbitmq:3.13' } }],
    ['file', { container: SQLITE }],
    ['volume', { container: mountAt('/uploads'), pod: HOST_PATH }],
    ['recreate', { spec: ON_CLAIM.spec }],
    ['scheduler', { container: { image: 'astudent/job-scheduler:v1' } }],
  ])('gets no replica and no autoscaler if its sign is %s', (sign, parts) => {
    const causes = causesOf(application(parts), 'deletePod', 'load');
    expect(causes[0]?.weakness).toMatchObject({ code: 'oneWithState', sign });
    expect(causes.filter(({ cure }) => cure)).toEqual([]);
  });

  test('explains the visits that fail until the successor of its only pod is Ready', () => {
    const service = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'queue' },
      spec: { selector: { app: 'queue' }, ports: [{ port: 5672 }] },
    };
    const container = {
      image: 'rabbitmq:3.13',
      readinessProbe: { tcpSocket: { port: 5672 }, initialDelaySeconds: 30 },
      lifecycle: { preStop: { sleep: { seconds: 20 } } },
    };
    const queue = application({ name: 'queue', container, others: [service] });
    const caller = application({ container: env('AMQP_URL', 'amqp://queue:5672') });
    const weaknesses = causesOf(`${queue}---\n${caller}`, 'deletePod').map(({ weakness }) => weakness);
    expect(weaknesses).toContainEqual({ code: 'oneWithState', sign: 'image', workload: 'queue' });
  });

  test('is not one that has a product in its name, or a volume for its logs', () => {
    const container = { image: 'astudent/kafka-scheduler-api:v1', ...mountAt('/app/logs') };
    expect(causesOf(application({ container, pod: HOST_PATH }), 'deletePod')[0]?.cure?.code).toBe('addReplica');
  });

  test('stays on its node, and its data is listed as not checked', () => {
    const pod = { ...HOST_PATH, nodeSelector: { 'kubernetes.io/hostname': 'node-2' } };
    const { plan, reports } = new TrialCluster(application({ container: mountAt('/data'), pod })).runTrials({ kinds: ['drain'] });
    expect(reports[0]?.cause).toMatchObject({ weakness: { code: 'tiedToNode' }, advice: { code: 'keepsState' } });
    expect(plan.uncheckedData).toMatchObject([{ place: 'node' }]);
  });

  test('cannot avoid that its disk stays on a lost node', () => {
    const text = application({ ...ON_CLAIM, container: { ...MYSQL, ...mountAt('/var/lib/mysql') } });
    const { reports } = new TrialCluster(text).runTrials({ kinds: ['nodeLoss'] });
    expect(reports.map((report) => [report.result, isAvoidable(report)])).toEqual([['failed', false]]);
  });
});

describe('a cure', () => {
  test.each<[string, object]>([
    ['value: /var/lib/postgresql/data/pgdata', { image: 'postgres:16', ...env('POSTGRES_PASSWORD', 'a') }],
    ['subPath: data', { ...MYSQL, image: 'mysql:5.7' }],
    ['fsGroup: 1001', { image: 'bitnamilegacy/postgresql:16', ...env('POSTGRESQL_PASSWORD', 'a') }],
  ])('makes a claim work on a real disk with %s', (line, container) => {
    const text = application({ container });
    const cluster = new TrialCluster(text);
    const run = cluster.runTrials({ kinds: ['deletePod'] });
    expect(cluster.checkCure(run, 0).works).toBe(true);
    expect(curedText(text, run.reports[0]!.cause!)).toContain(line);
  });

  const apart = [{ topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'app' } } }];
  test.each<[string, Parts]>([
    [
      'anti-affinity',
      { container: PROBE, pod: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } } } },
    ],
    ['a host port', { container: { ...PROBE, ports: [{ containerPort: 80, hostPort: 8080 }] } }],
  ])('does not count on a spare node for a workload with %s', (_, parts) => {
    const text = application({ ...parts, spec: { strategy: { rollingUpdate: { maxUnavailable: 1 } } } });
    const causes = causesOf(text, 'deletePod', 'update');
    expect(causes.map(({ cure, advice }) => cure?.code ?? advice?.code)).toEqual(['onePerNode', 'onePerNode']);
  });

  test.each<Parts>([
    { name: 'loadgenerator' },
    { container: { image: 'locustio/locust:2.31' } },
    { container: { image: 'astudent/client:v1', args: ['while true; do curl web; sleep 1; done'] } },
  ])('adds no pods to the load generator %j', (parts) => {
    const causes = causesOf(application(parts), 'deletePod', 'load');
    expect(new Set(causes.map(({ cure, advice }) => cure?.code ?? advice?.code))).toEqual(new Set(['loadGenerator']));
  });

  test('leaves a preStop script to the user', () => {
    const container = { ...PROBE, lifecycle: { preStop: { exec: { command: ['/bin/sh', '-c', '/app/save.sh'] } } } };
    const [cause] = causesOf(application({ container, spec: { replicas: 2 } }), 'update');
    expect([cause?.cure, cause?.advice]).toEqual([undefined, { code: 'ownHook' }]);
  });

  test('adds a claim beside a volume that has another purpose', () => {
    const text = application({ ...ON_CLAIM, container: { ...MYSQL, ...mountAt('/import') } });
    expect(curedText(text, causesOf(text, 'deletePod')[0]!)).toMatch(/mountPath: \/import[^]*mountPath: \/var\/lib\/mysql/);
  });

  test('with an autoscaler is played until the new pods have borne the load for a while', () => {
    const cluster = new TrialCluster(application({ container: PROBE }));
    const verdict = cluster.checkCure(cluster.runTrials({ kinds: ['load'] }), 0);
    expect(verdict.works && verdict.report.timeline.slice(-40).filter(({ failed }) => failed > 0)).toEqual([]);
  });
});

describe('a mark', () => {
  test('of SQLite is no better without a volume than with one', () => {
    const container = { ...PROBE, ...SQLITE, lifecycle: { preStop: { sleep: { seconds: 5 } } } };
    const marksOf = (parts: Parts) =>
      new TrialCluster(application(parts)).judge('data', 'update', 'drain').map((mark) => mark.split(' ')[0]);
    expect(marksOf({ container })).toEqual(['undecided', 'undecided', 'undecided']);
    expect(marksOf({ ...ON_CLAIM, container: { ...container, ...mountAt('/data') } })).toEqual(['undecided', 'met', 'met']);
  });

  test('takes limits for requests', () => {
    const container = { resources: { limits: { cpu: '200m', memory: '128Mi' } } };
    expect(new TrialCluster(application({ container })).judge('resources')).toEqual(['met allResources']);
  });

  test.each([1, 2, 3])('of an update whose losses are chance is undecided under name and seed %i', (seed) => {
    const name = `shop-${seed}`;
    const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: 80 } } } }];
    const ingress = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name },
      spec: { ingressClassName: 'nginx', rules: [{ http: { paths } }] },
    };
    const spec = { replicas: 3, strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } } };
    expect(new TrialCluster(application({ name, container: PROBE, spec, others: [ingress] }), seed).judge('update')).toEqual([
      'undecided dependsOnTiming',
    ]);
  });
});

/** The only settings that each cure may change or remove. The other cures only add. */
const NAMED_SETTINGS: Readonly<Partial<Record<CureCode, RegExp>>> = {
  useDeployment: /^\w*\.(?:kind|apiVersion)=/,
  addClaim: /volumes\.data\.(?:emptyDir|hostPath)/,
  moveMount: /volumeMounts\.data\.mountPath/,
  addReplica: /spec\.(?:replicas|minReplicas)=1/,
  extendStartupProbe: /startupProbe\.failureThreshold/,
  useRollingUpdate: /maxUnavailable/,
  useRecreate: /strategy\./,
  loosenBudget: /minAvailable/,
  untieFromNode: /nodeSelector\.kubernetes\.io\/hostname/,
  raiseMaxReplicas: /maxReplicas/,
};

/** Lists every value with its path, as in `api.spec.containers.api.image=nginx`. A pod has the same paths as its template. */
function settingsIn(text: string): readonly string[] {
  const below = (value: unknown, path: string): readonly string[] => {
    if (typeof value !== 'object' || value === null) return [`${path.replace('.spec.template', '')}=${String(value)}`];
    const nameOf = (key: string, item: unknown): string =>
      Array.isArray(value) && isObject(item) && typeof item['name'] === 'string' ? item['name'] : key;
    return Object.entries(value).flatMap(([key, item]) => below(item, `${path}.${nameOf(key, item)}`));
  };
  return parseAllDocuments(text).flatMap((document) =>
    below(document.toJS(), String(document.getIn(['metadata', 'name'])).replaceAll('-', '')),
  );
}

/** Adds settings in and beside the fields that cures write. */
function addOwnSettings(dice: Dice, { name, container, pod, spec }: Tier): void {
  container.env = [...(container.env ?? []), { name: 'TZ', value: 'UTC' }];
  container.resources = { ...container.resources, requests: { memory: '64Mi', ...container.resources?.requests } };
  container.volumeMounts = [{ name: 'scratch', mountPath: '/tmp' }, ...(container.volumeMounts ?? [])];
  pod.volumes = [{ name: 'scratch', emptyDir: { medium: 'Memory' } }, ...(pod.volumes ?? [])];
  pod.topologySpreadConstraints = [
    {
      maxSkew: 2,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'ScheduleAnyway',
      labelSelector: { matchLabels: { app: name } },
    },
  ];

  const hook = { exec: { command: ['sh', '-c', 'echo saved'] } };
  container.lifecycle ??= dice.pick([{ preStop: hook }, { postStart: hook }]);
  if (dice.oneIn(2)) pod.nodeSelector = { ...pod.nodeSelector, 'kubernetes.io/os': 'linux' };
  if (dice.oneIn(2) && container.livenessProbe) container.startupProbe = { ...container.livenessProbe, timeoutSeconds: 2 };

  const rolling = isObject(spec['strategy']) && spec['strategy']['rollingUpdate'];
  if (rolling) Object.assign(rolling, { maxSurge: dice.pick([2, '50%']) });
}

const CURABLE = PLANTED_WEAKNESSES.filter(({ hasNoCure }) => !hasNoCure);

test.each(seedsIn(process.env['CURE_SEEDS'] ?? `1-${CURABLE.length}`))(
  'seed %i: a cure keeps every setting that it does not name',
  (seed) => {
    const weakness = CURABLE[seed % CURABLE.length]!;
    const generated = sturdyApplication(seed, 1);
    const tier = weakness.tier === 'web' ? generated.web[0]! : generated.database;
    weakness.plant(tier);
    addOwnSettings(new Dice(seed, 'settings'), tier);

    const text = manifestText({ ...generated, hasIngress: false });
    const causes = causesOf(text, weakness.kind).filter(({ cure, advice }) => cure ?? advice);
    expect(causes).not.toEqual([]);

    for (const cause of causes) {
      if (!cause.cure) continue;
      const named = NAMED_SETTINGS[cause.cure.code];
      const kept = settingsIn(curedText(text, cause));
      expect(settingsIn(text).filter((setting) => !kept.includes(setting) && !named?.test(setting))).toEqual([]);
    }
  },
);

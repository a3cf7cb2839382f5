// Pods that depend on a program which is not simulated, beside pods that fail whatever that program does.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Finding } from '#protocol/diagnosis.ts';
import type { CauseCode } from '#protocol/root-causes.ts';
import { PageCluster, service } from '../page-cluster.ts';
import { claim, object } from './cause-objects.ts';

const OWN = 'anna/writer:v1';
const BUSYBOX = 'busybox:1.36';
const NGINX = 'nginx:1.27-alpine';
const HTML = '/usr/share/nginx/html';
const PASSWORD = { env: [{ name: 'POSTGRES_PASSWORD', value: 'practice1' }] };
const SETTLE_SECONDS = 45;

const sh = (image: string, script: string, more?: object): object => ({ image, command: ['sh', '-c', script], ...more });
const shared = (mountPath: string, more?: object): object => ({ volumeMounts: [{ name: 'shared', mountPath, ...more }] });
const checks = (script: string): object => ({ readinessProbe: { exec: { command: ['sh', '-c', script] }, periodSeconds: 5 } });
const asks = (path: string, port = 80): object => ({ readinessProbe: { httpGet: { path, port }, periodSeconds: 5 } });
const declares = (containerPort: number): object => ({ ports: [{ containerPort }] });

const WRITER = { image: OWN, ...shared('/out') };
const SITE = { image: NGINX, ...shared(HTML) };

/** The containers of a pod, and its init containers. */
type Containers = readonly [main: readonly object[], init?: readonly object[]];

function podOf(name: string, [main, init]: Containers, spec?: object): object {
  const named = (prefix: string, list: readonly object[] | undefined) => list?.map((each, index) => ({ name: prefix + index, ...each }));
  const volumes = [{ name: 'shared', emptyDir: {} }];
  return object('v1', 'Pod', { spec: { containers: named('main', main), initContainers: named('init', init), volumes, ...spec } }, name);
}

const SOUND: readonly (readonly [title: string, note: CauseCode, ...Containers])[] = [
  ['another server of a known image', 'assumedRunning', [{ image: 'redis:7', command: ['redis-sentinel', '/conf/s.conf'] }]],
  [
    'a probe of that server',
    'assumedRunning',
    [{ image: 'redis:7', args: ['redis-sentinel'], readinessProbe: { tcpSocket: { port: 26_379 } } }],
  ],
  ['a client of that server', 'assumedRunning', [sh('redis:7', 'redis-sentinel', checks('redis-cli -p 26379 ping | grep PONG'))]],
  ['a program in a pipe', 'assumedRunning', [sh(OWN, 'worker | tee /tmp/log')]],
  ['a program in the background', 'assumedRunning', [sh(OWN, 'worker & wait')]],
  ['a program before a last message', 'assumedRunning', [sh(OWN, 'worker; echo it has ended')]],
  ['a server beside sleep', 'assumedRunning', [sh(OWN, 'api & sleep infinity', { ...declares(8000), ...asks('/', 8000) })]],
  ['a server that a loop restarts', 'assumedRunning', [sh(OWN, 'while true; do api; sleep 1; done', { ...declares(80), ...asks('/') })]],
  ['a program under su', 'assumedRunning', [sh('debian:12', 'su nobody -c /usr/bin/yes')]],
  [
    'Python code',
    'assumedRunning',
    [{ image: 'python:3.12', command: ['python', '-c', 'import asyncio; asyncio.new_event_loop().run_forever()'] }],
  ],
  ['a file that an unknown entrypoint is given', 'unsimulated', [{ image: OWN, args: ['/settings/app.conf'], ...shared('/settings') }]],
  ['a script of an unknown image', 'assumedRunning', [{ image: OWN, command: ['sh', '/app/start.sh'] }]],
  ['a program that an init container copies', 'assumedFile', [{ image: BUSYBOX, command: ['/bin2/agent'], ...shared('/bin2') }], [WRITER]],

  ['a page that a sidecar writes', 'assumedPages', [{ ...SITE, ...asks('/today') }, WRITER]],
  ['an index that an init container writes', 'assumedPages', [{ ...SITE, ...asks('/') }], [WRITER]],
  [
    'a site that the image of a tool clones',
    'assumedPages',
    [{ ...SITE, ...asks('/about') }],
    [{ image: 'alpine/git', args: ['clone', 'https://example.org/site.git', '/site'], ...shared('/site') }],
  ],
  [
    'the image of a tool as a sidecar',
    'assumedRunning',
    [{ image: NGINX }, { image: 'amazon/aws-cli', args: ['logs', 'tail', '--follow'] }],
  ],
  ['a page under Apache', 'assumedPages', [{ image: 'httpd:2.4', ...shared('/usr/local/apache2/htdocs'), ...asks('/news/') }, WRITER]],
  ['a log that a sidecar follows', 'assumedFile', [WRITER, sh(BUSYBOX, 'tail -f /logs/app.log', shared('/logs', { readOnly: true }))]],
  [
    'two files that a script waits for',
    'assumedFile',
    [
      sh(BUSYBOX, 'for f in a b; do until [ -f /in/$f ]; do sleep 1; done; done; httpd -f -p 80', {
        ...shared('/in'),
        readinessProbe: { tcpSocket: { port: 80 } },
      }),
      WRITER,
    ],
  ],
  ['a directory that a script enters', 'assumedFile', [sh(BUSYBOX, 'cd /in/site && sleep 9000', shared('/in'))], [WRITER]],
  ['files that a script copies', 'assumedFile', [sh(BUSYBOX, 'cp /in/*.jar /tmp && sleep 9000', shared('/in'))], [WRITER]],
  ['a directory of settings', 'unsimulated', [{ image: NGINX, ...shared('/etc/nginx/conf.d'), ...asks('/') }], [WRITER]],
  [
    'a file of settings',
    'assumedFile',
    [{ image: NGINX, ...shared('/etc/nginx/nginx.conf', { subPath: 'nginx.conf' }), ...asks('/') }],
    [WRITER],
  ],

  ['a file that a probe looks for', 'assumedFile', [{ image: OWN, readinessProbe: { exec: { command: ['stat', '/tmp/mailer-up'] } } }]],
  ['the content of that file', 'assumedFile', [{ image: OWN, ...checks('grep -q ready /tmp/status') }]],
  ['the age of that file', 'assumedFile', [{ image: OWN, ...checks('test $(( $(date +%s) - $(stat -c %Y /tmp/beat) )) -lt 10') }]],
  ['a process that a probe looks for', 'assumedProbe', [{ image: OWN, ...checks('pgrep -f celery') }]],
  ['the output of a health tool', 'assumedProbe', [{ image: OWN, ...checks('ctl status | grep OK') }]],
  [
    'the text of a health page',
    'assumedProbe',
    [{ image: OWN, ...declares(8080), ...checks('wget -qO- localhost:8080/health | grep UP') }],
  ],
  [
    'the answer that netcat waits for',
    'assumedProbe',
    [{ image: OWN, ...declares(2181), ...checks('test "$(echo hello | nc -q 1 127.0.0.1 2181)" = fine') }],
  ],

  ['a link to the entrypoint', 'assumedImageFile', [sh('postgres:11-alpine', 'echo starting; /docker-entrypoint.sh postgres', PASSWORD)]],
  ['a script as the command', 'assumedImageFile', [{ image: 'mongo:7.0', command: ['/run-mongod.sh'] }]],
  [
    'that link under a shell',
    'assumedImageFile',
    [{ image: 'postgres:11', command: ['bash', '/docker-entrypoint.sh', 'postgres'], ...PASSWORD }],
  ],
  ['a tool that is not listed', 'assumedImageFile', [sh('postgres:16', 'pg_rewind --dry-run && exec postgres', PASSWORD)]],
  ['a tool in an init container', 'assumedSuccess', [{ image: NGINX }], [{ image: 'postgres:16', command: ['pg_dump', 'shop'] }]],
];

const FAULTY: readonly (readonly [title: string, found: string, ...Containers])[] = [
  ['a script that only prints', 'exitsAtOnce', [sh(BUSYBOX, 'echo done')]],
  ['a tool that only prints its version', 'exitsAtOnce', [{ image: 'postgres:16', command: ['psql', '--version'] }]],
  ['a misspelt server', 'commandUnknown', [{ image: 'redis:7', command: ['redis-sever'] }]],
  ['a shell that the image lacks', 'commandUnknown', [{ image: 'redis:7-alpine', command: ['bash', '-c', 'redis-server'] }]],
  ['a script that was never mounted', 'commandUnknown', [{ image: 'redis:7', command: ['/scripts/start.sh'] }]],
  ['a command that its volume lacks', 'mountHides', [{ image: OWN, command: ['/app/run'], ...shared('/app') }]],
  ['a script that nginx lacks', 'commandUnknown', [{ image: NGINX, command: ['/start.sh'] }]],
  ['a missing program after an unknown one', 'commandUnknown', [sh('postgres:16', 'psql -l && curl localhost')]],
  ['a failure after an unknown program', 'crash', [sh('postgres:16', 'psql -l; exit 1')]],
  ['a wrong port of a simulated server', 'probePort', [{ ...SITE, ...asks('/', 8080) }], [WRITER]],
  ['a page that nothing writes', 'probeStatus', [{ ...SITE, ...asks('/today') }, { image: OWN }]],
  [
    'a page in a volume that the program only reads',
    'probeStatus',
    [
      { ...SITE, ...asks('/today') },
      { image: OWN, ...shared('/out', { readOnly: true }) },
    ],
  ],
  ['a page outside the shared volume', 'probeStatus', [{ image: NGINX, ...shared('/data'), ...asks('/today') }, WRITER]],
  ['a file that nginx does not write', 'probeMissing', [{ image: NGINX, ...checks('cat /tmp/ready') }]],
  ['a file that the script has removed', 'probeMissing', [sh(OWN, 'touch /tmp/up; rm /tmp/up; worker', checks('cat /tmp/up'))]],
  ['a probe that always fails', 'readinessProbe', [{ image: OWN, ...checks('exit 1') }]],
  ['a probe of a host that does not exist', 'readinessProbe', [{ image: OWN, ...checks('nc -z ledger 5432') }]],
];

function rowOf(cluster: PageCluster, name: string): string {
  return cluster.kubectl(`get pod ${name} --no-headers`);
}

const READY_WITHOUT_RESTART = / (\d)\/\1 +Running +0 /;

describe('in one cluster', () => {
  let cluster: PageCluster;
  let findings: readonly Finding[];
  const findingsOf = (name: string): readonly Finding[] => findings.filter(({ subject }) => subject.name === name);

  beforeAll(() => {
    cluster = new PageCluster();
    const sound = SOUND.map(([, , ...containers], index) => podOf(`sound-${index}`, containers));
    const faulty = FAULTY.map(([, , ...containers], index) => podOf(`faulty-${index}`, containers));
    const waiting = podOf('waiting', [[{ image: NGINX }], [sh(OWN, 'until ctl status | grep -q up; do sleep 2; done')]]);
    const postStart = { exec: { command: ['curl', '-O', 'https://files.some-project.org/quotes.txt'] } };
    const downloading = podOf('downloading', [[{ image: NGINX, lifecycle: { postStart } }]]);
    const editing = podOf('editing', [[{ image: NGINX }], [sh(BUSYBOX, 'echo s/a/b/ | sed -f - /etc/hosts')]]);
    const naming = podOf('naming', [[{ image: NGINX }], [sh(OWN, 'n=$(ctl index); cmd="nc -z"; $cmd peer-$n.peers 80')]]);
    cluster.apply([...sound, ...faulty, waiting, downloading, editing, naming, service('sentinel', 'sound-0', 26_379)], 2 * SETTLE_SECONDS);
    ({ findings } = cluster.query({ type: 'findings' }));
  });

  test.each(SOUND.map(([title, note], index) => [title, note, `sound-${index}`]))('%s works, with the one note %s', (_, note, name) => {
    expect(rowOf(cluster, name)).toMatch(READY_WITHOUT_RESTART);
    expect(findingsOf(name).map(({ verdict, cause }) => [verdict, cause?.code])).toEqual([['notSimulated', note]]);
  });

  test.each(FAULTY.map(([title, found], index) => [title, found, `faulty-${index}`]))('%s is the problem %s', (_, found, name) => {
    const problems = findingsOf(name).filter(({ verdict }) => verdict === 'problem');
    expect(problems.map(({ cause, symptom }) => cause?.code ?? symptom?.code)).toContain(found);
  });

  test('an assumed server takes the port of its Service, and logs nothing of the image’s own server', () => {
    expect(findingsOf('sentinel')).toEqual([]);
    expect(cluster.kubectl('logs sound-0')).toContain('stand-in for redis-sentinel');
    expect(cluster.kubectl('logs sound-0')).not.toContain('Ready to accept');
  });

  test.each([
    ['a script that waits for the output of an unknown program', 'waiting'],
    ['a hook that downloads from the internet', 'downloading'],
    ['a script that calls a name which such a program has given it', 'naming'],
    ['a script that needs an option which sed lacks here', 'editing'],
  ])('%s is a limit of the simulator', (_, name) => {
    expect(findingsOf(name)[0]).toMatchObject({ verdict: 'notSimulated', cause: { code: 'unsimulatedProgram' } });
    expect(findingsOf(name).filter(({ verdict }) => verdict === 'problem')).toEqual([]);
  });
});

test('an assumed file can be seen and removed, and other files stay missing', () => {
  const cluster = new PageCluster();
  cluster.apply([podOf('mailer', [[{ image: OWN, ...checks('test -f /tmp/up && test ! -f /tmp/stop') }]])], SETTLE_SECONDS);
  expect(rowOf(cluster, 'mailer')).toMatch(READY_WITHOUT_RESTART);
  expect(cluster.run(['exec', 'mailer', '--', 'ls', '/tmp'])).toBe('up\n');

  cluster.run(['exec', 'mailer', '--', 'rm', '/tmp/up'], SETTLE_SECONDS);
  expect(rowOf(cluster, 'mailer')).toContain('0/1');
});

test('an unknown program finishes in a Job, and another pod serves what it may have written to a claim', () => {
  const cluster = new PageCluster();
  const volumes = [{ name: 'shared', persistentVolumeClaim: { claimName: 'menu' } }];
  const jobOf = (name: string, container: object): object => {
    const spec = {
      containers: [{ name, ...container }],
      volumes,
      restartPolicy: 'Never',
      nodeSelector: { 'kubernetes.io/hostname': 'node-1' },
    };
    return object('batch/v1', 'Job', { spec: { template: { spec } } }, name);
  };
  const jobs = [jobOf('build', WRITER), jobOf('watch', { image: 'redis:7', command: ['redis-sentinel'] })];
  cluster.apply([claim({ accessModes: ['ReadWriteMany'] }), ...jobs], SETTLE_SECONDS);
  expect(cluster.kubectl('get jobs --no-headers').match(/Complete/g)).toHaveLength(2);

  cluster.apply([podOf('site', [[{ ...SITE, ...asks('/') }]], { volumes })], SETTLE_SECONDS);
  expect(rowOf(cluster, 'site')).toMatch(READY_WITHOUT_RESTART);
});

test('a pod does not wait for the Secret of a volume that no container mounts', () => {
  const cluster = new PageCluster();
  const volumes = [{ name: 'shared', secret: { secretName: 'absent' } }];
  cluster.apply([podOf('unused', [[{ image: NGINX }]], { volumes }), podOf('used', [[SITE]], { volumes })], SETTLE_SECONDS);

  expect(rowOf(cluster, 'unused')).toMatch(READY_WITHOUT_RESTART);
  expect(cluster.query({ type: 'findings' }).findings).toMatchObject([{ subject: { name: 'used' }, symptom: { code: 'missingObject' } }]);
});

describe('a working application has no problem', () => {
  function problemsAfter(objects: readonly object[]): readonly (string | undefined)[] {
    const cluster = new PageCluster();
    cluster.apply(objects, SETTLE_SECONDS);
    const problems = cluster.query({ type: 'findings' }).findings.filter(({ verdict }) => verdict === 'problem');
    return problems.map(({ cause, symptom }) => cause?.code ?? symptom?.code);
  }

  test('with a switch whose name ends like that of an address', () => {
    const database = [podOf('db', [[{ image: 'postgres:16', ...PASSWORD }]]), service('db', 'db', 5432)];
    const pool = (value: string): object => podOf('pool', [[{ image: OWN, env: [{ name: 'POSTGRES_LOG_HOSTNAME', value }] }]]);

    expect(problemsAfter([...database, pool('true')])).toEqual([]);
    expect(problemsAfter([...database, pool('dbb')])).toEqual(['callUnknown']);
  });

  test('with a Service for a server whose ports are not known', () => {
    const serving = (container: object): readonly object[] => [podOf('app', [[container]]), service('app', 'app', 9100)];

    expect(problemsAfter(serving({ image: 'quay.io/argoproj/argo-events:v1.9.0' }))).toEqual([]);
    expect(problemsAfter(serving(sh(BUSYBOX, 'sleep 9000')))).toEqual(['closedPort']);
  });

  test.each([
    ['9.6.16', []],
    ['10.0-alpine', []],
    ['12.1', []],
    ['9.6.17', ['processVariable']],
    ['10', ['processVariable']],
    ['12.10', ['processVariable']],
  ])('without a password, only if postgres:%s is older than the check for one', (tag, problems) => {
    expect(problemsAfter([podOf('db', [[{ image: `postgres:${tag}` }]])])).toEqual(problems);
  });
});

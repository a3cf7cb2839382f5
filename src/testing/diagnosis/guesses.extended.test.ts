// Tests the outcomes of a guess, of a fault that no image could escape, and of a problem that is not the action's.
import { describe, expect, test } from 'vitest';
import { withOneGuessNote } from '#app/scenes/findings/guesses.ts';
import { presentProblem } from '#app/scenes/scheduling/present-problem.ts';
import { PageCluster } from '../page-cluster.ts';
import { apply, captionText } from '../story.ts';
import { FULL_QUOTA, NGINX, REPLICATED, SELECTOR, URGENT_WORKLOAD, WEB, ingress, object, pod } from './cause-objects.ts';
import { DiagnosedCluster } from './cluster.ts';
import { Student, configured, deployment, service, yamlOf } from './student.ts';

const OWN = 'anna/api:v1';
const fileOf = (...objects: readonly object[]) => apply(yamlOf(...objects));
const own = (container: object, name = 'api'): object => deployment(name, { container: { image: OWN, ...container } });
const probed = (...command: readonly string[]): object => ({ readinessProbe: { exec: { command } } });

test('what no image could run is a problem, and a slip in a name is a note', () => {
  const cases = [
    [{ command: ['--workers', '2'] }, 'problem commandOption'],
    [{ command: ['python app.py'] }, 'problem commandString'],
    [{ command: ['/bin/sh -c ./run'] }, 'problem commandString'],
    [{ command: ['cd', '/app', '&&', 'npm', 'start'] }, 'problem commandNoShell'],
    [{ command: ['PORT=80', 'serve-all'] }, 'problem commandNoShell'],
    [{ command: ['sh'], args: ['sleep 5; serve-all'] }, 'problem commandNoOption'],
    [probed('exit', '0'), 'problem probeNoShell'],
    [probed('curl -f localhost/health'), 'problem probeNoShell'],
    [{ command: ['pyhton', 'app.py'] }, 'note commandMisspelt'],
    [{ command: ['sh', '-c', 'cd /tmp && exec gunicron app:app'] }, 'note commandMisspelt'],
    [{ image: 'weaveworksdemos/cart:0.4.0' }, 'note imageSimilar'],
    [{ image: 'ngnix:1.27' }, 'problem imageTypo'],
    [{ args: ['--workers', '2'] }, ''],
    [{ args: ['serve all'] }, ''],
    [{ command: ['pnpm', 'start'] }, ''],
    [{ command: ['/opt/Team Server/run'] }, ''],
    [probed('test', '-d', '/tmp'), ''],
  ] as const;
  const cluster = new PageCluster();
  cluster.apply(
    cases.map(([container], index) => own(container, `case-${index}`)),
    60,
  );

  const findings = cluster.query({ type: 'findings' }).findings.filter(({ verdict }) => verdict !== 'notSimulated');
  const found = cases.map(([container], index) => {
    const ofCase = findings.filter(({ subject }) => subject.name === `case-${index}`);
    return [container, ofCase.map(({ verdict, cause, symptom }) => `${verdict} ${cause?.code ?? symptom?.code}`).join()];
  });
  expect(found).toEqual(cases);
  expect(findings[0]?.symptom?.message).toContain('exec: "--workers": executable file not found in $PATH');
});

describe('a success that rests on a guess', () => {
  test('says that it should run, and marks only the pods that are guessed', () => {
    const cluster = new DiagnosedCluster();
    expect(cluster.outcomeOf(fileOf(...WEB)).caption.assumed).toBeUndefined();

    expect(captionText(cluster.outcomeOf(fileOf(own({ command: ['serve-all'] }))))).toBe(
      'api should run: 1 pod is ready here. Wheelhouse does not run serve-all, and assumes that it keeps running.',
    );
    const marked = cluster.host.fullUpdate().pods.filter(({ isAssumed }) => isAssumed);
    expect(marked.map(({ workload }) => workload)).toEqual(['default/api']);
  });

  test('includes a probe that runs a program which is not simulated', () => {
    const container = { image: 'redis:7', ...probed('redis-benchmark', '-n', '1') };
    const outcome = new DiagnosedCluster().outcomeOf(fileOf(deployment('cache', { container })));
    expect(outcome.caption.assumed?.cause).toMatchObject({ code: 'assumedProbe', params: { program: 'redis-benchmark' } });
  });

  test('has one sentence and one note for twelve workloads', () => {
    const cluster = new DiagnosedCluster();
    const workloads = Array.from({ length: 12 }, (_, index) => own({ command: [`worker-${index}`] }, `part-${index}`));

    expect(captionText(cluster.outcomeOf(fileOf(...workloads)))).toMatch(/10 more should run\. .* the programs of 12 workloads work\.$/);
    expect(withOneGuessNote(cluster.findings).map(({ affected }) => affected.length)).toEqual([11]);
  });
});

describe('an Ingress without a controller', () => {
  const annotated = { ...ingress({}), metadata: { name: 'menu', annotations: { 'kubernetes.io/ingress.class': 'gce' } } };

  test.each([ingress({}), ingress({ ingressClassName: 'alb' }), annotated])('is a note whose command makes it work: %j', async (entry) => {
    const student = new Student();
    await student.apply(yamlOf(...WEB, entry));
    expect(student.findings).toMatchObject([{ verdict: 'note', symptom: { code: 'ingressUntaken' } }]);

    await student.enter(student.findings[0]!.remedyCommand!);
    expect(student.findings).toEqual([]);
    expect(await student.type('curl http://172.18.0.2/')).toContain('Welcome to nginx');
  });

  test('hides no fault of its own', () => {
    const cluster = new DiagnosedCluster();
    expect(cluster.outcomeOf(fileOf(...WEB, ingress({}, 81)))).toMatchObject({
      result: 'problem',
      caption: { cause: { code: 'ingressPort' } },
    });
  });
});

test.each([
  ['an Ingress without a controller', ingress({}), undefined],
  ['a Service that selects nothing', service('stray', 80, 'meun'), 1],
  ['a workload that crashes', deployment('other', { container: { image: 'busybox:1.36', command: ['false'] } }), 1],
])('a good rollout is the result, beside %s from before', (_, older, openProblems) => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(fileOf(...WEB, older));
  const { result, caption } = cluster.outcomeOf(apply(yamlOf(...WEB, older).replace('nginx:1.27', 'nginx:1.28')));

  expect([result, caption.code, caption.openProblems]).toEqual(['done', 'doneUpdated', openProblems]);
});

test('a request is the result, also if a read on its line is delivered with it', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(fileOf(...WEB));
  cluster.host.handle({ type: 'input', input: { type: 'kubectl', args: ['get', 'pods'], files: [], looks: true } });

  const outcome = cluster.outcomeOf({ type: 'kubectl', program: 'curl', args: ['http://172.18.0.2:30999'], files: [], looks: true });
  expect(outcome.caption.code).toMatch(/^request_/);
});

describe('a setting without the effect that its author expects', () => {
  test('a DaemonSet names the tainted node that it leaves out', () => {
    const cluster = new DiagnosedCluster();
    cluster.outcomeOf('taint node node-1 reserved:NoSchedule');
    const outcome = cluster.outcomeOf(fileOf(object('apps/v1', 'DaemonSet', { spec: REPLICATED })));
    expect(captionText(outcome)).toContain('leaves out node-1: it does not tolerate the taint reserved');
  });

  test('a priority preempts nothing under a full quota', () => {
    const cluster = new DiagnosedCluster();
    cluster.outcomeOf(fileOf(...FULL_QUOTA));
    expect(captionText(cluster.outcomeOf(fileOf(URGENT_WORKLOAD)))).toContain('their priority preempts nothing');
    expect(presentProblem(cluster.findings, [])).toMatchObject({ finding: { cause: { code: 'quotaBeforePriority' } } });
  });

  test('a headless Service maps no port', () => {
    const cluster = new DiagnosedCluster();
    const spec = { clusterIP: 'None', selector: SELECTOR.matchLabels, ports: [{ port: 8080, targetPort: 80 }] };
    const client = pod({ image: 'busybox:1.36', command: ['sleep', '3600'] }, {}, 'client');
    cluster.outcomeOf(fileOf(pod({}), object('v1', 'Service', { spec }), client));

    const outcome = cluster.outcomeOf('exec client -- wget -qO- -T 3 http://menu:8080');
    expect(captionText(outcome)).toContain('is headless, so port 8080 never becomes targetPort 80');
  });

  test('a rewrite to / loses the path', async () => {
    const student = new Student();
    const site = configured('menu', NGINX, { 'index.html': 'menu', 'look.css': 'h1 {}' }, { mountPath: '/usr/share/nginx/html' });
    const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name: 'menu', port: { number: 80 } } } }];
    const metadata = { name: 'menu', annotations: { 'nginx.ingress.kubernetes.io/rewrite-target': '/' } };
    await student.enter('minikube addons enable ingress');
    await student.apply(
      yamlOf(...site, service('menu', 80), { ...ingress({ defaultBackend: undefined, rules: [{ http: { paths } }] }), metadata }),
    );

    const outcomeOf = async (path: string) => {
      await student.type(`curl http://172.18.0.2${path}`);
      const reply = student.cluster.host.handle({ type: 'story', move: 'result', playing: false });
      return reply.type === 'update' ? captionText(reply.story!) : '';
    };
    expect(await outcomeOf('/look.css')).toContain('rewrite-target has replaced the whole path /look.css');
    expect(await outcomeOf('/')).not.toContain('rewrite');
  });
});

test('a liveness probe that kills a slow starter stays the cause between two kills', () => {
  const cluster = new PageCluster();
  const probe = { httpGet: { path: '/health', port: 9300 }, initialDelaySeconds: 40 };
  const slow = pod({ image: OWN, ports: [{ containerPort: 9300 }], livenessProbe: probe, readinessProbe: { ...probe, periodSeconds: 5 } });
  cluster.apply([{ ...slow, metadata: { name: 'menu', annotations: { 'wheelhouse.dev/behavior': 'ready-after=100s' } } }], 80);

  for (let step = 0; step < 20; step++) {
    const [finding] = cluster.query({ type: 'findings' }).findings;
    expect(finding?.cause).toMatchObject({ code: 'probeTooEarly', params: { probe: 'livenessProbe', seconds: 100 } });
    cluster.play(9);
  }
});

// Faults on the way from a client to a pod, each beside a sound variant.
import { describe, expect, test } from 'vitest';
import type { StoryFrame } from '#protocol/index.ts';
import { DiagnosedCluster } from './cluster.ts';
import { Student, configured, deployment, service, yamlOf } from './student.ts';
import { apply, captionFaults, captionText } from '../story.ts';

describe('a copy that keeps the label of another application', () => {
  const API = [deployment('api', { container: { image: 'astudent/api:v1', ports: [{ containerPort: 8000 }] } }), service('api', 8000)];
  const site = (label: string): object => deployment('site', { container: { image: 'astudent/site:v1' }, label });

  test('is one problem of the copied Deployment, which a label of its own cures', async () => {
    const student = new Student();
    await student.apply(yamlOf(...API, site('api'), service('site', 80, 'api')));
    expect(student.findings).toMatchObject([
      { verdict: 'problem', subject: { name: 'site' }, cause: { code: 'sharedLabel', params: { label: 'app=api', other: 'api' } } },
    ]);
    expect(student.findings[0]?.fix).toBeUndefined();

    await student.enter('kubectl delete deployment site');
    await student.apply(yamlOf(...API, site('site'), service('site', 80)));
    expect(student.findings).toEqual([]);
  });

  test('is a problem of a copied Service, whose Fix changes the selector and not the port', async () => {
    const student = new Student();
    await student.apply(yamlOf(...API, site('site'), service('site', 80, 'api')));
    expect(student.findings).toMatchObject([{ verdict: 'problem', cause: { code: 'selectorOfOther' }, fix: 'site' }]);

    await student.takeFix();
    expect(student.findings).toEqual([]);
  });

  test('is not seen in a canary of the same program', async () => {
    const student = new Student();
    await student.apply(yamlOf(...API, deployment('api-canary', { container: { image: 'astudent/api:v2' }, label: 'api' })));
    expect(student.findings).toEqual([]);
  });

  test('gets no Fix that moves the port away from pods which may listen there', async () => {
    const student = new Student();
    const visitor = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'site', labels: { app: 'api' } } };
    const text = yamlOf(
      API[0]!,
      { ...visitor, spec: { containers: [{ name: 'main', image: 'astudent/site:v1' }] } },
      service('front', 80, 'api'),
    );
    const moved = (manifest: string): string => manifest.replace('targetPort: 80\n', 'targetPort: 8000\n');
    await student.apply(text);
    expect(student.findings).toMatchObject([{ cause: { code: 'declaredPort' }, fix: 8000 }]);
    expect(student.isFix(student.findings[0]!, moved(text))).toBe(false);

    await student.enter('kubectl delete pod site');
    await student.apply(yamlOf(API[0]!, service('front', 80, 'api')));
    await student.takeFix();
    expect(student.findings).toEqual([]);
  });
});

describe('a page below a path of an Ingress', () => {
  const backend = { service: { name: 'recipes', port: { number: 80 } } };
  const ingress = (path: string, rewrite?: string): object => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name: 'recipes', annotations: { 'nginx.ingress.kubernetes.io/rewrite-target': rewrite } },
    spec: {
      ingressClassName: 'nginx',
      rules: [{ host: 'home.example', http: { paths: [{ path, pathType: 'ImplementationSpecific', backend }] } }],
    },
  });

  function withPage(html: string): DiagnosedCluster {
    const cluster = new DiagnosedCluster('ingress');
    const files = { 'index.html': html, 'site.css': 'h1 { color: green }' };
    const site = configured('recipes', { image: 'nginx:1.27' }, files, { mountPath: '/usr/share/nginx/html' });
    cluster.outcomeOf(apply(yamlOf(...site, service('recipes', 80), ingress('/kitchen(/|$)(.*)', '/$2'))));
    return cluster;
  }
  const visit = (cluster: DiagnosedCluster, path: string): StoryFrame =>
    cluster.outcomeOf({ type: 'visit', url: `http://home.example${path}` });

  test.each([
    ['<link rel="stylesheet" href="/site.css">', '/site.css'],
    ['<script type="module" src="/assets/index.js"></script>', '/assets/index.js'],
  ])('with %s lacks that file, until it has the whole host', (html, file) => {
    const cluster = withPage(html);
    const outcome = visit(cluster, '/kitchen/');
    expect(outcome.result).toBe('problem');
    expect(captionText(outcome)).toContain(`${file}, which lies outside its Ingress path /kitchen.`);
    expect(captionFaults([outcome])).toEqual([]);
    expect(cluster.findings).toMatchObject([{ subject: { kind: 'Ingress' }, cause: { code: 'ingressPageFiles', params: { file } } }]);
    expect(cluster.host.handle({ type: 'query', query: { type: 'browser' } })).toMatchObject({ page: { findings: cluster.findings } });

    cluster.outcomeOf(apply(yamlOf(ingress('/'))));
    expect(cluster.findings).toEqual([]);
    expect(visit(cluster, '/').result).not.toBe('problem');
  });

  test('is not blamed for links below that path, even to a file that is missing', () => {
    const cluster = withPage(
      '<link rel="stylesheet" href="/kitchen/site.css"><img src="pot.svg"><script src="//cdn.example/a.js"></script>',
    );
    expect(visit(cluster, '/kitchen/').result).not.toBe('problem');
    expect(cluster.findings).toEqual([]);
  });
});

test('nginx is no longer told to create the Service that it missed, once that exists', async () => {
  const student = new Student();
  const files = { 'default.conf': 'server { listen 80; location / { proxy_pass http://api:8000; } }' };
  await student.apply(yamlOf(...configured('proxy', { image: 'nginx:1.27' }, files, { mountPath: '/etc/nginx/conf.d' })));
  await student.type('kubectl create service clusterip other --tcp=8000');
  expect(student.findings).toMatchObject([{ cause: { code: 'processUpstream' } }]);

  student.cluster.apply([deployment('api', { container: { image: 'astudent/api:v1' } }), service('api', 8000)], 1);
  const ofProxy = (): readonly unknown[] => student.findings.filter(({ subject }) => subject.name === 'proxy');
  expect(ofProxy()).toMatchObject([{ symptom: { code: 'retryPending' }, cause: undefined }]);

  while (!student.cluster.kubectl('get pods -l app=proxy').includes('1/1')) student.cluster.play(5);
  expect(ofProxy()).toEqual([]);
});

describe('a second port that the pod declares', () => {
  async function withServer(container: object): Promise<Student> {
    const student = new Student();
    const ports = [
      { name: 'web', containerPort: 9898 },
      { name: 'rpc', containerPort: 9500 },
    ];
    const spec = {
      selector: { app: 'twin' },
      ports: ports.map(({ name, containerPort }) => ({ name, port: containerPort, targetPort: name })),
    };
    const twin = deployment('twin', { container: { image: 'ghcr.io/stefanprodan/podinfo:6.7.0', ports, ...container } });
    await student.apply(yamlOf(twin, { ...service('twin', 80), spec }));
    return student;
  }

  test.each([
    { command: ['./podinfo', '--port=9898', '--grpc-port=9500'] },
    { command: ['./podinfo', '--port-metrics', '9500'] },
    { env: [{ name: 'PODINFO_GRPC_PORT', value: '9500' }] },
  ])('is open with %j', async (container) => {
    expect((await withServer(container)).findings).toEqual([]);
  });

  test('is noted if nothing opens it, without a Fix that sends it to the first', async () => {
    const { findings } = await withServer({ command: ['./podinfo', '--port=9898'] });
    expect(findings).toMatchObject([{ verdict: 'note', cause: { code: 'targetPort' } }]);
    expect(findings[0]?.fix).toBeUndefined();
  });
});

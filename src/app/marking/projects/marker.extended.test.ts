import { expect, test } from 'vitest';
import type { ProjectCheck } from '#protocol/review.ts';
import { hostDriver } from '#server/host-driver.ts';
import { type ProjectTexts, edited, soundProject, studentProject } from '#testing/project-class.ts';
import { ProjectMarker } from './marker.ts';
import { DEFAULT_RUBRIC } from './rubric.ts';

const SOUND = soundProject();
const WITHOUT_TRIALS = DEFAULT_RUBRIC.slice(0, 12).map(({ check }) => check);
const createDriver = () => ({ ...hostDriver(), close() {} });
const projectOf = (texts: ProjectTexts) => ({ files: Object.entries(texts).map(([name, text]) => ({ name: `shop/${name}`, text })) });
const without = (...names: string[]) =>
  Object.fromEntries(Object.entries(SOUND).filter(([name]) => !names.some((each) => name.includes(each))));

/** Lists the items that are not met, as in `missed probes noProbe k8s/api.yaml:15`. */
async function faultsOf(texts: ProjectTexts, checks: readonly ProjectCheck[] = WITHOUT_TRIALS) {
  const rubric = DEFAULT_RUBRIC.filter(({ check }) => checks.includes(check));
  const marks = await new ProjectMarker(rubric, createDriver).mark(projectOf(texts));
  if (typeof marks === 'string') return marks;
  return marks.items.flatMap(({ verdict, check, reason, weakness, place }) =>
    verdict === 'met' ? [] : `${verdict} ${check} ${weakness?.code ?? reason.code}${place ? ` ${place.file.slice(5)}:${place.line}` : ''}`,
  );
}

test('a sound project meets every item', async () => {
  expect(await faultsOf(SOUND, [...WITHOUT_TRIALS, 'data', 'update', 'drain'])).toEqual([]);
});

test('a missing probe and an emptyDir cost the items that their trials fail', async () => {
  expect(await faultsOf(studentProject(1), ['probes', 'update'])).toMatchInlineSnapshot(`
    [
      "missed probes noProbe k8s/api.yaml:15",
      "missed update noReadinessProbe k8s/api.yaml:15",
    ]
  `);
  expect(await faultsOf(studentProject(2), ['data', 'drain'])).toMatchInlineSnapshot(`
    [
      "missed data dataNotOnClaim k8s/database.yaml:24",
      "missed drain dataNotKept k8s/database.yaml:27",
    ]
  `);
});

test('a claim that is bound to a hostPath is left to the teacher, also if its database never starts', async () => {
  const disk = 'storageClassName: manual, accessModes: [ReadWriteOnce]';
  const text = `{ apiVersion: v1, kind: PersistentVolume, metadata: { name: data }, spec: { ${disk}, capacity: { storage: 1Gi }, hostPath: { path: /mnt } } }
---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { ${disk}, resources: { requests: { storage: 1Gi } } } }
---
apiVersion: v1
kind: Pod
metadata: { name: db }
spec:
  containers: [{ name: db, image: mongo:7, envFrom: [{ secretRef: { name: absent } }], volumeMounts: [{ name: data, mountPath: /data/db }] }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
`;
  expect(await faultsOf({ 'k8s/db.yaml': text }, ['data'])).toEqual(['undecided data hostPathClaim k8s/db.yaml:9']);
});

test('every container includes a sidecar among the init containers, but no other init container', async () => {
  const withInit = (fields: string) =>
    edited(
      SOUND,
      'k8s/api.yaml',
      '      containers:',
      `      initContainers:\n        - {name: extra, image: busybox, ${fields}}\n      containers:`,
    );
  const checks = ['probes', 'resources'] as const;
  expect(await faultsOf(withInit('restartPolicy: Always, command: [sleep, infinity]'), checks)).toMatchInlineSnapshot(`
    [
      "missed probes noProbe k8s/api.yaml:15",
      "missed resources noResource k8s/api.yaml:15",
    ]
  `);
  expect(await faultsOf(withInit('command: [date]'), checks)).toEqual([]);
});

test('each slip costs only its own items', async () => {
  let project = edited(without('autoscaler'), 'k8s/api.yaml', /valueFrom: .*/, 'value: walnut');
  project = edited(project, 'k8s/policy.yaml', /ingress: .*/, 'ingress: [{}]');
  project = edited(project, 'k8s/settings.yaml', 'DB_HOST: db', 'DB_HOST: dbb');
  expect(await faultsOf(project)).toMatchInlineSnapshot(`
    [
      "missed noProblem cause k8s/settings.yaml:5",
      "missed reachable cause k8s/settings.yaml:5",
      "missed secrets plainPassword k8s/api.yaml:21",
      "missed autoscaler noAutoscaler",
      "missed networkPolicy notShielded k8s/policy.yaml:5",
    ]
  `);
});

test('a refused workload is still reviewed as it is written', async () => {
  const project = edited(edited(SOUND, 'k8s/api.yaml', 'replicas: 2', 'replicas: two'), 'k8s/api.yaml', / +livenessProbe.*\n/, '');
  expect(await faultsOf(project)).toMatchInlineSnapshot(`
    [
      "missed applies refused k8s/api.yaml:7",
      "missed ready refusedObject k8s/api.yaml:1",
      "missed noProblem refusedObject k8s/api.yaml:7",
      "missed reachable refusedObject k8s/api.yaml:7",
      "missed probes noProbe k8s/api.yaml:15",
    ]
  `);
});

test('an image with a placeholder has a stand-in, and what depends on an add-on or another cluster is undecided', async () => {
  const checks = ['applies', 'ready', 'probes', 'update'] as const;
  const monitor = 'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: api}\n';
  const templated = edited({ ...SOUND, 'k8s/monitor.yaml': monitor }, 'k8s/api.yaml', 'shop/api:v1', '${REGISTRY}/api');
  expect(await faultsOf(templated, checks)).toMatchInlineSnapshot(`
    [
      "undecided applies unknownKind k8s/monitor.yaml:2",
    ]
  `);

  const pinned = edited(
    SOUND,
    'k8s/database.yaml',
    '      volumes:',
    '      nodeSelector: {kubernetes.io/hostname: minikube}\n      volumes:',
  );
  expect(await faultsOf(pinned, ['ready', 'data'])).toMatchInlineSnapshot(`
    [
      "undecided ready ownCluster k8s/database.yaml:25",
    ]
  `);
});

test.each([
  ['metallb.io/v1beta1', 'IPAddressPool', 'missed'],
  ['networking.istio.io/v1', 'VirtualService', 'missed'],
  ['bitnami.com/v1alpha1', 'SealedSecret', 'missed'],
  ['argoproj.io/v1alpha1', 'Rollout', 'undecided'],
])('beside a %s %s, too few workloads are %s', async (apiVersion, kind, verdict) => {
  const object = `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: extra}\n`;
  const faults = await faultsOf({ ...without('api', 'ingress'), 'k8s/extra.yaml': object }, ['ready']);
  expect(faults).toEqual([expect.stringContaining(`${verdict} ready`)]);
});

test('a policy of a network plugin is left to the teacher', async () => {
  const policy = 'apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: db}\n';
  expect(await faultsOf({ ...SOUND, 'k8s/policy.yaml': policy }, ['networkPolicy'])).toEqual([expect.stringContaining('undecided')]);
});

test('an operator’s object is undecided, and excuses neither another mistake nor a near miss', async () => {
  const checks = ['applies', 'noProblem'] as const;
  const spark = 'apiVersion: sparkoperator.k8s.io/v1beta2\nkind: SparkApplication\nmetadata: {name: totals}\n';
  expect(await faultsOf({ ...without('settings'), 'k8s/totals.yaml': spark }, checks)).toEqual([
    'undecided applies unknownKind k8s/totals.yaml:2',
    expect.stringContaining('missed noProblem'),
  ]);

  const misspelt = edited(edited(SOUND, 'k8s/policy.yaml', 'k8s.io', 'k8.io'), 'k8s/ingress.yaml', 'nginx', 'ngnix');
  expect(await faultsOf(misspelt, checks)).toEqual(checks.map((check) => expect.stringContaining(`missed ${check}`)));
});

test('a login that fails on the invented value of a Secret costs no mark', async () => {
  const project = edited(
    { ...without('secret'), 'README.md': 'kubectl apply -f secret.yaml' },
    'k8s/database.yaml',
    /valueFrom: .*/,
    'value: walnut',
  );
  const checks = ['noProblem', 'reachable', 'update'] as const;
  expect(await faultsOf(project, checks)).toEqual(checks.map((check) => expect.stringContaining(`undecided ${check}`)));
});

test('a broken call is undecided if it was read from a folder that is only a guess', async () => {
  const withSource = (folder: string) => ({
    ...edited(SOUND, 'k8s/settings.yaml', '  DB_HOST: db\n', ''),
    [`${folder}/Dockerfile`]: 'FROM eclipse-temurin:21\n',
    [`${folder}/pom.xml`]: '<project/>',
    [`${folder}/src/main/resources/application.properties`]: 'spring.datasource.url=jdbc:postgresql://dbb:5432/postgres\n',
  });
  expect(await faultsOf(withSource('api'), ['noProblem'])).toMatchInlineSnapshot(`
    [
      "missed noProblem cause api/src/main/resources/application.properties:1",
    ]
  `);
  const local = edited(withSource('api'), 'k8s/api.yaml', 'shop/api:v1', 'shop-api:v1');
  expect(await faultsOf(local, ['noProblem'])).toEqual([expect.stringContaining('missed noProblem cause api/src')]);
  expect(await faultsOf(withSource('ledger'), ['noProblem'])).toEqual([
    'undecided noProblem guessedCall ledger/src/main/resources/application.properties:1',
  ]);
});

test('a workload that a placeholder keeps out of the cluster costs nothing through the Service that misses it', async () => {
  const project = edited(SOUND, 'k8s/api.yaml', 'replicas: 2', 'replicas: ${REPLICAS}');
  const faults = (await faultsOf(project)) as string[];
  expect(faults.map((fault) => fault.split(' ', 3).join(' '))).toEqual(
    ['applies', 'ready', 'noProblem', 'reachable'].map((check) => `undecided ${check} placeholder`),
  );
});

test('takes the steps of the README, loads a local image, and stands in for a cloud’s class', async () => {
  const readme = '```sh\nkubectl create secret generic login \\\n  --from-literal=password=<yours> -n shop\nrm -rf /\n```\n';
  let project = edited({ ...without('secret', 'namespace'), 'README.md': readme }, 'k8s/api.yaml', 'shop/api:v1', 'shop-api:v1');
  project = edited(project, 'k8s/database.yaml', '  accessModes', '  storageClassName: gp2\n  accessModes');
  expect(await faultsOf(project)).toEqual([]);
});

test('the README’s command creates a Secret whose manifest holds only a placeholder', async () => {
  const project = {
    ...without('secret'),
    'k8s/secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: login, namespace: shop}\ndata:\n  password: REPLACE_ME\n',
    'README.md': 'kubectl create secret generic login --from-literal=password="<password>"\n',
  };
  expect(await faultsOf(project)).toEqual(['undecided applies placeholder k8s/secret.yaml:1']);
});

test('an item on which two overlays differ is undecided, unless the README names one', async () => {
  const base = without('autoscaler');
  const project = {
    ...base,
    'k8s/kustomization.yaml': `resources: [${Object.keys(base).join().replaceAll('k8s/', '')}]\n`,
    'dev/kustomization.yaml': 'resources: [../k8s]\n',
    'prod/kustomization.yaml': 'resources: [../k8s, autoscaler.yaml]\n',
    'prod/autoscaler.yaml': SOUND['k8s/autoscaler.yaml']!,
  };
  const checks = ['probes', 'autoscaler'] as const;
  expect(await faultsOf(project, checks)).toEqual(['undecided autoscaler waysDiffer']);
  expect(await faultsOf({ ...project, 'README.md': 'Run `kubectl apply -k dev`.' }, checks)).toEqual(['missed autoscaler noAutoscaler']);
});

test('a chart is installed in its own namespace, and is reviewed even if a dependency cannot be downloaded', async () => {
  const templates = Object.fromEntries(Object.entries(SOUND).map(([name, text]) => [name.replace('k8s', 'templates'), text]));
  const chart = edited(
    { ...templates, 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
    'templates/api.yaml',
    '  namespace: shop\n',
    '',
  );
  expect(await faultsOf(chart)).toEqual([]);

  const dependent = edited(
    chart,
    'Chart.yaml',
    'name:',
    'dependencies:\n  - {name: redis, version: 19.0.0, repository: "https://charts.example"}\nname:',
  );
  expect(await faultsOf(dependent, ['applies', 'ready', 'probes', 'ingress'])).toEqual([
    'undecided applies notApplied',
    'undecided ready notApplied',
  ]);
});

test('a field of a kustomization that is not simulated is left to the teacher', async () => {
  const project = { ...SOUND, 'k8s/kustomization.yaml': 'resources: [api.yaml]\nsortOptions: { order: fifo }\n' };
  expect(await faultsOf(project, ['applies'])).toEqual(['undecided applies notApplied']);
});

test('an item that does not apply says so', async () => {
  const site = edited(without('database', 'secret', 'policy'), 'k8s/api.yaml', /envFrom[^]*?key: password\}\}/, '');
  const rubric = DEFAULT_RUBRIC.filter(({ check }) => check === 'secrets' || check === 'data');
  expect(await new ProjectMarker(rubric, createDriver).mark(projectOf(site))).toMatchObject({
    items: [
      { verdict: 'met', reason: { code: 'noPasswords' } },
      { verdict: 'met', reason: { code: 'noData' } },
    ],
  });
});

test('the data of a Redis that is the only store and has no volume is undecided', async () => {
  const redis = 'apiVersion: v1\nkind: Pod\nmetadata: {name: store}\nspec:\n  containers:\n    - {name: redis, image: "redis:7"}\n';
  expect(await faultsOf({ 'k8s/redis.yaml': redis }, ['data'])).toEqual(['undecided data mayBeCache k8s/redis.yaml:6']);
});

const debugPod = (fields = '') => `apiVersion: v1
kind: Pod
metadata: {name: debug, labels: {app: debug}}
spec: {containers: [{name: main, image: busybox, command: [sleep, infinity]}], ${fields}}
`;

test('what only a debug pod would cost is undecided', async () => {
  const project = { ...SOUND, 'k8s/a-debug.yaml': debugPod() };
  expect(await faultsOf(project, ['namespace', 'probes', 'resources', 'drain'])).toEqual([
    expect.stringContaining('undecided namespace mayBeTestPod k8s/a-debug.yaml'),
    expect.stringContaining('undecided probes mayBeTestPod k8s/a-debug.yaml'),
    expect.stringContaining('undecided resources mayBeTestPod k8s/a-debug.yaml'),
    expect.stringContaining('undecided drain noOwner k8s/a-debug.yaml'),
  ]);

  const pending = { ...SOUND, 'k8s/a-debug.yaml': debugPod('volumes: [{name: data, persistentVolumeClaim: {claimName: absent}}]') };
  expect(await faultsOf(pending, ['drain'])).toEqual([expect.stringContaining('undecided drain mayBeTestPod')]);
});

test('a debug pod hides no other miss, and counts if it is alone or has a Service', async () => {
  const pod = { 'k8s/a-debug.yaml': debugPod() };
  const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: debug}\nspec: {selector: {app: debug}, ports: [{port: 80}]}\n';
  const ownMiss = ['missed probes noProbe k8s/a-debug.yaml:4'];
  expect(await faultsOf({ ...pod, ...studentProject(1) }, ['probes'])).toEqual(['missed probes noProbe k8s/api.yaml:15']);
  expect(await faultsOf(pod, ['probes'])).toEqual(ownMiss);
  expect(await faultsOf({ ...SOUND, ...pod, 'k8s/service.yaml': service }, ['probes'])).toEqual(ownMiss);
});

test.each(['postgres', 'shop.rds.amazonaws.com'])('the data of an absent database at %s is undecided', async (host) => {
  const project = edited(without('database', 'policy'), 'k8s/settings.yaml', 'DB_HOST: db', `DB_HOST: ${host}`);
  expect(await faultsOf(project, ['data'])).toEqual([expect.stringContaining('undecided data absentDatabase k8s/api.yaml')]);
});

test('a chart that repeats the manifests under longer names is an alternative', async () => {
  const pod = (name: string, image: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n    - name: main\n      image: ${image}\n`;
  const stepsWith = async (web: string, store: string) => {
    const project = projectOf({
      'k8s/web.yaml': pod('web', 'nginx:1.27'),
      'k8s/store.yaml': pod('store', 'redis:7'),
      'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'chart/templates/web.yaml': pod(web, 'nginx:1.27'),
      'chart/templates/store.yaml': pod(store, 'redis:7'),
    });
    const marks = await new ProjectMarker(DEFAULT_RUBRIC.slice(0, 1), createDriver).mark(project);
    return typeof marks === 'string' ? marks : marks.steps;
  };
  expect(await stepsWith('web-helm', 'store-helm')).toEqual([expect.stringContaining('kubectl apply')]);
  expect(await stepsWith('docs', 'queue')).toEqual([expect.stringContaining('kubectl apply'), expect.stringContaining('helm install')]);
});

test('a tier that only a CronJob calls is not reached by a visit', async () => {
  const tier = (name: string, image: string, port: number, type: string) => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {containers: [{name: main, image: "${image}"}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {type: ${type}, selector: {app: ${name}}, ports: [{port: ${port}}]}
`;
  const job = `
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: main, image: shop/report:v1, env: [{name: REDIS_URL, value: "redis://store:6379"}]}]
`;
  const project = {
    'k8s/web.yaml': tier('web', 'nginx:1.27', 80, 'NodePort'),
    'k8s/store.yaml': tier('store', 'redis:7', 6379, 'ClusterIP'),
    'k8s/job.yaml': job,
  };
  expect(await faultsOf(project, ['reachable'])).toEqual([expect.stringContaining('missed reachable notReached k8s/store.yaml')]);
});

test('a project beyond a limit, or one that breaks the simulator, does not affect the next', async () => {
  const drivers = [{ ...createDriver(), open: () => Promise.reject(new Error('crashed')) }];
  const marker = new ProjectMarker(DEFAULT_RUBRIC.slice(0, 2), () => drivers.pop() ?? createDriver());
  const maps = Array.from({ length: 301 }, (_, index) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: map${index}}\n`).join('---\n');

  expect(await marker.mark(projectOf(SOUND))).toBe('notSimulated');
  expect(await marker.mark(projectOf(edited(SOUND, 'k8s/api.yaml', 'replicas: 2', 'replicas: 50000')))).toBe('tooManyPods');
  expect(await marker.mark(projectOf({ 'large.yaml': `${maps}# ${'x'.repeat(5_000_000)}` }))).toBe('tooLarge');
  expect(await marker.mark(projectOf({ 'maps.yaml': maps }))).toBe('tooManyObjects');
  expect(await marker.mark(projectOf(SOUND))).toMatchObject({ items: [{ verdict: 'met' }, { verdict: 'met' }] });
  expect(await marker.mark(projectOf(without('database', 'policy')))).toMatchObject({
    items: [{}, { reason: { code: 'tooFewWorkloads' } }],
  });
});

test('a route of a mesh leaves the entrance undecided, also in a folder that is left out', async () => {
  const route = 'apiVersion: networking.istio.io/v1\nkind: VirtualService\nmetadata: {name: site}\n';
  expect(await faultsOf({ ...without('ingress'), 'mesh/route.yaml': route }, ['reachable', 'ingress'])).toEqual([
    'undecided reachable unknownKind',
    'undecided ingress unknownKind',
  ]);
});

const TEST_POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: try}\nspec: {containers: [{name: try, image: busybox}]}\n';
const withApiField = (field: string) => edited(without('ingress', 'autoscaler'), 'k8s/api.yaml', /ports: .*/, `$&\n          ${field}`);

test.each([
  ['a test pod', 'undecided', { ...without('ingress', 'autoscaler'), 'k8s/try.yaml': TEST_POD }],
  ['args for an unknown entrypoint', 'undecided', withApiField('args: [sh, -c, date]')],
  ['a command', 'missed', withApiField('command: [sh, -c, date]')],
])('an exit because of %s is %s', async (_, verdict, project) => {
  expect(await faultsOf(project, ['noProblem'])).toEqual([expect.stringContaining(`${verdict} noProblem`)]);
});

const server = (image: string) =>
  SOUND['k8s/api.yaml']!.replace(/image: [^]*(?=---)/, `image: ${image}\n`).replace('port: 8080', 'port: 7000');
const withVolume = (source: string) =>
  server('shop/api:v1').replace(
    '---',
    `          volumeMounts: [{name: files, mountPath: /files}]\n      volumes: [{name: files, ${source}}]\n---`,
  );
const LOCAL_DISK = `---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  storageClassName: fast
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  local: {path: /srv/fast}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk, namespace: shop}
spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;
const BY_HAND = '# First: kubectl create configmap pages --from-file=html\n';

test.each([
  ['a further port of Jaeger', 'undecided', server('jaegertracing/all-in-one:1.60')],
  ['a wrong port of nginx', 'missed', server('nginx:1.27')],
  ['a directory on the author’s node', 'undecided', withVolume('persistentVolumeClaim: {claimName: disk}') + LOCAL_DISK],
  ['a ConfigMap that a comment tells how to create', 'undecided', BY_HAND + withVolume('configMap: {name: pages}')],
  ['another missing ConfigMap', 'missed', BY_HAND + withVolume('configMap: {name: fonts}')],
])('%s is %s', async (_, verdict, text) => {
  expect(await faultsOf({ 'api.yaml': text }, ['applies', 'noProblem'])).toEqual([expect.stringContaining(`${verdict} noProblem`)]);
});

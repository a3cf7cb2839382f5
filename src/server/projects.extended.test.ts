import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createProjectAssignment, formatProjectAssignment } from '#app/marking/projects/rubric.ts';
import { edited, soundProject, studentProject, zipOf } from '#testing/project-class.ts';
import { markHandIns } from './mark-cli.ts';
import { runTrials } from './trial-cli.ts';

const root = mkdtempSync(join(tmpdir(), 'wheelhouse-projects-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(folder: string, files: Record<string, string | Uint8Array>): string {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, folder, name)), { recursive: true });
    writeFileSync(join(root, folder, name), content);
  }
  return join(root, folder);
}

async function run(command: typeof runTrials, ...args: string[]) {
  const said = { stdout: '', stderr: '' };
  const to = (stream: keyof typeof said) => ({ write: (text: string) => (said[stream] += text) });
  const code = await command(['--lang', 'en', ...args], to('stdout'), to('stderr'));
  return { code, ...said };
}

const POD = `# A pod that nothing replaces.
apiVersion: v1
kind: Pod
metadata:
  name: lonely
spec:
  containers:
    - {name: web, image: nginx:1.27}
`;

const TEMPLATE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: web
          image: nginx:1.27
`;

test('trial prints only JSON, with the cause in the project’s folder, for a folder, a ZIP archive and a file', async () => {
  const folder = write('lonely', { 'k8s/pod.yaml': POD });
  const archive = join(write('packed', { 'lonely.zip': zipOf({ 'lonely-main/k8s/pod.yaml': POD }) }), 'lonely.zip');

  for (const [path, file] of [
    [folder, 'k8s/pod.yaml'],
    [archive, 'k8s/pod.yaml'],
    [join(folder, 'k8s/pod.yaml'), 'pod.yaml'],
  ] as const) {
    const { code, stdout, stderr } = await run(runTrials, '--json', path);
    expect([code, stderr]).toEqual([1, '']);
    expect(JSON.parse(stdout).trials[0]).toMatchObject({
      kind: 'deletePod',
      target: 'lonely',
      result: 'failed',
      dataLost: false,
      cause: { file, line: 3 },
    });
  }
});

test('trial follows a chart’s field to its value, and exits with 0 if nothing fails', async () => {
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: site\nversion: 1.0.0\n',
    'values.yaml': '# Pods\nreplicas: 1\n',
    'templates/web.yaml': TEMPLATE,
  };
  const { code, stdout } = await run(runTrials, write('site', files));
  expect(stdout).toContain('helm install site ./site');
  expect(stdout).toMatch(/recovered +A pod of site is deleted[^]*values\.yaml:2: site has one replica/);
  expect(code).toBe(0);
});

test('trial exits with 1 for a mistake, and names its line', async () => {
  const broken = edited(soundProject(), 'k8s/settings.yaml', 'DB_HOST: db', 'DB_HOST: dbb');
  const { code, stdout } = await run(runTrials, '--json', write('broken', broken));
  const { trials, findings } = JSON.parse(stdout);
  expect([code, findings[0]]).toMatchObject([1, { verdict: 'problem', file: 'k8s/settings.yaml', line: 5 }]);
  expect(trials[0]).toMatchObject({ result: 'notRun', cause: null });

  const refused = await run(runTrials, write('refused', { 'pod.yaml': POD.replace('containers', 'container') }));
  expect([refused.code, refused.stdout]).toEqual([1, expect.stringContaining('pod.yaml:7: problem')]);
});

const served = (name: string, app: string): string => `${POD.replace('lonely', `${name}\n  labels: {app: ${app}}`)}---
apiVersion: v1
kind: Service
metadata: {name: ${app}}
spec: {type: NodePort, selector: {app: ${app}}, ports: [{port: 80}]}
`;

test('trial and the marks blame each refused object, whatever its name, and not the Service that misses it', async () => {
  const reader = served('reader', 'c').replace('1.27', '1.27, envFrom: [{secretRef: {name: db}}]');
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {key: open-sesame}\n';
  const files = { 'a.yaml': served('Wheelhouse', 'a'), 'b.yaml': served('Shop', 'b'), 'c.yaml': `${secret}---\n${reader}` };
  const folder = write('capitals/ann', files);
  const refusal = { verdict: 'problem', line: 5, message: expect.stringMatching(/^Use only lower-case/) as string };

  expect(JSON.parse((await run(runTrials, folder, '--json')).stdout)).toMatchObject({
    findings: [
      { ...refusal, file: 'a.yaml' },
      { ...refusal, file: 'b.yaml' },
      { file: 'c.yaml', line: 4 },
    ],
    notRunBecause: 'Secret db could not be applied.',
  });

  const { stdout, stderr } = await run(markHandIns, '--projects', dirname(folder), '--lang', 'zh-CN');
  expect(stdout + stderr).toContain('小写');
  expect(stdout + stderr).not.toContain('app=a');
});

test('trial takes no word of an error for a placeholder, and names the template that fails', async () => {
  const pasted = await run(runTrials, write('pasted', { 'pod.yaml': POD.replace('apiVersion: ', 'apiVersion:\u00A0') }));
  expect([pasted.code, pasted.stdout]).toEqual([
    1,
    expect.stringMatching(/problem: Line 2 has a character that only looks like a space.* It was refused/),
  ]);

  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: site\nversion: 1.0.0\n',
    'templates/web.yaml': TEMPLATE.replace('replicas }}', 'web.replicas }}'),
  };
  expect((await run(runTrials, write('unrendered', files))).stdout).toContain('templates/web.yaml:6: problem');
});

test.each([
  ['damaged.zip', zipOf({ 'pod.yaml': POD }).slice(0, 60), 'damaged'],
  ['report.txt', 'My report', 'no manifest'],
  ['empty.yaml', '', 'no manifest'],
])('trial exits with 2 for %s', async (name, content, reason) => {
  const said = await run(runTrials, '--json', join(write('unreadable', { [name]: content }), name));
  expect(said).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(reason) });
});

test('mark --projects writes the table, the summary, the reasons and the gradebook of Canvas', async () => {
  const assignment = createProjectAssignment('Final', [
    { check: 'applies', points: 2 },
    { check: 'probes', points: 3 },
  ]);
  const monitor = 'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: api}\n';
  const uploads = {
    'ada_11_901_shop.zip': zipOf(studentProject(0)),
    '=bob_12_902_shop.zip': zipOf(studentProject(1)),
    'cy_13_903_shop.zip': zipOf({ ...studentProject(0), 'k8s/monitor.yaml': monitor }),
    'dee_14_904_report.pdf': '%PDF',
  };
  const folder = write('class', { 'export.zip': zipOf(uploads), 'final.json': formatProjectAssignment(assignment) });
  const [archive, rubric, canvas, reasons] = ['export.zip', 'final.json', 'canvas.csv', 'reasons.csv'].map((name) => join(folder, name));
  const { code, stdout, stderr } = await run(
    markHandIns,
    '--projects',
    archive!,
    '--assignment',
    rubric!,
    '--canvas',
    canvas!,
    '--reasons',
    reasons!,
  );

  expect(code).toBe(0);
  expect(stdout.trim().split('\r\n')).toMatchInlineSnapshot(`
    [
      ""Student number","Name","Applies","Probes","Total","Undecided","Out of","File","Remark","Comment"",
      ""","'=bob",2,0,2,0,5,"'=bob_12","",""",
      ""","ada",2,3,5,0,5,"ada_11","",""",
      ""","cy","?",3,3,2,5,"cy_13","Applies: ServiceMonitor needs an add-on that is not simulated. (k8s/monitor.yaml, line 2)",""",
      ""","dee","","","","","","dee_14","It has no manifest, kustomization or chart.",""",
    ]
  `);
  expect(stderr).toMatchInlineSnapshot(`
    "Marked 1 of 4
    Marked 4 of 4

    The most common weaknesses:
      1/3  Every container has a readiness and a liveness probe
          =bob: Container api of Deployment api has no readinessProbe.

    Without a total, because a mark is undecided or the work could not be marked: cy, dee.
    "
  `);
  expect(readFileSync(canvas!, 'utf8').trim().split('\r\n')).toMatchInlineSnapshot(`
    [
      "Student,"ID","SIS User ID","SIS Login ID","Section","Final"",
      ""Points Possible","","","","",5",
      ""'=bob","12","","","",2",
      ""ada","11","","","",5",
      ""cy","13","","","",""",
      ""dee","14","","","",""",
    ]
  `);
  expect(readFileSync(reasons!, 'utf8')).toContain('has no readinessProbe. (k8s/api.yaml, line 15)');
});

test('with --fail-on=avoidable, a stuck StatefulSet is no failure, but an avoidable loss or a run without trials is', async () => {
  const set = TEMPLATE.replace('Deployment', 'StatefulSet').replace('{{ .Release.Name }}', 'web').replace('{{ .Values.replicas }}', '1');
  const tried = (name: string, text: string) => run(runTrials, '--json', '--fail-on=avoidable', write(name, { 'app.yaml': text }));

  const { code, stdout } = await tried('stuck', set);
  expect(code).toBe(0);
  expect(JSON.parse(stdout).trials).toContainEqual(expect.objectContaining({ result: 'failed', avoidable: false }));
  expect((await tried('avoidable', POD)).code).toBe(1);
  expect((await tried('idle', set.replace('replicas: 1', 'replicas: 0'))).code).toBe(1);
});

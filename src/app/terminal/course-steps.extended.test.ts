// Steps of public courses that assume another kind of cluster, a real compiler or a real image.
import { beforeEach, describe, expect, it } from 'vitest';
import type { Finding } from '#protocol/diagnosis.ts';
import { PageTerminal } from '#testing/page-terminal.ts';
import { captionFaults, captionText } from '#testing/story.ts';
import { listFiles } from '#app/project/open/list-files.ts';
import { readFiles } from '#app/project/open/read-files.ts';

let terminal: PageTerminal;
beforeEach(() => {
  terminal = new PageTerminal();
});

const type = (line: string): Promise<string> => terminal.type(line);
const findings = (): readonly Finding[] => terminal.cluster.query({ type: 'findings' }).findings;

function open(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) terminal.files.set(name, text);
}

function lastCaption(): string {
  const inputIndex = terminal.cluster.host.save().inputs.length - 1;
  const { frame } = terminal.cluster.query({ type: 'outcome', inputIndex });
  expect(captionFaults([frame])).toEqual([]);
  return captionText(frame);
}

it('the cd hint takes no tag, namespace or release for a path', async () => {
  open({ 'apps/api/main.go': '', 'shop/charts/api/Chart.yaml': 'name: api\n', Dockerfile: 'FROM alpine\nRUN api\n' });
  for (const line of ['docker build -t api .', 'kubectl create configmap a -n api', 'helm status api', 'docker push api']) {
    expect(await type(line)).not.toContain('Go there first');
    expect(terminal.exitCode).not.toBe(0);
  }
  expect(await type('helm install api ./charts/api')).toContain('Go there first: cd shop\n');
});

it('a chart path without a leading dot gets the cd hint, and a chart of a repository does not', async () => {
  open({ 'shop/charts/api/Chart.yaml': 'name: api\n' });
  expect(await type('helm install api charts/api')).toContain('Go there first: cd shop\n');
  expect(await type('helm install db bitnami/postgresql')).not.toContain('Go there first');
});

it('a call to the port of a chart that was replaced by a web server is no problem', async () => {
  await type('helm repo add bitnami https://charts.bitnami.com/bitnami');
  await type('helm install db bitnami/postgresql');
  await type('kubectl run api --image=team/api:1 --env=DB_CONN=postgres://u:p@db-postgresql:5432/d');
  await type('sleep 30');

  const ofCall = findings().filter(({ subject }) => subject.name === 'api');
  expect(ofCall.map(({ verdict, cause, fix }) => [verdict, cause?.code, fix])).toEqual([['notSimulated', 'skippedStep', undefined]]);
});

it('tee copies its input to the standard error of a container', async () => {
  await type(`kubectl run once --image=busybox --restart=Never -- sh -c 'echo hi | tee /dev/stderr'`);
  await type('sleep 20');
  expect(await type('kubectl logs once')).toBe('hi\nhi\n');
});

it('a folder keeps the files without an extension that --from-file reads', async () => {
  const picked = ['lab/cm/city', 'lab/LICENSE'].map((path) => ({ path, blob: new Blob(['Ann Arbor']) }));
  expect(await readFiles(await listFiles(picked))).toMatchObject({ files: [{ name: 'lab/cm/city' }], skipped: 1 });
});

describe('docker build', () => {
  const goFile = (setting: string): string =>
    `FROM golang:1.16 AS builder\nWORKDIR /src\nCOPY main.go .\n${setting}\nRUN go build -o main .\nFROM alpine\nCOPY --from=builder /src/main /main\n`;
  const buildId = async (): Promise<string | undefined> => /writing image (\S+)/.exec(await type('docker build -t app .'))?.[1];

  it('needs go.mod only in module mode', async () => {
    for (const setting of ['RUN go env -w GO111MODULE=auto', 'RUN go env -w GO111MODULE=off', 'ENV GO111MODULE=auto']) {
      open({ 'main.go': 'package main\n', Dockerfile: goFile(setting) });
      expect(await type('docker build .')).toContain('FINISHED');
    }
    open({ Dockerfile: goFile('RUN go env -w GOPROXY=direct') });
    expect(await type('docker build .')).toContain('go.mod file not found');
  });

  it('gives another image only for changed source, in two stages', async () => {
    open({ 'main.go': 'package main\n', Dockerfile: goFile('ENV GO111MODULE=off') });
    const first = await buildId();
    expect(await buildId()).toBe(first);

    open({ 'main.go': 'package main // v2\n' });
    expect([first, undefined]).not.toContain(await buildId());
  });

  it.each([
    ['pnpm', 'RUN npm install -g pnpm && pnpm install\nWORKDIR /app/apps/api\nRUN pnpm build'],
    ['pnpm', 'RUN npm install -g pnpm && pnpm install && pnpm --filter api build\nRUN ls apps/api/dist/main.js'],
    ['yarn', 'RUN yarn\nRUN cd apps/api && yarn build\nRUN yarn workspace api build'],
    ['npm', 'RUN npm install\nRUN npm run build -w apps/api\nRUN cd apps/api && npm run build'],
  ])('builds a workspace of %s: %j', async (tool, steps) => {
    open({
      ...(tool === 'pnpm'
        ? { 'package.json': '{}', 'pnpm-workspace.yaml': 'packages: [apps/*]' }
        : { 'package.json': '{"workspaces": ["apps/*"]}' }),
      'apps/api/package.json': '{"name": "api", "scripts": {"build": "tsc"}, "devDependencies": {"typescript": "5"}}',
      Dockerfile: `FROM node:20-alpine\nWORKDIR /app\nCOPY . .\n${steps}\n`,
    });
    expect(await type('docker build .')).toContain('FINISHED');
  });

  it('accepts a project that is named by its folder', async () => {
    open({
      'Api/Api.csproj': '<Project/>',
      Dockerfile: 'FROM mcr.microsoft.com/dotnet/sdk:8.0\nWORKDIR /src\nCOPY . .\nRUN dotnet publish Api\n',
    });
    expect(await type('docker build .')).toContain('FINISHED');
  });
});

it.each([
  'kubectl config use-context minikube',
  'kubectl --context kind-kind get pods',
  'kubectl config set-context dev --cluster=docker-desktop --user=docker-desktop; kubectl config use-context dev; kubectl get pods',
])('another cluster’s name is refused with the command that helps: %s', async (line) => {
  const [, command = ''] = /hint: .*run: (.*)/.exec(await type(line)) ?? [];
  await type(command);
  await type(line.replace(/^.*; /, ''));
  expect(command).toContain('set-context');
  expect(terminal.exitCode).toBe(0);
});

describe('no red problem follows', () => {
  it.each(['', 'storageClassName: standard,'])('a refused add-on with a default class, for a claim with %j', async (named) => {
    const spec = `{${named} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;
    open({ 'claim.yaml': `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: ${spec}}` });
    await type('kubectl delete sc standard; microk8s enable hostpath-storage; kubectl apply -f claim.yaml; sleep 20');

    expect(findings()).toMatchObject([{ verdict: 'notSimulated', cause: { params: { effect: 'defaultClass' } } }]);
    await type('kubectl apply -f claim.yaml');
    expect(lastCaption()).toContain('Apply a default StorageClass');
  });

  it('a debug session whose last command failed', async () => {
    await type('kubectl run web --image=nginx; sleep 20; kubectl debug web --image=busybox -- ls /nothing; sleep 20');
    expect(await type('kubectl get pod web -o jsonpath={.status.ephemeralContainerStatuses[0].state.terminated.exitCode}')).toMatch(/^1/);
    expect(findings()).toEqual([]);
  });

  it('a replaced pod within its grace period', async () => {
    await type('kubectl create deployment box --image=busybox -- sleep 3600; sleep 20');
    terminal.cluster.input({ type: 'kubectl', args: ['delete', 'pod', '-l', 'app=box', '--wait=false'], files: [] });
    terminal.cluster.play(15);

    expect(findings()).toEqual([]);
    expect((await terminal.around.runReadOnly({ args: ['get', 'pods'], files: [] })).stdout).toContain('Terminating');
  });

  it('Invoke-Expression, which is named instead of a build that ran', async () => {
    open({ Dockerfile: 'FROM node:20\nRUN npm install -g pnpm\nRUN false\n' });
    await type('minikube docker-env | Invoke-Expression; docker build -t api .');
    await type('kubectl run api --image=api --image-pull-policy=Never; sleep 20');
    expect(findings()).toMatchObject([{ verdict: 'notSimulated', cause: { params: { step: 'Invoke-Expression' } } }]);
  });
});

describe('a stand-in', () => {
  it('says that it is the reason why its probes pass', async () => {
    const container = '{name: sise, image: quay.io/acme/simpleservice:0.5.0, livenessProbe: {httpGet: {path: /health, port: 9876}}}';
    open({ 'pod.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: badpod}, spec: {containers: [${container}]}}` });
    await type('kubectl apply -f pod.yaml');
    terminal.cluster.play(20);

    expect(lastCaption()).toContain('stand-in, so its probes pass');
    expect(findings()).toMatchObject([{ verdict: 'notSimulated', cause: { code: 'standInProbes' } }]);
  });

  it.each(['not-a-version', 'does-not-exist', 'bad-tag'])('is not pulled for the tag %s', async (tag) => {
    await type(`kubectl run web --image=ghcr.io/acme/shop:${tag}; sleep 20`);
    expect(findings()).toMatchObject([{ verdict: 'problem', symptom: { code: 'imageTag' } }]);
  });
});

// The steps of a project's README or script, typed as they are written.
import { beforeEach, describe, expect, it } from 'vitest';
import type { Finding } from '#protocol/diagnosis.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { PageTerminal } from '#testing/page-terminal.ts';
import { captionFaults, captionText } from '#testing/story.ts';

let terminal: PageTerminal;
beforeEach(() => {
  terminal = new PageTerminal();
});

const type = (line: string): Promise<string> => terminal.type(line);
const findings = (): readonly Finding[] => terminal.cluster.query({ type: 'findings' }).findings;

function open(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) terminal.files.set(`project/${name}`, text);
}

function lastOutcome(): StoryFrame {
  const inputIndex = terminal.cluster.host.save().inputs.length - 1;
  const { frame } = terminal.cluster.query({ type: 'outcome', inputIndex });
  expect(captionFaults([frame])).toEqual([]);
  return frame;
}

const app = (image: string, more = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: kiosk}
spec:
  selector: {matchLabels: {app: kiosk}}
  template:
    metadata: {labels: {app: kiosk}}
    spec: {containers: [{name: main, image: '${image}', ${more}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: kiosk}, spec: {type: NodePort, selector: {app: kiosk}, ports: [{port: 80}]}}
`;

const SITE = { 'index.html': '<h1>Kiosk</h1>\n', Dockerfile: 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/\n' };
const VISIT = 'sleep 20; curl -s $(minikube service kiosk --url)';

describe('a command that is typed above the project', () => {
  it.each([
    'kubectl apply -f k8s/app.yaml',
    'kubectl apply -f ./k8s/',
    'kubectl apply -k k8s',
    'kubectl create configmap page --from-file=page=index.html',
    './deploy.sh',
    'sudo bash deploy.sh',
    'cd k8s',
    'docker build -t kiosk:v1 .',
    'helm install kiosk ./chart',
  ])('says which cd it needs: %s', async (line) => {
    open({ ...SITE, 'k8s/app.yaml': app('nginx'), 'deploy.sh': '#!/bin/sh\n', 'chart/Chart.yaml': 'name: kiosk\n' });
    expect((await type(line)).match(/cd project\b.*/g)).toEqual(['cd project']);
  });

  it('has no hint for a file that is nowhere', async () => {
    open(SITE);
    expect(await type('kubectl apply -f k8s/app.yaml')).not.toContain('cd ');
  });
});

describe('a script', () => {
  it('runs by its first line, and finds its tools and its folder', async () => {
    const script = `#!/usr/bin/env bash
set -euo pipefail
cd "$(dirname "\${BASH_SOURCE[0]}")"
if ! command -v kubectl &> /dev/null; then echo "Install kubectl first."; exit 1; fi
which docker minikube mvn java > /dev/null
command -v terraform || echo "$(basename "$0" .sh): no terraform"
kubectl apply -f app.yaml`;
    open({ 'deploy.sh': script, 'app.yaml': app('nginx:1.27') });

    expect(await type('project/deploy.sh')).toBe('deploy: no terraform\ndeployment.apps/kiosk created\nservice/kiosk created\n');
    expect(await type('chmod -x project/deploy.sh; project/deploy.sh')).toContain('Permission denied');
  });

  it('gets other numbers from $RANDOM in each use and each container', async () => {
    open({
      'dice.yaml': `{apiVersion: batch/v1, kind: Job, metadata: {name: dice}, spec: {completions: 4, parallelism: 2, template: {spec: {
        restartPolicy: Never, containers: [{name: throw, image: 'busybox:1.36', command: [sh, -c, 'echo $RANDOM $((RANDOM))']}]}}}}`,
    });
    await type('kubectl apply -f project/dice.yaml; kubectl wait --for=condition=complete job/dice --timeout=120s');
    const readLogs = 'for p in $(kubectl get pods -l job-name=dice -o name); do kubectl logs $p; done';

    for (const line of [readLogs, 'for i in 1 2 3 4; do echo $RANDOM $((RANDOM)); done']) {
      const numbers = (await type(line)).trim().split(/\s+/).map(Number);
      expect(numbers.filter((number) => number >= 0 && number <= 32_767)).toHaveLength(8);
      expect(new Set(numbers).size).toBeGreaterThan(5);
    }
    expect(await type(readLogs)).toBe(await type(readLogs));
  });
});

describe('building into the cluster', () => {
  it.each([
    'eval $(minikube docker-env)\ndocker build -t kiosk:v1 .',
    'eval "$(minikube -p minikube docker-env)"\ndocker build -t draft .\ndocker tag draft kiosk:v1',
    'minikube image build -t kiosk:v1 .',
  ])('works with %j', async (build) => {
    open({ ...SITE, 'app.yaml': app('kiosk:v1'), 'deploy.sh': `#!/bin/bash\n${build}\nkubectl apply -f app.yaml\n` });
    await type('cd project; bash deploy.sh');

    expect(await type(VISIT)).toBe('<h1>Kiosk</h1>\n');
    expect(findings()).toEqual([]);
  });

  it('ends with docker-env --unset', async () => {
    open({ ...SITE, 'app.yaml': app('kiosk:v1') });
    await type('cd project; eval $(minikube docker-env); eval $(minikube docker-env -u); docker build -t kiosk:v1 .');
    await type('kubectl apply -f app.yaml; sleep 20');
    expect(findings()).toMatchObject([{ verdict: 'problem', symptom: { code: 'imageNotPushed' } }]);
  });

  it.each([
    ['./mvnw clean package', 'FROM eclipse-temurin:21\nCOPY target/*.jar app.jar\nEXPOSE 80\nCMD ["java", "-jar", "app.jar"]'],
    ['gradle build', 'FROM eclipse-temurin:21\nADD build/libs/kiosk-1.0.jar /app.jar\nEXPOSE 80\nCMD ["java", "-jar", "/app.jar"]'],
    ['npm ci && npm run build', 'FROM nginx:1.27\nCOPY dist/kiosk /usr/share/nginx/html'],
    ['make', 'FROM alpine\nCOPY bin/kiosk /kiosk\nEXPOSE 80\nCMD ["/kiosk"]'],
  ])('accepts the missing output of %s', async (tool, dockerfile) => {
    open({ ApiDockerfile: dockerfile, 'app.yaml': app('kiosk:v1') });
    const build = 'minikube image build -t kiosk:v1 -f ApiDockerfile .';
    expect(await type(`cd project; ${build}`)).toContain('cannot compile');

    expect(await type(`${tool} && ${build}`)).toMatch(/is skipped[^]*assumes that it made/);
    await type('kubectl apply -f app.yaml; sleep 30');
    expect(await type('kubectl get pods')).toMatch(/1\/1 +Running +0/);
    expect(findings().filter(({ verdict }) => verdict === 'problem')).toEqual([]);
  });

  it('still refuses a source file that is missing, and a tool that starts the program', async () => {
    open({ Dockerfile: 'FROM nginx:1.27\nCOPY nginx.conf /etc/nginx/' });
    expect(await type('cd project; npm run build; docker build .')).toContain('"/nginx.conf": not found');
    expect(await type('npm start')).toContain('npm is not simulated');
  });
});

describe('a failure after a step that did not run', () => {
  const secret = 'envFrom: [{secretRef: {name: kiosk-keys}}]';
  const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
    spec: {storageClassName: csi-hostpath-sc, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;

  it.each([
    ['docker compose build', app('kiosk:v1'), 'kiosk:v1'],
    ['mvn spring-boot:build-image', app('kiosk:v1'), 'kiosk:v1'],
    ['kubeseal -o yaml', app('nginx', secret), 'Secret kiosk-keys'],
    ['helm install kiosk oci://charts.example/vault', app('nginx', secret), 'Secret kiosk-keys'],
    ['minikube addons enable csi-hostpath-driver', claim, 'StorageClass csi-hostpath-sc'],
  ])('is not simulated, and names %s', async (step, manifest, missing) => {
    open({ 'app.yaml': manifest });
    await type('kubectl apply -f project/app.yaml; sleep 30');
    expect(findings()).toMatchObject([{ verdict: 'problem' }]);

    await type(`${step}; sleep 1`);
    expect(findings()).toMatchObject([{ verdict: 'notSimulated', cause: { code: 'skippedStep', params: { missing } } }]);
    expect(lastOutcome().result).toBe('notSimulated');
    expect(captionText(lastOutcome())).toContain(step.slice(0, 16));
  });

  it.each([
    ['openssl req -x509 -keyout tls.key -out tls.crt', 'kubectl create secret tls site --cert=tls.crt --key=tls.key', 'in the editor'],
    ['istioctl install -y', 'kubectl apply -f project/route.yaml', 'Leave this object out'],
    ['envsubst < project/route.yaml > out.yaml', 'kubectl apply -f out.yaml', 'Apply the manifests'],
    ['minikube tunnel', 'curl http://localhost', 'external IP'],
  ])('in a command after %s gives the way on', async (step, command, way) => {
    open({ 'route.yaml': 'apiVersion: networking.istio.io/v1\nkind: VirtualService\nmetadata: {name: kiosk}\n' });
    await type(step);
    await type(command);

    expect(lastOutcome().result).toBe('notSimulated');
    expect(captionText(lastOutcome())).toMatch(new RegExp(`^Not simulated here: .*${step.split(' ')[0]}.*${way}`));
  });

  it.each([
    ['openssl genrsa', app('kiosk:v1')],
    ['docker compose build', app('ngnix')],
    ['helm install other oci://charts.example/vault', app('nginx', secret)],
    [
      'helm install web oci://charts.example/ingress-nginx',
      '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: kiosk}, spec: {ingressClassName: ngnix, rules: [{host: a.test}]}}',
    ],
    ['skaffold run', `${app('nginx', secret)}---\n{apiVersion: v1, kind: Secret, metadata: {name: kiosk-key}}`],
  ])('stays a problem if it does not follow from %s', async (step, manifest) => {
    open({ 'app.yaml': manifest });
    await type(`${step}; kubectl apply -f project/app.yaml; sleep 30`);
    expect(findings()).toMatchObject([{ verdict: 'problem' }]);
  });
});

describe('ingress-nginx', () => {
  const ingress = (name: string, path: string, pathType: string, annotations = '{}'): string =>
    `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}, annotations: ${annotations}}, spec: {rules: [{host: kiosk.test,
      http: {paths: [{path: '${path}', pathType: ${pathType}, backend: {service: {name: kiosk, port: {number: 80}}}}]}}]}}`;
  const apply = (text: string): Promise<string> => {
    open({ 'ingress.yaml': text });
    return type('kubectl apply -f project/ingress.yaml');
  };

  beforeEach(async () => {
    open({ 'app.yaml': app('nginx:1.27') });
    await type('minikube addons enable ingress; kubectl apply -f project/app.yaml; sleep 40');
  });

  it('refuses a pattern unless the pathType allows it', async () => {
    expect(await apply(ingress('api', '/api(/|$)(.*)', 'Prefix'))).toContain(
      'denied the request: ingress contains invalid paths: path /api(/|$)(.*) cannot be used with pathType Prefix',
    );
    expect(captionText(lastOutcome())).toContain('pathType ImplementationSpecific');
    expect(await apply(ingress('api', '/api(/|$)(.*)', 'ImplementationSpecific'))).toContain('created');
  });

  it('refuses a host and path twice, except for a canary', async () => {
    await apply(ingress('first', '/', 'Prefix'));
    expect(await apply(ingress('first', '/', 'Exact'))).toContain('configured');
    expect(await apply(ingress('second', '/', 'Prefix'))).toContain(
      'host "kiosk.test" and path "/" is already defined in ingress default/first',
    );
    expect(captionText(lastOutcome())).toContain('default/first already has');
    expect(await apply(ingress('second', '/', 'Prefix', "{nginx.ingress.kubernetes.io/canary: 'true'}"))).toContain('created');
  });

  it('is reached by a name in /etc/hosts', async () => {
    await apply(ingress('kiosk', '/', 'Prefix'));
    expect(await type('sleep 10; curl kiosk.test')).toContain('kiosk.test is not in this terminal’s /etc/hosts');

    await type('echo "192.168.49.2 old.test" >> /etc/hosts; echo "$(minikube ip) kiosk.test" | sudo tee -a /etc/hosts');
    expect(await type('curl kiosk.test')).toContain('Welcome to nginx!');
    expect(await type('wget -qO- http://kiosk.test/index.html')).toContain('Welcome to nginx!');
    expect(await type('curl -m 3 old.test')).toContain('192.168.49.2, which does not lead to this cluster');
  });
});

it('the browser reaches a node port by a name in /etc/hosts', async () => {
  open({ 'app.yaml': app('nginx:1.27') });
  const { hostname, port } = new URL(await type('kubectl apply -f project/app.yaml > /dev/null; sleep 20; minikube service kiosk --url'));
  terminal.cluster.input({ type: 'visit', url: `http://kiosk.test:${port}/`, hosts: `${hostname} www.test kiosk.test # lab\n` });
  terminal.cluster.play(2);
  expect(JSON.stringify(terminal.cluster.query({ type: 'browser' }))).toContain('Welcome to nginx!');
});

it('minikube service fails while no pod runs', async () => {
  open({ 'app.yaml': app('kiosk:v1') });
  expect(await type('kubectl apply -f project/app.yaml; minikube service kiosk --url')).toContain('no running pod for service kiosk found');
  expect(terminal.exitCode).toBe(115);
});

it.each(['172.18.0.2', 'node-1'])('an NFS share on %s is that node’s directory', async (server) => {
  open({
    'scribe.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: scribe}, spec: {nodeName: node-2,
      containers: [{name: main, image: nginx, volumeMounts: [{name: share, mountPath: /mnt}]}],
      volumes: [{name: share, nfs: {server: ${server}, path: /srv/share}}]}}`,
  });
  await type("ssh node-1 'mkdir -p /srv/share; echo before > /srv/share/log; systemctl restart nfs-server'");
  await type("kubectl apply -f project/scribe.yaml; sleep 30; kubectl exec scribe -- sh -c 'touch /mnt/from-pod; echo pod >> /mnt/log'");
  expect(await type('ssh node-1 ls /srv/share')).toMatch(/^from-pod\s+log\n$/);

  await type("ssh node-1 'echo node >> /srv/share/log; rm /srv/share/from-pod'; sleep 1");
  expect(await type("kubectl exec scribe -- sh -c 'ls /mnt; cat /mnt/log'")).toBe('log\nbefore\npod\nnode\n');
  expect(await type('ssh node-1 cat /srv/share/log')).toBe('before\npod\nnode\n');
  expect(findings()).toMatchObject([{ verdict: 'note', cause: { code: 'nfsOnNode', params: { node: 'node-1' } } }]);
});

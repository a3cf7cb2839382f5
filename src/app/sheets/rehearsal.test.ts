import { expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import type { ProgramOutput } from '#app/terminal/output.ts';
import type { FileText } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import { fenced, readSheetLines } from '#testing/sheets/reading.ts';
import { type LineReport, rehearse } from './rehearsal.ts';

async function reportsOf(transcript: string, files: readonly FileText[] = []): Promise<readonly LineReport[]> {
  const sheet = readSheetLines([fenced('console', transcript)]);
  const reports: LineReport[] = [];
  for await (const report of rehearse(sheet, { config: DEFAULT_CONFIG, name: 'lab/lab.md', files }, hostDriver())) reports.push(report);
  return reports;
}

const notWorking = (reports: readonly LineReport[]): readonly string[] =>
  reports.filter(({ verdict }) => verdict !== 'works').map(({ text, cause }) => `${text}: ${cause}`);

test('the author’s names, addresses and placeholders become those of this cluster', async () => {
  const reports = await reportsOf(`$ kubectl create deployment web --image=nginx:1.27 --replicas=2
$ kubectl label pod web-5d9f8b6c7-x2k4j first=yes
$ kubectl label pod web-5d9f8b6c7-9qwzt first=no
$ kubectl logs web-5d9f8b6c7-x2k4j
$ kubectl exec <pod-name> -- hostname
$ kubectl describe node <节点名称>
$ kubectl expose deployment web --port=80 --type=NodePort
$ kk logs $POD_NAME
$ kubectl get svc
web   NodePort   10.108.3.7   <none>   80:31999/TCP   5s
$ curl 192.168.56.11:31999
$ curl http://<node-ip>:<node-port>
$ kubectl run box --image=busybox:1.36 --rm -i --restart=Never -- wget -qO- 10.108.3.7`);
  expect(notWorking(reports)).toEqual([]);

  const [first, second, again] = reports.slice(1).map(({ text }) => /web-\S+/.exec(text)?.[0]);
  expect(first).not.toBe(second);
  expect(again).toBe(first);
  expect(reports[5]?.text).toBe('kubectl describe node node-1');
});

test('each line that does not work has its cause', async () => {
  const reports = await reportsOf(`$ kubectl get pod missing
$ kubectl get pod gone
Error from server (NotFound): pods "gone" not found
$ istioctl install -y
$ kubectl logs <pod-name>
$ kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml
$ kubectl auth can-i delete nodes --as=anna
$ kubectl edit namespace default
$ kubectl run web --image=ngnix:1.27`);

  expect(reports.map(({ verdict }) => verdict)).toEqual([
    'fails',
    'expected',
    'notSimulated',
    'needsValue',
    'needsDownload',
    'works',
    'edit',
    'works',
  ]);
  expect(reports[0]?.cause).toContain('pods "missing" not found');
  expect(reports.at(-1)?.notes).toEqual([expect.stringContaining('ngnix')]);
});

test('lines go into the shell of a pod until one is meant for the prompt, and endless commands do not hold the rest up', async () => {
  const reports = await reportsOf(`$ kubectl run box --image=busybox:1.36 -- sleep 3600
$ kubectl get pods -w
$ watch kubectl get pods
$ kubectl exec -it box -- sh
/ # ping 127.0.0.1
/ # cat /etc/hostname
/ # cat /missing
$ kubectl delete pod box --now
/ # ls
$ while true; do sleep 1; done`);

  expect(notWorking(reports)).toEqual([
    expect.stringMatching(/^cat \/missing: .*No such file/),
    expect.stringMatching(/^ls: .*none is open/),
  ]);
});

test('a file is found where the sheet’s folder has it', async () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n';
  const files = [
    { name: 'lab/k8s/settings.yaml', text },
    { name: 'lab/check.sh', text: '#!/bin/sh\nkubectl get configmap settings\n' },
  ];
  const reports = await reportsOf('$ cd course/lab\n$ kubectl apply -f ~/course/day-1/k8s/settings.yaml\n$ ./course/lab/check.sh', files);

  expect(reports.map((report) => report.text)).toEqual(['cd .', 'kubectl apply -f k8s/settings.yaml', './check.sh']);
  expect(notWorking(reports)).toEqual([]);
});

test('a line that goes on after an error, or without a program, does not count as working', async () => {
  const reports = await reportsOf('$ IP=$(kubectl get pod missing)\n$ NAME=$(echo a: b | yq .a)\n$ sed -i /swap/d /etc/fstab');
  expect(reports.map(({ verdict }) => verdict)).toEqual(['fails', 'notSimulated', 'notSimulated']);
});

const outputOf = (report: LineReport | undefined): string =>
  report?.commands.map(({ output }) => (output as ProgramOutput).stdout).join('') ?? '';

test('a watch, a rollout status and a read of a passing state start with the change before them', async () => {
  const reports = await reportsOf(`$ kubectl create deployment web --image=nginx:1.26
$ kubectl rollout status deployment/web | grep Waiting
$ kubectl set image deployment/web nginx=nginx:1.27
$ kubectl get pods -w
$ kubectl delete pod web-5d9f8b6c7-x2k4j
$ kubectl get pods
web-5d9f8b6c7-x2k4j   1/1   Terminating   0   1m
$ kubectl get pods
NAME                  READY   STATUS    RESTARTS   AGE
web-5d9f8b6c7-9qwzt   0/1     Pending   0          1m
$ kubectl logs web`);

  expect(notWorking(reports)).toEqual([expect.stringMatching(/^kubectl logs web: /)]);
  expect(outputOf(reports[3])).toMatch(/ContainerCreating[^]*Terminating/);
  expect(outputOf(reports[5])).toContain('Terminating');
  expect(reports[6]?.notes).toEqual(['The author’s STATUS is Pending. Here it is Running.']);
  expect(reports[7]?.notes).toEqual([expect.stringMatching(/The only one that fits is web-\w+-\w+/)]);
});

test('a rollout that stays stuck does not work, unless the sheet goes on to roll it back', async () => {
  const reports = await reportsOf(`$ kubectl create deployment web --image=nginx:1.27
$ kubectl set image deployment/web nginx=ngnix:1.28
$ kubectl rollout undo deployment/web
$ kubectl set image deployment/web nginx=ngnix:1.29
$ kubectl version
$ kubectl rollout status deployment/web --timeout=5s`);
  expect(reports.map(({ verdict }) => verdict)).toEqual(['works', 'expected', 'works', 'stuck', 'works', 'fails']);
});

test('a block leaves the folder’s file as it is, and is listed if it differs', async () => {
  const manifest = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
  const files = ['a', 'b'].map((name) => ({ name: `lab/${name}.yaml`, text: manifest(name) }));
  const transcript = `$ cat a.yaml\n${manifest('other')}$ cat b.yaml\n# A remark\n${manifest('b')}$ kubectl apply -f a.yaml`;

  const reports = await reportsOf(transcript, files);
  expect(reports.map(({ verdict }) => verdict)).toEqual(['kept', 'same', 'works']);
  expect(outputOf(reports[2])).toBe('configmap/a created\n');
});

test('minikube installs the add-ons that this cluster has, also those that it has already', async () => {
  const names = ['default-storageclass', 'storage-provisioner', 'metrics-server', 'dashboard'];
  const reports = await reportsOf(`$ kubectl delete storageclass standard
${[...names, 'default-storageclass'].map((name) => `$ minikube addons enable ${name}`).join('\n')}
$ kubectl get storageclass standard
$ kubectl get deployment kubernetes-dashboard -n kubernetes-dashboard
$ minikube addons enable istio`);

  expect(notWorking(reports)).toEqual([expect.stringMatching(/^minikube addons enable istio: .*only enable and disable/)]);
  expect(outputOf(reports.at(-3))).toContain('standard (default)');
});

test('a node’s kubeconfig becomes this terminal’s, and a listener makes way for the next on its port', async () => {
  const reports = await reportsOf('$ export KUBECONFIG=/etc/kubernetes/admin.conf\n$ kubectl proxy\n$ kubectl proxy --port=8001');
  expect(notWorking(reports)).toEqual([]);
});

test('the add-on metrics-server has a Deployment, and a line that needs an add-on which is not simulated does not fail', async () => {
  const reports = await reportsOf(`$ minikube addons enable metrics-server
$ kubectl rollout status deployment/metrics-server -n kube-system
$ kubectl top nodes
$ minikube addons enable registry
$ kubectl get service registry -n kube-system
$ kubectl get service shop`);

  expect(reports.map(({ verdict }) => verdict)).toEqual(['works', 'works', 'works', 'notSimulated', 'notSimulated', 'fails']);
  expect(reports.flatMap(({ notes }) => notes)).toEqual([expect.stringMatching(/metrics-server.* not fully simulated/)]);
  expect(reports[4]?.cause).toContain('minikube addons enable registry');
});

test('minikube refuses kubectl’s flags before the two dashes, and a warning is no row', async () => {
  const reports = await reportsOf(`$ minikube kubectl get nodes --show-labels
Error: unknown flag: --show-labels
$ minikube kubectl get pods -A
$ minikube kubectl -p lab get nodes -- --show-labels
$ kubectl get endpoints
NAME         ENDPOINTS           AGE
kubernetes   192.168.49.2:8443   12s`);

  expect(reports.map(({ verdict }) => verdict)).toEqual(['expected', 'fails', 'works', 'works']);
  expect(reports[1]?.cause).toContain("Error: unknown shorthand flag: 'A' in -A");
  expect(outputOf(reports[2])).toContain('LABELS');
  expect(reports[3]?.notes).toEqual([]);
});

test('a download from the internet is not simulated, nor is a line that uses its file', async () => {
  const reports = await reportsOf(`$ curl -fLO https://dl.k8s.io/release/v1.31.0/bin/linux/arm64/kubectl
$ chmod +x kubectl
$ curl -LO "https://dl.k8s.io/release/$(curl -L -s https://dl.k8s.io/release/stable.txt)/bin/linux/amd64/kubectl"
$ curl -sfL https://get.k3s.io | sh -
$ wget https://get.helm.sh/helm-v3.16.0-linux-amd64.tar.gz
$ mv linux-amd64/helm /tmp/helm
$ kubectl run box --image=busybox:1.36 --rm -i --restart=Never -- wget -qO- www.wikipedia.org`);

  expect(reports.filter(({ verdict }) => verdict !== 'notSimulated')).toEqual([]);
  expect(reports.map(({ cause }) => cause).join()).not.toContain('/etc/hosts');
});

test('the host of an Ingress is not on the internet, and a missing manifest is not blamed on a download', async () => {
  const reports = await reportsOf(`$ kubectl create ingress shop --rule=shop.com/=shop:80
$ curl http://shop.com
$ curl -O https://dl.k8s.io/kubectl
$ kubectl apply -f web.yaml`);

  expect(reports.map(({ verdict }) => verdict)).toEqual(['works', 'fails', 'notSimulated', 'fails']);
  expect(reports[1]?.cause).toContain('/etc/hosts');
});

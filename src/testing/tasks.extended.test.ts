// Runs tasks from the Kubernetes documentation by typing each line in the page's terminal.
import { expect, it } from 'vitest';
import { outputOf } from '#workstation/actor.ts';
import type { KubectlState } from '#workstation/actor.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { CommandLine, RunCommand, RunOutput, TypeInto } from '#workstation/kubectl/messages.ts';
import { parseLine } from '#lib/shell/parser.ts';
import { ShellState, runScript } from '#app/terminal/host.ts';
import type { TerminalEnvironment } from '#app/terminal/process.ts';
import { TestCluster } from './clusters.ts';

/** A user at the terminal of a two-node cluster. */
class Learner {
  readonly cluster = new TestCluster(1, 2, undefined, ['metrics-server', 'cloud-controller-manager']);
  readonly files = new Map<string, string>();
  private readonly state = new ShellState();
  private into: readonly string[] = [];

  /** Runs a line and returns its output. The `into` lines are typed in turn into the shell that it opens. */
  async typeLine(line: string, ...into: readonly string[]): Promise<string> {
    this.into = into;
    const parsed = parseLine(line);
    if (parsed.kind !== 'script') throw new Error(`${parsed.kind}: ${line}`);
    const ask = (asked: CommandLine): Promise<RunOutput> => Promise.resolve(this.run(asked));
    const { files } = this;
    const around: TerminalEnvironment = {
      kubectl: ask,
      runReadOnly: ask,
      clear: () => undefined,
      say: (key) => key,
      files: {
        all: () => Array.from(files, ([name, text]) => ({ name, text })),
        write: (name, text) => files.set(name, text),
        remove: (name) => files.delete(name),
        open: (name) => files.set(name, ''),
      },
    };
    let shown = '';
    const show = (said: readonly { readonly stdout: string; readonly stderr: string }[]): void => {
      shown = said.map(({ stdout, stderr }) => stdout + stderr).join('');
    };
    await runScript(parsed.script, { around, state: this.state, signal: new AbortController().signal }, show);
    return shown.replaceAll('\r\n', '\n');
  }

  private run(line: CommandLine): RunOutput {
    const { session } = this.cluster;
    const command: RunCommand = { type: 'kubectl-run', ...line };
    session.input(KUBECTL, command);
    const run = session.kernel.lastId;
    const waiting = [...this.into];
    for (let turn = 0; turn < 200; turn++) {
      this.cluster.run(0.25);
      const output = outputOf(session.kernel.stateOf(KUBECTL) as KubectlState, run);
      if (output?.exitCode !== undefined) return output;
      if (turn % 16 !== 15) continue;
      const text = waiting.shift();
      const typed: TypeInto = { type: 'kubectl-type', run, sent: { connection: 0, port: 0, text: `${text}\n`, end: false } };
      if (text !== undefined) session.input(KUBECTL, typed);
    }
    throw new Error(`does not end: ${line.args.join(' ')}`);
  }
}

const pod = (name: string, spec: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, labels: {app: ${name}}}\nspec: ${spec}\n`;

it("keeps a volume's data across a container restart", async () => {
  const learner = new Learner();
  learner.files.set(
    'redis.yaml',
    pod(
      'redis',
      '{containers: [{name: redis, image: redis, volumeMounts: [{name: data, mountPath: /data/redis}]}], volumes: [{name: data, emptyDir: {}}]}',
    ),
  );
  await learner.typeLine('kubectl apply -f https://k8s.io/examples/pods/storage/redis.yaml; kubectl wait --for=condition=Ready pod/redis');
  const shown = await learner.typeLine(
    'kubectl exec -it redis -- /bin/bash',
    'cd /data/redis/ && echo Hello > test-file',
    'ps aux',
    'apt-get update && apt-get install -y procps',
    'ps aux',
    'kill 1',
  );
  expect(shown).toMatch(/ps: command not found[^]*Setting up procps[^]*root +1 .*redis-server/);
  learner.cluster.run(5);
  expect(await learner.typeLine('kubectl get pod redis')).toMatch(/redis +1\/1 +Running +1 /);
  expect(await learner.typeLine('kubectl exec redis -- cat /data/redis/test-file')).toBe('Hello\n');
}, 30_000);

it('runs a Job that prints pi, and reads variables written by an init container', async () => {
  const learner = new Learner();
  await learner.typeLine(`kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle 'print bpi(50)'`);
  learner.files.set(
    'env.yaml',
    pod(
      'env',
      `
  restartPolicy: Never
  initContainers:
  - {name: write, image: busybox, command: [sh, -c, "echo \\"ADDRESS='here'\\" > /data/env"], volumeMounts: [{name: data, mountPath: /data}]}
  containers:
  - name: read
    image: busybox
    command: [printenv, ADDRESS]
    env: [{name: ADDRESS, valueFrom: {fileKeyRef: {volumeName: data, path: env, key: ADDRESS}}}]
  volumes: [{name: data, emptyDir: {}}]`,
    ),
  );
  await learner.typeLine('kubectl apply -f env.yaml');
  expect(await learner.typeLine('kubectl wait --for=condition=complete job/pi; kubectl logs jobs/pi')).toContain(
    '3.1415926535897932384626433832795028841971693993751\n',
  );
  expect(await learner.typeLine('kubectl logs env -c read')).toBe('here\n');
}, 30_000);

it('reaches a backend through its frontend, and inspects both from a pod', async () => {
  const learner = new Learner();
  await learner.typeLine('kubectl create deployment hello --image=gcr.io/google-samples/hello-go-gke:1.0 --replicas=2');
  await learner.typeLine('kubectl create deployment frontend --image=gcr.io/google-samples/hello-frontend:1.0');
  await learner.typeLine('kubectl expose deployment hello --port=80; kubectl expose deployment frontend --port=80 --type=LoadBalancer');
  await learner.typeLine('kubectl wait --for=condition=Available deployment --all; sleep 5');
  const address = "IP=$(kubectl get service frontend -o jsonpath='{.status.loadBalancer.ingress[0].ip}')";
  expect(await learner.typeLine(`${address}; curl http://$IP`)).toBe('{"message":"Hello"}\n');
  const shown = await learner.typeLine(
    'kubectl run -it --rm --restart=Never box --image=gcr.io/google-containers/busybox -- sh',
    'nslookup hello.default',
    'wget -qO- hello',
    'ps',
    'exit',
  );
  expect(shown).toMatch(/Address 1: \S+ hello\.default\.svc\.cluster\.local\n[^]*{"message":"Hello"}\n[^]* 1 root +0:00 sh\n/);
}, 30_000);

it('runs a pod that requests an extended resource advertised on a node', async () => {
  const learner = new Learner();
  learner.files.set('dongle.yaml', pod('dongle', '{containers: [{name: a, image: nginx, resources: {limits: {example.com/dongle: 3}}}]}'));
  expect(await learner.typeLine('kubectl apply -f dongle.yaml; kubectl get pod dongle')).toContain('Pending');
  const add = '[{"op": "add", "path": "/status/capacity/example.com~1dongle", "value": "4"}]';
  await learner.typeLine(`kubectl patch node node-1 --subresource=status --type=json -p '${add}'`);
  expect(await learner.typeLine('kubectl wait --for=condition=Ready pod/dongle')).toBe('pod/dongle condition met\n');
}, 30_000);

it('resolves the pods behind a headless Service, and reports the failed indexes of a Job', async () => {
  const learner = new Learner();
  learner.files.set(
    'pair.yaml',
    ['one', 'two']
      .map((name) => pod(name, '{subdomain: both, containers: [{name: a, image: "busybox:1.28", command: [sleep, "999"]}]}'))
      .join('---\n'),
  );
  learner.files.set(
    'indexed.yaml',
    `apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec:
  completions: 4
  parallelism: 2
  completionMode: Indexed
  backoffLimitPerIndex: 0
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: main
        image: python
        command: [python3, -c, "import os, sys\\nif int(os.environ['JOB_COMPLETION_INDEX']) % 2 == 0:\\n  sys.exit(1)"]
`,
  );
  await learner.typeLine('kubectl apply -f pair.yaml -f indexed.yaml; kubectl label pod one two part=both');
  await learner.typeLine('kubectl create service clusterip both --clusterip=None; kubectl set selector service both part=both');
  await learner.typeLine('kubectl wait --for=condition=Ready pod/one pod/two; sleep 2');
  expect(await learner.typeLine('kubectl exec one -- nslookup both')).toMatch(/Name: +both\nAddress 1: \S+\nAddress 2: \S+\n$/);
  await learner.typeLine('kubectl wait --for=condition=Failed job/indexed');
  expect(await learner.typeLine("kubectl get job indexed -o jsonpath='{.status.completedIndexes} {.status.failedIndexes}'")).toBe(
    '1,3 0,2',
  );
}, 30_000);

it('installs the example DRA driver, and runs a pod that claims a device', async () => {
  const learner = new Learner();
  learner.files.set(
    'driver.yaml',
    `apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu.example.com}
spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: driver}
spec:
  selector: {matchLabels: {app: driver}}
  template:
    metadata: {labels: {app: driver}}
    spec:
      containers:
      - name: plugin
        image: registry.k8s.io/dra-example-driver/dra-example-driver:v0.2.0
        command: [dra-example-kubeletplugin]
        env: [{name: NUM_DEVICES, value: "2"}]
`,
  );
  learner.files.set(
    'claim.yaml',
    `apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: some-gpu}
spec:
  devices:
    requests:
    - name: gpu
      exactly:
        deviceClassName: gpu.example.com
        selectors: [{cel: {expression: "device.capacity['gpu.example.com'].memory.compareTo(quantity('10Gi')) >= 0"}}]
---
${pod('user', '{resourceClaims: [{name: gpu, resourceClaimName: some-gpu}], containers: [{name: a, image: "ubuntu:22.04", command: [bash, -c, "export; sleep 999"], resources: {claims: [{name: gpu}]}}]}')}`,
  );
  await learner.typeLine('kubectl apply -f driver.yaml; kubectl rollout status daemonset driver; sleep 2');
  expect(await learner.typeLine('kubectl logs ds/driver')).toMatch(/^E.* cannot list resource ..resourceslices/m);
  for (const [verbs, resource] of [
    ['list,create', 'resourceslices'],
    ['get', 'nodes'],
  ]) {
    await learner.typeLine(`kubectl create clusterrole ${resource} --verb=${verbs} --resource=${resource}`);
    await learner.typeLine(`kubectl create clusterrolebinding ${resource} --clusterrole=${resource} --serviceaccount=default:default`);
  }
  await learner.typeLine('sleep 6; kubectl apply -f claim.yaml; kubectl wait --for=condition=Ready pod/user');
  expect(await learner.typeLine('kubectl get resourceslices')).toMatch(
    /^node-1-gpu\.example\.com-\S+ +node-1 +gpu\.example\.com +node-1 /m,
  );
  expect(await learner.typeLine('kubectl logs user | grep -E "GPU_DEVICE_[0-9]="')).toBe('declare -x GPU_DEVICE_0="gpu-0"\n');
  await learner.typeLine('kubectl delete pod user');
  expect(await learner.typeLine('kubectl get resourceclaims; kubectl logs -l app=driver')).toMatch(
    /some-gpu +pending [^]* PrepareResourceClaims is called: number of claims: 1\n[^]* UnprepareResourceClaims /,
  );
  await learner.typeLine('kubectl rollout restart daemonset driver; kubectl rollout status daemonset driver; sleep 40');
  expect(await learner.typeLine('kubectl get resourceslices -o name | wc -l')).toBe('2\n');
  await learner.typeLine('kubectl delete daemonset driver; sleep 40');
  expect(await learner.typeLine('kubectl get resourceslices')).toBe('No resources found\n');
}, 30_000);

it('scrubs a volume with the Recycle reclaim policy for the next claim', async () => {
  const learner = new Learner();
  const claim =
    '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
  const volume =
    '{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, persistentVolumeReclaimPolicy: Recycle, hostPath: {path: /mnt/data}}}';
  const mounts =
    '{volumes: [{name: d, persistentVolumeClaim: {claimName: c}}], nodeName: node-1, containers: [{name: a, image: busybox, command: [sleep, "9999"], volumeMounts: [{name: d, mountPath: /d}]}]}';
  learner.files.set('volume.yaml', volume);
  learner.files.set('user.yaml', `${claim}\n---\n${pod('user', mounts)}`);
  await learner.typeLine('kubectl cordon node-2; kubectl apply -f volume.yaml -f user.yaml; kubectl wait --for=condition=Ready pod/user');
  await learner.typeLine('kubectl exec user -- sh -c "mkdir /d/old; echo text > /d/old/file"');
  await learner.typeLine('kubectl delete -f user.yaml; kubectl wait --for=jsonpath={.status.phase}=Available pv/v --timeout=60s');
  expect(await learner.typeLine('kubectl get events --field-selector involvedObject.name=v')).toContain('VolumeRecycled');
  await learner.typeLine('kubectl apply -f user.yaml; kubectl wait --for=condition=Ready pod/user');
  expect(await learner.typeLine('kubectl exec user -- ls -A /d')).toBe('');
  expect(await learner.typeLine('kubectl get pods -o name')).toBe('pod/user\n');
}, 30_000);

it("fetches a kubelet's configuration, pods and resource usage", async () => {
  const learner = new Learner();
  const node = '/api/v1/nodes/node-1/proxy';
  const raw = (path: string): Promise<string> => learner.typeLine(`kubectl get --raw "${node}${path}"`);
  learner.files.set(
    'pod.yaml',
    pod('web', '{nodeName: node-1, containers: [{name: a, image: "nginx:1.28", resources: {limits: {cpu: 100m, memory: 64Mi}}}]}'),
  );
  await learner.typeLine('kubectl apply -f pod.yaml; kubectl wait --for=condition=Ready pod/web; sleep 20');
  expect(await raw('/healthz')).toBe('ok');
  expect(JSON.parse(await raw('/configz'))).toMatchObject({ kubeletconfig: { clusterDNS: ['10.96.0.10'], cgroupDriver: 'systemd' } });
  expect(await learner.typeLine(`kubectl get --raw "${node}/pods" | jq -r ".items[].metadata.name"`)).toBe('web\n');
  expect(JSON.parse(await raw('/runningpods/'))).toMatchObject({ items: [{ spec: { containers: [{ name: 'a' }] } }] });
  expect(JSON.parse(await raw('/stats/summary'))).toMatchObject({
    node: { nodeName: 'node-1', memory: { workingSetBytes: expect.any(Number) as number } },
    pods: [{ podRef: { name: 'web' }, containers: [{ name: 'a' }] }],
  });
  expect(await raw('/metrics/resource')).toMatch(
    /^container_cpu_usage_seconds_total\{container="a",namespace="default",pod="web"\} [\d.]+ \d{13}$/m,
  );
  expect(await raw('/metrics/cadvisor')).toContain('id="/kubepods.slice/kubepods-pod');
  expect(await raw('/metrics')).toMatch(/^kubelet_running_pods 1$/m);
  expect(await raw('/containerLogs/default/web/a?tailLines=1')).toContain('start worker process');
  expect(await raw('/nosuch')).toBe('Error from server (NotFound): the server could not find the requested resource\n');
}, 30_000);

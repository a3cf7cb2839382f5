// The sessions that are recorded as fixtures. Their commands name generated pods, addresses and ports, as users' commands do.
import '#worker/all-modules.ts';
import { configOf, withEtcdMembers } from '#app/state/config.ts';
import { changedConfig, planClusterChange } from '#app/state/course-cluster.ts';
import { WorldHost } from '#worker/host.ts';
import { kubectlLines } from './summary.ts';
import type { UserInput, WorldConfig } from '#protocol/index.ts';

const STATEFUL_SET = `apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  clusterIP: None
  selector: { app: db }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: redis
          image: redis:7
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
`;

const SCRIPT = [
  'i=0; while [ $i -lt 3 ]; do echo "tick $i" >> /tmp/log; i=$((i+1)); sleep 2; done',
  'for word in $(cut -d" " -f2 /tmp/log | sort -r); do case $word in 1) sleep 1;; *) echo $word;; esac; done',
  'wget -qO- http://web | grep -c nginx && sleep 3600',
].join('; ');

/** Gives inputs to a cluster and lets time pass after each. */
class User {
  readonly host: WorldHost;

  constructor(host: WorldHost) {
    this.host = host;
  }

  submitInput(input: UserInput, seconds: number): void {
    const reply = this.host.handle({ type: 'input', input });
    if (reply.type === 'failure') throw new Error(`${input.type} was rejected: ${reply.what}`);
    this.host.handle({ type: 'advance', us: seconds * 1_000_000, maxMessages: Infinity });
  }

  kubectl(line: string | readonly string[], seconds = 15): void {
    this.submitInput({ type: 'kubectl', args: typeof line === 'string' ? line.split(' ') : line, files: [] }, seconds);
  }

  get(what: string, path: string): string {
    return kubectlLines(this.host, 'get', ...what.split(' '), '-o', `jsonpath={${path}}`).join('');
  }

  podName(app: string, index: number): string {
    return this.get(`pods -l app=${app}`, `.items[${index}].metadata.name`);
  }
}

function faults(user: User): void {
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=4');
  user.submitInput({ type: 'containerKill', namespace: 'default', pod: user.podName('web', 0), container: 'nginx' }, 20);
  user.submitInput({ type: 'componentStop', component: 'kube-scheduler' }, 2);
  user.kubectl(`delete pod ${user.podName('web', 1)}`);
  user.submitInput({ type: 'componentStart', component: 'kube-scheduler' }, 30);
  user.submitInput({ type: 'link', a: 'kubelet/node-3', b: 'kube-apiserver', cut: true, factor: 1, extraUs: 0 }, 60);
  user.submitInput({ type: 'linkRestore', a: 'kubelet/node-3', b: 'kube-apiserver' }, 20);
  user.submitInput({ type: 'nodeStop', node: 'node-2' }, 380);
  user.submitInput({ type: 'nodeStart', node: 'node-2' }, 40);
  user.kubectl(`label pod ${user.podName('web', 3)} checked=yes`);
}

function statefulSet(user: User): void {
  user.submitInput({ type: 'kubectl', args: ['apply', '-f', 'db.yaml'], files: [{ name: 'db.yaml', text: STATEFUL_SET }] }, 60);
  user.kubectl(['exec', 'db-1', '--', 'sh', '-c', 'echo kept > /data/note']);
  user.kubectl('delete pod db-1', 45);
  user.kubectl('exec db-1 -- cat /data/note');
  user.kubectl(`label pv ${user.get('pvc data-db-2', '.spec.volumeName')} backup=daily`);
  user.kubectl('scale statefulset db --replicas=2', 40);
}

function etcdMembers(user: User): void {
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=2');
  user.submitInput({ type: 'componentStop', component: 'etcd/etcd-1' }, 10);
  user.kubectl('scale deployment web --replicas=4');
  user.submitInput({ type: 'componentStart', component: 'etcd/etcd-1' }, 10);
  user.kubectl(`delete pod ${user.podName('web', 2)}`);
}

function services(user: User): void {
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  user.kubectl('expose deployment web --port=80 --type=NodePort');
  user.kubectl(['run', 'client', '--image=busybox:1.36', '--', 'sh', '-c', SCRIPT], 30);
  user.kubectl(`exec client -- wget -qO- ${user.get('service web', '.spec.clusterIP')}`);
  const nodeIp = user.get('node node-1', '.status.addresses[0].address');
  user.kubectl(`exec client -- wget -qO- ${nodeIp}:${user.get('service web', '.spec.ports[0].nodePort')}`);
  user.kubectl('set image deployment/web nginx=nginx:1.28', 60);
  user.kubectl(['create', 'job', 'once', '--image=busybox:1.36', '--', 'sh', '-c', 'sleep 3; echo done']);
  user.kubectl('create cronjob tick --image=busybox:1.36 --schedule=@hourly -- date');
  user.kubectl(`logs ${user.podName('web', 2)}`);
  user.kubectl(`delete pod ${user.podName('web', 0)}`);
}

function endlessPrograms(user: User): void {
  user.kubectl('run pingpong --image=alpine -- ping 127.0.0.1');
  user.kubectl(['run', 'heater', '--image=busybox:1.36', '--', 'sh', '-c', 'while [ 1 ]; do :; done']);
  user.kubectl('run sonar --image=busybox:1.36 --restart=Never -- ping -w 5 127.0.0.1', 20);
}

function replacedMachine(user: User): void {
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  user.submitInput({ type: 'nodeRemove', node: 'node-2' }, 5);
  user.submitInput({ type: 'nodeAdd', node: { name: 'node-2', zone: 'zone-b', cpu: '8', memory: '8Gi', pods: 110 } }, 30);
  user.kubectl('rollout restart deployment web', 60);
}

function courseCluster(user: User): void {
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=4');
  user.kubectl('label node worker02 disk=fast');
  user.submitInput({ type: 'kubectl', program: 'curl', args: [user.get('pods -l app=web', '.items[0].status.podIP')], files: [] }, 5);
  user.kubectl('create rolebinding see --clusterrole=view --serviceaccount=default:default');
  user.kubectl('run lister --image=bitnami/kubectl --restart=Never -- get pods', 30);
}

function assumedPrograms(user: User): void {
  user.kubectl('create deployment lookout --image=redis:7 --replicas=2 -- redis-sentinel');
  user.kubectl('create job dump --image=postgres:16 -- pg_dump shop', 30);
  user.kubectl(`delete pod ${user.podName('lookout', 1)}`, 45);
}

function seats(user: User): void {
  user.submitInput({ type: 'seat', action: { type: 'take', parts: ['controller', 'scheduler', 'kubelet'] } }, 1);
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=2');
  const moves = [{ type: 'create' }, { type: 'bind', node: 'node-3' }, { type: 'sandbox' }, { type: 'wait' }] as const;
  for (const action of moves) user.submitInput({ type: 'seat', action }, 5);
  user.submitInput({ type: 'seat', action: { type: 'leave' } }, 60);
}

function taskEvents(user: User): void {
  user.submitInput({ type: 'assume', programs: { '*': { startSeconds: 3, visitsPerSecond: 100 } }, endpointDelayMs: 0 }, 1);
  user.kubectl('create deployment web --image=nginx:1.27 --replicas=2');
  user.kubectl('expose deployment web --port=80 --type=NodePort');
  user.submitInput({ type: 'visitors', kind: 'Service', namespace: 'default', name: 'web', rate: 1, node: 'node-1' }, 5);
  user.submitInput({ type: 'nodeStop', node: 'node-1', event: { task: 0, index: 0 } }, 60);
}

const COURSE_CHANGE = planClusterChange(configOf(3), { nodeNames: ['master', 'worker01'], isPromptOnNode: true });

interface Scenario {
  readonly config: WorldConfig;
  readonly play: (user: User) => void;
}

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  faults: { config: configOf(3), play: faults },
  statefulset: { config: configOf(3), play: statefulSet },
  'three-etcd-members': { config: withEtcdMembers(configOf(3), 3), play: etcdMembers },
  services: { config: configOf(3), play: services },
  'endless-programs': { config: configOf(3), play: endlessPrograms },
  'replaced-machine': { config: configOf(3), play: replacedMachine },
  'course-cluster': { config: changedConfig(configOf(3), COURSE_CHANGE), play: courseCluster },
  'assumed-programs': { config: configOf(3), play: assumedPrograms },
  seats: { config: configOf(3), play: seats },
  'task-events': { config: configOf(3), play: taskEvents },
};

export function playScenario({ config, play }: Scenario): WorldHost {
  const user = new User(new WorldHost(config));
  play(user);
  return user.host;
}

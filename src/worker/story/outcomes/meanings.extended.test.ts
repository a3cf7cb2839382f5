import { expect, it } from 'vitest';
import type { UserInput } from '#protocol/index.ts';
import { DEFAULT_CONFIG, withEtcdMembers, withPodNetwork } from '#app/state/config.ts';
import { StoryPlayer, apply, captionFaults, captionText } from '#testing/story.ts';
import { ADMINISTRATOR } from '#workstation/kubectl/default-config.ts';

function storyIn(config = DEFAULT_CONFIG) {
  const player = new StoryPlayer(config);
  return (input: UserInput | string) => {
    const frames = player.playToOutcome(input);
    expect(captionFaults(frames)).toEqual([]);
    return { codes: frames.map(({ caption }) => caption.code), outcome: captionText(frames.at(-1)!) };
  };
}

const file = (...objects: object[]) => apply(objects.map((object) => JSON.stringify(object)).join('\n---\n'));
const workload = (kind: string, name: string, spec: object = {}, pod: object = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    ...spec,
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'main', image: 'nginx:1.27' }], ...pod } },
  },
});
const policy = (spec: object) =>
  file({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'guard' },
    spec: { podSelector: { matchLabels: { app: 'web' } }, ...spec },
  });

it('ignores a refusal that a later object in the file has cured', () => {
  const padding = Array.from({ length: 8 }, (_, index) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `c${index}` } }));
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot' } };
  const { codes, outcome } = storyIn()(
    file(workload('Deployment', 'web', { replicas: 2 }, { serviceAccountName: 'robot' }), ...padding, account),
  );
  expect(outcome).toBe('Done: 2 pods are running for web, and all are ready.');
  expect(codes).not.toContain('blocked');
});

it('compares wanted and existing pods when controllers or nodes are missing', () => {
  const run = storyIn();
  run(file(workload('DaemonSet', 'agent'), workload('Deployment', 'web', { replicas: 3 })));
  expect(run({ type: 'nodeRemove', node: 'node-1' }).outcome).toMatch(
    /node-1 is gone, and 5 pods of (agent and web|web and agent) are ready/,
  );
  run({ type: 'componentStop', component: 'kube-controller-manager' });
  expect(run('scale deployment web --replicas=5').outcome).toBe(
    'Stuck: web wants 5 pods and has 3, because the controller manager is stopped.',
  );
  expect(run({ type: 'nodeStop', node: 'node-2' }).outcome).toMatch(/still shows as Ready/);
});

it('counts a workload once, and notices a write that changes nothing', () => {
  const run = storyIn();
  run(file(workload('Deployment', 'web', { replicas: 2 })));
  expect(run('scale deployment web --replicas=2').outcome).toMatch(/^Nothing had to change/);
  run('rollout restart deployment web');
  run('label replicasets --all old=yes');
  run('set image deployment/web main=nginx:1.28');
  expect(run('delete replicasets -l old=yes').outcome).toMatch(/^Done: 2 pods are running/);
});

it('follows a Job that was created from a CronJob', () => {
  const run = storyIn();
  run('create cronjob backup --image=busybox --schedule=@yearly -- date');
  const { codes, outcome } = run('create job now --from=cronjob/backup');
  expect(codes).toContain('createPods');
  expect(outcome).toBe('Done: Job now is finished, and 1 pod has completed.');
});

it('says who may connect', () => {
  const run = storyIn();
  expect(run(policy({})).outcome).toMatch(/no effect yet, because its selector matches no pod/);
  run(file(workload('Deployment', 'web'), workload('Deployment', 'shop')));
  run('run client --image=nginx:1.27');
  expect(run(policy({ ingress: [{ from: [{ podSelector: { matchLabels: { app: 'shop' } } }] }] })).outcome).toMatch(
    /only those of shop may now connect to web/,
  );
  expect(run('label pod client app=shop').outcome).toMatch(/let client connect to web/);
  const admitOn = (port: number): string =>
    run(policy({ ingress: [{ from: [{ podSelector: { matchLabels: { app: 'shop' } } }], ports: [{ port }] }] })).outcome;
  expect(admitOn(5432)).toMatch(/cannot connect to web: the policies allow port 5432, but it listens on 80/);
  expect(admitOn(80)).toMatch(/may now connect to web, and only on port 80/);
  expect(run(policy({ policyTypes: ['Egress'] })).outcome).toMatch(/^web may connect to no other pod/);
  expect(run('delete networkpolicy guard').outcome).toMatch(/^No policy limits outgoing/);
  expect(storyIn(withPodNetwork(DEFAULT_CONFIG, 'flannel'))(policy({})).outcome).toMatch(/Flannel does not enforce/);
});

it('says who may do what, what a node keeps out, and why an object has no effect', () => {
  const run = storyIn();
  expect(run('create rolebinding mei --role=reader --user=mei').outcome).toMatch(/no effect yet, because Role reader does not exist/);
  expect(run('create role reader --verb=get,list --resource=pods').outcome).toBe('In namespace default, User mei may now get, list pods.');
  expect(run('taint node node-1 team=data:NoSchedule').outcome).toMatch(/^Only new pods that tolerate team=data may now go to node-1/);
  expect(run('cordon node-2').outcome).toMatch(/^node-2 is cordoned/);
  expect(run('create ingress web --rule=/*=web:80').outcome).toMatch(/Service web, which does not exist/);
  expect(run('create ingress bare --class=nginx --rule=/*=kubernetes:443').outcome).toMatch(/no ingress controller/);
  expect(run('create configmap a --dry-run=server').outcome).toMatch(/dry run/);
  expect(run('create deployment Web --image=nginx').outcome).toMatch(
    /nothing was stored: the value of the field name under metadata is not valid/,
  );
});

it('says what a label released and what a partition holds back', () => {
  const run = storyIn();
  const set = (image: string) =>
    file(
      workload(
        'StatefulSet',
        'db',
        { replicas: 3, updateStrategy: { rollingUpdate: { partition: 2 } } },
        { containers: [{ name: 'main', image }] },
      ),
    );
  run(set('nginx:1.27'));
  expect(run(set('nginx:1.28')).outcome).toMatch(/from ordinal 2 up. Pods updated: 1; held back: 2/);
  run('run stray --image=nginx:1.27 --labels=app=web');
  expect(run(file(workload('ReplicaSet', 'web', { replicas: 2 }))).outcome).toMatch(/It adopted 1/);
  const { codes, outcome } = run('label pod stray app=debug --overwrite');
  expect(outcome).toMatch(/ReplicaSet web no longer selects stray/);
  expect(codes).toEqual(['submitChange', 'store', 'releaseAndReplace', 'launch', 'label_released']);
});

it('tells the election, the members that are left, and the catch-up in etcd', () => {
  const run = storyIn(withEtcdMembers(DEFAULT_CONFIG, 3));
  const stories = ['etcd/etcd-0', 'etcd/etcd-1', 'etcd/etcd-2'].map((component) => {
    const stopped = run({ type: 'componentStop', component });
    expect(stopped.outcome).toMatch(/^2 of 3 etcd members are left, led by etcd-/);
    expect(run({ type: 'componentStart', component }).outcome).toMatch(/has caught up. 3 of 3/);
    return stopped;
  });
  expect(stories.flatMap(({ codes }) => codes)).toContain('raftLeader');
});

it('says that a crashing pod has not yet read its changed ConfigMap', () => {
  const act = storyIn();
  const settings = (value: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { value } });
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['false'], volumeMounts: [{ name: 'v', mountPath: '/etc/app' }] }];
  const web = workload('Deployment', 'web', {}, { containers, volumes: [{ name: 'v', configMap: { name: 'settings' } }] });
  expect(act(file(settings('wrong'), web)).outcome).toContain('keeps crashing');
  act('kubectl wait --for=delete deployment/web --timeout=400s');
  expect(act(file(settings('right'), web)).outcome).toContain('last crashed before its ConfigMap changed');
});

it.each([
  ['alone', {}, [], 'a file that web mounts with subPath stays old'],
  ['beside a directory', {}, [{ name: 'v', mountPath: '/etc/all' }], 'a file that web mounts with subPath stays old'],
  ['beside variables', { envFrom: [{ configMapRef: { name: 'sign' } }] }, [], 'variables and the subPath files of web stay old'],
])('names a subPath %s as the reason for an old value', (_, variables, mounts, says) => {
  const act = storyIn();
  const sign = (word: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'sign' }, data: { word } });
  const volumeMounts = [{ name: 'v', mountPath: '/etc/kiosk/word', subPath: 'word' }, ...mounts];
  const containers = [{ name: 'main', image: 'nginx:1.27', volumeMounts, ...variables }];
  act(file(sign('open'), workload('Deployment', 'web', {}, { containers, volumes: [{ name: 'v', configMap: { name: 'sign' } }] })));

  expect(act(file(sign('closed'))).outcome).toContain(says);
});

it('says that no scheduler is needed only of a pod that was created with its node', () => {
  const player = new StoryPlayer(DEFAULT_CONFIG);
  const bindOf = (object: object) => player.playToOutcome(file(object)).find(({ caption }) => caption.code === 'bind');
  expect(captionText(bindOf(workload('Deployment', 'placed', {}, { nodeName: 'node-1' }))!)).toContain('No scheduler is needed');
  expect(captionText(bindOf(workload('DaemonSet', 'agent'))!)).toContain('stores each choice');
});

function withDisk(run: ReturnType<typeof storyIn>): void {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const pod = {
    containers: [{ name: 'main', image: 'nginx:1.27', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec };
  run(file(claim, workload('Deployment', 'web', { strategy: { type: 'Recreate' } }, pod)));
}

it('tells the fault and the repair of an action before an older problem', () => {
  const run = storyIn();
  withDisk(run);
  expect(run('scale deployment web --replicas=3').outcome).toMatch(/^Stuck: .*disk/);
  expect(run('set image deployment/web main=ngnix:1.27').outcome).toMatch(/^Stuck: .*ngnix/);
  expect(run('rollout undo deployment/web').outcome).toBe('One problem of web is gone, and it has 1/3 pods ready.');
  expect(run('scale deployment web --replicas=4').outcome).toMatch(/^Stuck: .*disk/);
});

it('names the workload that was waiting for a node to come back', () => {
  const run = storyIn();
  run('cordon node-1 node-2');
  withDisk(run);
  run('uncordon node-1');
  expect(run({ type: 'nodeStop', node: 'node-3' }).outcome).toMatch(/^node-3 was silent for 6 minutes.* Stuck: .*disk/);
  expect(run({ type: 'nodeStart', node: 'node-3' }).outcome).toBe('Done: node-3 is Ready, and web now has a running pod on node-1.');
});

it('says what a change of labels has done to other pods', () => {
  const run = storyIn();
  const beside = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { role: 'db' } } };
  run('run db --image=nginx:1.27');
  run(file(workload('Deployment', 'web', {}, { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [beside] } } })));
  expect(run('label pod db role=db').outcome).toBe('Done: after the label change role=db on Pod db, web is running.');
  expect(run('label pod db team=a').outcome).toMatch(/^The labels of Pod db have changed/);

  run(file(workload('DaemonSet', 'agent', {}, { nodeSelector: { disk: 'ssd' } })));
  expect(run('label node node-1 node-2 disk=ssd').outcome).toMatch(/agent is running/);
  expect(run('label node node-1 disk-').outcome).toMatch(/node-1 no longer fits DaemonSet agent/);
});

it('names the taints that a node still has', () => {
  const run = storyIn();
  run('taint node node-1 gpu:NoSchedule gpu:NoExecute');
  expect(run('taint node node-1 gpu:NoExecute-').outcome).toBe('A taint is gone from node-1, but it still has gpu:NoSchedule.');
  expect(run('taint node node-1 gpu-').outcome).toMatch(/no longer keeps pods away/);
});

it('claims no right that a rule cannot grant', () => {
  const run = storyIn();
  const role = (resources: string[], verbs: string[]) =>
    file({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name: 'r' },
      rules: [{ apiGroups: [''], resources, verbs }],
    });
  run(role(['pods'], ['read']));
  expect(run('create rolebinding b --role=r --user=ann').outcome).toMatch(/^RoleBinding b gives User ann no right\. Note: Role r .* read,/);
  expect(run(role(['pods'], ['get', 'lsit'])).outcome).toMatch(/may now get pods\. Note: .* lsit,/);
  expect(run(role(['nodes'], ['get'])).outcome).toMatch(/no right\. Note: .* grants nothing on nodes/);
});

it('says when a budget or an autoscaler has no effect', () => {
  const run = storyIn();
  run(file(workload('Deployment', 'web', { replicas: 2 })));
  expect(run('create pdb web --selector=app=web --min-available=0').outcome).toMatch(/^This budget protects nothing/);
  run('scale deployment web --replicas=0');
  expect(run('autoscale deployment web --max=3').outcome).toMatch(/^The autoscaler does nothing/);
});

it('does not count the pods of a namesake as left behind', () => {
  const run = storyIn();
  run(file(workload('StatefulSet', 'web'), workload('Deployment', 'web')));
  expect(run('delete statefulset web').outcome).toMatch(/^Done: StatefulSet web is deleted/);
});

it('says why a new pod is deleted again', () => {
  const run = storyIn();
  run(file(workload('ReplicaSet', 'web')));
  expect(run('run extra --image=nginx:1.27 --labels=app=web').outcome).toMatch(/^Pod extra matched the selector of web, which had enough/);

  const spec = { nodeName: 'node1', containers: [{ name: 'main', image: 'nginx:1.27' }] };
  expect(run(file({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'lost' }, spec })).outcome).toMatch(/nodeName node1 is not a node/);
});

it('does not call a write that changes nothing a read', () => {
  const run = storyIn();
  run(file(workload('Deployment', 'web')));
  expect(run('delete pods -l app=wbe').outcome).toMatch(/^No object has changed/);
  expect(run('auth can-i get pods').outcome).toMatch(/^This only read/);

  const url = '/apis/apps/v1/namespaces/default/deployments/web';
  const headers = { 'content-type': 'application/merge-patch+json' };
  const http = { method: 'PATCH', url, headers, body: '{"spec":{"replicas":1}}', credentials: ADMINISTRATOR };
  expect(run({ type: 'request', http }).outcome).toMatch(/^No object has changed/);
});

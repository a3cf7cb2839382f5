import { beforeAll, describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG, bareConfigOf, withMemberClusters } from '#app/state/config.ts';
import { nginxGateway } from '#lib/catalog/addons/nginx-gateway.ts';
import type { ClusterAnswer, ClusterPodDetails, ClusterWorkload } from '#protocol/cluster.ts';
import { exampleText } from '#testing/examples.ts';
import { pod, service } from '#testing/page-cluster.ts';
import { PicturedCluster, routeText } from '#testing/pictured-cluster.ts';
import { StoryPlayer } from '#testing/story.ts';

const NGINX = { image: 'nginx:1.27' };
const CLOSED_PORT = { httpGet: { port: 81 }, periodSeconds: 1 };

const object = (apiVersion: string, kind: string, name: string, spec: object, namespace = 'default'): object => ({
  apiVersion,
  kind,
  metadata: { name, namespace },
  spec,
});

function workload(kind: string, name: string, spec: object = {}, namespace = 'default'): object {
  const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'app', ...NGINX }] } };
  return object('apps/v1', kind, name, { selector: { matchLabels: { app: name } }, template, ...spec }, namespace);
}

const claim = (name: string, spec: object = {}): object =>
  object('v1', 'PersistentVolumeClaim', name, { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec });

describe('the objects in the answer', () => {
  let cluster: PicturedCluster;
  const workloadNamed = (name: string): ClusterWorkload | undefined => cluster.answer.workloads.find((each) => each.name === name);
  const podNamed = (name: string): ClusterPodDetails | undefined => cluster.answer.pods.find(({ key }) => key === `default/${name}`);

  beforeAll(() => {
    cluster = new PicturedCluster();
  });

  it('are none in a new cluster, apart from the machines', () => {
    expect(cluster.answer).toMatchObject({ workloads: [], services: [], pods: [], disks: [], usesZones: false, usesNodeLabels: false });
    expect(cluster.answer.machines.map(({ address }) => address)).toEqual(['172.18.0.2', '172.18.0.3', '172.18.0.4']);
    expect(cluster.query({ type: 'cluster', showSystem: true }).workloads.map(({ name }) => name)).toContain('coredns');
  });

  it('have what each workload wants and has, in the order of creation', () => {
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
    cluster.apply(
      [
        workload('Deployment', 'web', { replicas: 2 }),
        workload('DaemonSet', 'agent'),
        service('web', 'web', 80),
        object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { scaleTargetRef, minReplicas: 2, maxReplicas: 5 }),
        object('policy/v1', 'PodDisruptionBudget', 'web', { minAvailable: 1, selector: { matchLabels: { app: 'web' } } }),
      ],
      1,
    );
    cluster.type('kubectl create job once --image=busybox:1.36 -- true');
    cluster.type('kubectl create cronjob nightly --image=busybox:1.36 --schedule=@daily -- true', 15);

    expect(cluster.answer.workloads.map(({ key, progress }) => [key, progress])).toEqual([
      ['deployments.apps/default/web', { type: 'replicas', wanted: 2, ready: 2 }],
      ['daemonsets.apps/default/agent', { type: 'perNode', wanted: 3, ready: 3 }],
      ['jobs.batch/default/once', { type: 'job', wanted: 1, succeeded: 1, failed: 0, parallelism: 1, state: 'complete' }],
      ['cronjobs.batch/default/nightly', { type: 'cron', schedule: '@daily', active: 0, isSuspended: false }],
    ]);
    expect(workloadNamed('web')).toMatchObject({ replicas: 2, autoscaler: { min: 2, max: 5 }, budget: { needed: 1, allowed: 1 } });
    expect(cluster.answer.services).toMatchObject([{ workload: 'default/web', endpoints: [{ isReady: true }, { isReady: true }] }]);
  });

  it('say why the API server refuses the pods of a workload', () => {
    cluster.type('kubectl create namespace small');
    cluster.type('kubectl create quota pods -n small --hard=pods=0', 2);
    cluster.apply([workload('StatefulSet', 'refused', {}, 'small')], 3);

    expect(workloadNamed('refused')?.refusal).toBe('quota');
    expect(workloadNamed('web')?.refusal).toBeUndefined();
  });

  it('say why a pod waits, is not ready or has restarted', () => {
    cluster.apply(
      [
        pod('huge', { ...NGINX, resources: { requests: { cpu: '100' } } }),
        pod('picky', NGINX, { nodeSelector: { disk: 'ssd' } }),
        pod('unready', { ...NGINX, readinessProbe: CLOSED_PORT }),
        pod('unhealthy', { ...NGINX, livenessProbe: CLOSED_PORT }),
        pod('crashing', { image: 'busybox:1.36', command: ['sh', '-c', 'exit 3'] }),
        object('networking.k8s.io/v1', 'NetworkPolicy', 'closed', { podSelector: { matchLabels: { app: 'unready' } } }),
      ],
      25,
    );

    expect(podNamed('huge')?.queued).toEqual({ type: 'rejected', plugins: ['NodeResourcesFit'], resources: ['cpu'] });
    expect(podNamed('unready')).toEqual({
      levels: expect.anything(),
      qosClass: 'BestEffort',
      key: 'default/unready',
      labels: ['app=unready'],
      failingProbe: 'readiness',
      isolation: { isOpen: false, policies: ['networkpolicies.networking.k8s.io/default/closed'] },
    });
    expect(podNamed('unhealthy')?.endedRuns?.reason).toBe('liveness');
    expect(podNamed('crashing')).toMatchObject({ endedRuns: { reason: 'exited', exitCode: 3 }, wait: { reason: 'backOff' } });
    expect(cluster.answer).toMatchObject({ usesNodeLabels: true, hasChangedLabels: false });
  });

  it.each(['label pod huge tier=big', 'label node node-1 disk=hdd', 'set selector service web app=other'])('notice `%s`', (line) => {
    cluster.type(`kubectl ${line}`);
    expect(cluster.answer.hasChangedLabels).toBe(true);

    cluster.type('kubectl annotate pod huge --overwrite note=' + line.replaceAll(' ', '-'));
    expect(cluster.answer.hasChangedLabels).toBe(false);
  });

  it('have the claims, the free volumes and the directories of nodes', () => {
    const volumes = [
      { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
      { name: 'logs', hostPath: { path: '/var/shop', type: 'DirectoryOrCreate' } },
    ];
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
    const spare = {
      capacity: { storage: '5Gi' },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'spare',
      hostPath: { path: '/mnt/spare' },
    };
    cluster.apply(
      [
        claim('data'),
        claim('waiting', { storageClassName: 'missing' }),
        object('v1', 'PersistentVolume', 'spare', spare, ''),
        pod('writer', { ...NGINX, volumeMounts }, { volumes, nodeSelector: { 'kubernetes.io/hostname': 'node-2' } }),
      ],
      20,
    );
    cluster.type('kubectl exec writer -- touch /data/a /data/b /logs/c');

    const users = [{ pod: 'default/writer', isMounted: true }];
    expect(cluster.answer.disks).toMatchObject([
      { key: 'persistentvolumeclaims/default/data', state: 'bound', size: '1Gi', users, fileCount: 2, volume: { phase: 'Bound' } },
      { name: 'waiting', state: 'pending', users: [] },
      { key: 'persistentvolumes//spare', state: 'available', size: '5Gi' },
      { key: 'node-2:/var/shop', name: '/var/shop', reach: ['node-2'], users, files: [{ path: 'c' }] },
    ]);
  });

  it('tell a volume that could not be deleted from a released one', () => {
    const volume = (name: string, persistentVolumeReclaimPolicy: string) => {
      const spec = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], storageClassName: name, hostPath: { path: `/${name}` } };
      return [
        object('v1', 'PersistentVolume', name, { ...spec, persistentVolumeReclaimPolicy }, ''),
        claim(name, { storageClassName: name }),
      ];
    };
    cluster.apply([...volume('kept', 'Retain'), ...volume('stuck', 'Delete')], 20);
    cluster.type('kubectl delete pvc kept stuck');

    const states = Object.fromEntries(cluster.answer.disks.map(({ name, state }) => [name, state]));
    expect(states).toMatchObject({ kept: 'released', stuck: 'failed' });
  });

  it('use zones once a pod is spread over them', () => {
    const constraint = { maxSkew: 1, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway' };
    cluster.apply([pod('spread', NGINX, { topologySpreadConstraints: [constraint] })], 1);
    expect(cluster.answer.usesZones).toBe(true);
  });
});

describe('the answer during a story', () => {
  const answerOf = ({ host }: StoryPlayer): ClusterAnswer =>
    host.handle({ type: 'query', query: { type: 'cluster', showSystem: false } }) as ClusterAnswer;

  it('has the pods and ghosts that have been told, and no others', () => {
    const player = new StoryPlayer();
    player.playToOutcome('create deployment web --image=nginx:1.27 --replicas=3');
    player.submitInput('set image deployment/web nginx=nginx:1.28');

    for (let isOver = false; !isOver;) {
      isOver = player.move('next').result !== undefined;
      const told = [...player.model.pods.values()].filter(({ namespace }) => namespace === 'default');
      const { pods, ghosts } = answerOf(player);

      expect(pods.map(({ key }) => key).sort()).toEqual(told.map(({ key }) => key).sort());
      for (const { uid, phase } of told) expect(ghosts.some((ghost) => ghost.pod.uid === uid)).toBe(phase === 'Terminating');
    }
    expect(answerOf(player).ghosts.map(({ removal }) => removal.type)).toEqual(['rollout', 'rollout', 'rollout']);
  });

  it('follows a lost machine until its pod is replaced', () => {
    const cluster = new PicturedCluster();
    cluster.apply([workload('Deployment', 'web', { replicas: 3 })], 15);
    cluster.input({ type: 'nodeStop', node: 'node-2' });
    cluster.play(60);

    expect(cluster.answer.machines.filter(({ offSinceUs }) => offSinceUs !== undefined)).toMatchObject([{ name: 'node-2' }]);
    expect(cluster.answer.pods.flatMap(({ wait }) => wait?.reason ?? [])).toEqual(['toleration']);

    cluster.play(310);
    expect(cluster.answer.ghosts).toMatchObject([{ pod: { node: 'node-2' }, removal: { type: 'taint' }, replacement: expect.any(String) }]);
  });
});

describe('the answer in other clusters', () => {
  it("folds a Gateway's proxy into the Gateway and its route", () => {
    const cluster = new PicturedCluster();
    cluster.applyText(nginxGateway.text, 15);
    cluster.applyText(exampleText('gateway'), 25);

    expect(cluster.answer.workloads.map(({ name }) => name)).toEqual(['hello-v1', 'hello-v2']);
    expect(cluster.answer.services.map(({ name }) => name)).toEqual(['hello-v1', 'hello-v2']);
    expect(cluster.answer.routers).toMatchObject([
      { kind: 'Gateway', name: 'web', routeCount: 1 },
      { kind: 'HTTPRoute', name: 'hello', hasBalancer: true, gateway: 'gateways.gateway.networking.k8s.io/default/web' },
    ]);
    expect(cluster.send(`curl -H Host:example.com -H X-Tester:yes ${cluster.answer.routers[0]?.address}`)).toBe(
      'outside > balancer hello > pod web-nginx > router web > router hello > service hello-v2 > pod hello-v2',
    );
  });

  it('leaves out the details of too many pods', () => {
    const cluster = new PicturedCluster();
    const spec = { containers: [{ name: 'app', ...NGINX }], schedulerName: 'absent', nodeSelector: { disk: 'ssd' } };
    cluster.apply([workload('ReplicaSet', 'many', { replicas: 410, template: { metadata: { labels: { app: 'many' } }, spec } })], 25);

    expect(cluster.answer).toMatchObject({ pods: [], usesNodeLabels: true, workloads: [{ progress: { wanted: 410, ready: 0 } }] });
  });

  it('has the containers and requests of bare machines, which have no etcd', () => {
    const cluster = new PicturedCluster(bareConfigOf(2));
    const [first, second] = cluster.answer.machines;
    expect(cluster.answer).toMatchObject({ workloads: [], ghosts: [], request: undefined });

    cluster.type('docker run -d --name site -p 8090:80 nginx:1.27', 10);
    expect(cluster.answer.containers).toMatchObject([{ node: first?.name, name: 'site', state: 'running' }]);
    expect(cluster.send(`ssh ${first?.name} curl localhost:8090`, 2)).toBe(`${first?.name} > ${first?.name}:8090 > container site`);
    expect(cluster.send(`ssh ${first?.name} ping -c 1 ${second?.address}`, 2)).toBe(`${first?.name} > ${second?.name}`);
  });

  it("has only the objects and requests of a federation's entered member", () => {
    const cluster = new PicturedCluster(withMemberClusters(DEFAULT_CONFIG, 2));
    expect(cluster.answer.workloads).toEqual([]);

    cluster.host.handle({ type: 'enter', cluster: 'member1' });
    cluster.apply([workload('Deployment', 'web'), service('web', 'web', 80)], 15);
    cluster.type('kubectl exec deployment/web -- curl -s web');
    expect(cluster.answer.workloads).toMatchObject([{ name: 'web', progress: { ready: 1 } }]);
    expect(routeText(cluster.request)).toBe('pod web > service web > pod web');

    cluster.host.handle({ type: 'enter', cluster: 'member2' });
    expect(cluster.answer).toMatchObject({ workloads: [], pods: [], request: undefined });
  });
});

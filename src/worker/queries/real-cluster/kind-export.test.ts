import { beforeAll, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { KindExportAnswer } from '#protocol/real-cluster.ts';
import { configOf } from '#app/state/config.ts';
import { PageCluster } from '#testing/page-cluster.ts';

let exported: KindExportAnswer;
const textOf = (name: string): string => exported.files.find((file) => file.name === name)?.text ?? '';
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

beforeAll(() => {
  const cluster = new PageCluster(configOf(2));
  for (const command of [
    'create namespace shop',
    'create deployment web --image=nginx:1.27 --replicas=2 -n shop',
    'expose deployment web --port=80 --type=NodePort -n shop',
    'run solo --image=nginx:1.27',
    'create job once --image=busybox:1.37 -- true',
    'label node node-1 disk=ssd node-role.kubernetes.io/db=yes',
    'taint node node-1 team=db:NoSchedule',
    'cordon node-2',
  ])
    cluster.run(command.split(' '));
  cluster.apply([{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: CLAIM }], 5);
  exported = cluster.query({ type: 'kindExport' });
});

it('exports what the user made, without what the cluster added', () => {
  const manifests = parseAllDocuments(textOf('manifests.yaml')).map((document) => document.toJS() as { kind: string; spec?: object });
  expect(manifests.map(({ kind }) => kind)).toEqual(['Namespace', 'Deployment', 'Service', 'Pod', 'Job', 'PersistentVolumeClaim']);
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'nginx', image: 'nginx:1.27', resources: {} }] } };
  expect(manifests[1]?.spec).toEqual({ replicas: 2, selector: { matchLabels: labels }, template });
  expect(manifests[2]?.spec).toEqual({ type: 'NodePort', selector: labels, ports: [{ port: 80, targetPort: 80 }] });
  expect(textOf('manifests.yaml')).not.toMatch(/uid|status|nodeName|kube-api-access|tolerations|resourceVersion|last-applied|volumeName/);
});

it('describes the same nodes for kind', () => {
  const { nodes } = parse(textOf('kind.yaml')) as { nodes: { kubeadmConfigPatches?: string[] }[] };
  expect(nodes).toMatchObject([
    { role: 'control-plane' },
    { role: 'worker', labels: { 'topology.kubernetes.io/zone': 'zone-a', disk: 'ssd' } },
    { role: 'worker', labels: { 'topology.kubernetes.io/zone': 'zone-b' } },
  ]);
  expect(parse(nodes[1]?.kubeadmConfigPatches?.[0] ?? '')).toEqual({
    kind: 'JoinConfiguration',
    nodeRegistration: { name: 'node-1', taints: [{ key: 'team', value: 'db', effect: 'NoSchedule' }] },
  });
  expect(textOf('kind.yaml')).not.toContain('node-role');
  expect(exported.commands).toEqual([
    'kind create cluster --name wheelhouse --config kind.yaml',
    'kubectl --context kind-wheelhouse label node node-1 --overwrite node-role.kubernetes.io/db=yes',
    'kubectl --context kind-wheelhouse cordon node-2',
    'kubectl --context kind-wheelhouse apply -f manifests.yaml',
  ]);
});

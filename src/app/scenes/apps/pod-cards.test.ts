import { expect, test } from 'vitest';
import type { AppObject, NodeSummary, PodSummary } from '#protocol/index.ts';
import { AppsCluster } from '#testing/apps-cluster.ts';
import { drawnTaints, isAlsoNotReady, isPodDown, readyContainers, troubledNodes } from '../diagram/pods.ts';
import { withoutCauses } from '../findings/graph.ts';
import { EMPTY_MODEL, applyUpdate } from '../model.ts';
import { isRolloutTopical, legendOf, withoutFirstStart } from './chart.ts';
import { dotsInLine } from './pod-slots.ts';
import { sceneOf } from './scene.ts';

const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 3}
        - {name: cache, image: "redis:7"}
`;

function runningShop() {
  const cluster = new AppsCluster();
  cluster.apply(SHOP);

  const model = () => {
    const { pods, nodes } = cluster.host.fullUpdate();
    return {
      pods: new Map(pods.map((pod) => [pod.key, pod])),
      nodes: new Map(nodes.map((node) => [node.name, node])),
      podsByNode: new Map(nodes.map(({ name }) => [name, pods.filter(({ node }) => node === name)])),
    };
  };
  const pod = () => [...model().pods.values()].find(({ workload }) => workload === 'default/shop') as PodSummary;
  const breakProbe = () => cluster.kubectl(['exec', 'deploy/shop', '--', 'rm', '/usr/share/nginx/html/index.html']);
  return { cluster, model, pod, breakProbe };
}

test('a pod’s card names its containers and the probe that fails, where it has room', () => {
  const { cluster, pod, breakProbe } = runningShop();
  const slotAt = (height: number, graph = cluster.graph()) => sceneOf(graph, { width: 750, height }).zones[0]?.rows[0]?.pods.slots[0];
  expect(slotAt(570)).toMatchObject({ size: 'contents', pod: { contents: { probes: [{ type: 'readiness', state: 'passing' }] } } });

  breakProbe();
  expect(readyContainers(pod())).toBe('1/2');
  expect(slotAt(570)?.pod?.contents).toEqual({
    containers: [
      { name: 'server', isReady: false },
      { name: 'cache', isReady: true },
    ],
    probes: [{ type: 'readiness', target: ':80/index.html', state: 'failing' }],
  });
  expect(slotAt(100)?.size).toBe('card');
  expect(slotAt(570, withoutCauses(cluster.graph()))?.pod?.contents?.probes).toEqual([]);
});

test('the chart of a finished rollout gives way to a failing probe', () => {
  const { cluster, model, breakProbe } = runningShop();
  const isCharted = (): boolean => {
    const { objects } = cluster.graph();
    return objects.some((each) => each.kind === 'Deployment' && isRolloutTopical(each, objects, model().pods));
  };
  expect(isCharted()).toBe(false);

  cluster.kubectl(['set', 'image', 'deploy/shop', 'server=nginx:1.28'], 60);
  expect(isCharted()).toBe(true);

  breakProbe();
  expect(isCharted()).toBe(false);
});

test('a node without power is drawn at once, and later as NotReady with its taint', () => {
  const { cluster, model, pod } = runningShop();
  expect(troubledNodes(model(), false)).toEqual([]);

  cluster.host.handle({ type: 'input', input: { type: 'nodeStop', node: pod().node } });
  cluster.advance(5);
  expect(isPodDown(pod(), model())).toBe(true);
  expect(troubledNodes(model(), false).map(isAlsoNotReady)).toEqual([false]);

  cluster.advance(60);
  const node = troubledNodes(model(), false)[0] as NodeSummary;
  expect(isAlsoNotReady(node)).toBe(true);
  expect(drawnTaints(node)).toEqual(['node.kubernetes.io/unreachable:NoExecute']);
});

test('the chart of a rollout leaves out the first start of its Deployment', () => {
  const { cluster } = runningShop();
  const firstSample = () => withoutFirstStart(cluster.rollout('shop').samples)[0];
  expect(firstSample()).toMatchObject({ ready: [0], starting: [1] });

  cluster.kubectl(['set', 'image', 'deploy/shop', 'server=nginx:1.28']);
  expect(firstSample()).toMatchObject({ ready: [1, 0], starting: [0, 0] });
});

test('the legend of a rollout numbers a revision whose image name is invalid', () => {
  const { cluster } = runningShop();
  cluster.kubectl(['set', 'image', 'deploy/shop', 'server=nginx：1.28']);

  const deployment = cluster.graph().objects.find(({ kind }) => kind === 'Deployment') as AppObject;
  const { objects } = applyUpdate(EMPTY_MODEL, cluster.host.fullUpdate());
  expect(legendOf(deployment, cluster.rollout('shop').revisions, objects).map(({ label }) => label)).toEqual(['1.27', '#2']);
});

test('a line has a dot for every pod, or leaves room for the number of the others', () => {
  expect([1, 4, 5, 100].map((total) => dotsInLine(total, 112))).toEqual([1, 4, 3, 2]);
  expect([3, 4, 10, 100].map((total) => dotsInLine(total, 84))).toEqual([3, 2, 2, 1]);
  expect([1, 2, 100].map((total) => dotsInLine(total, 28))).toEqual([1, 0, 0]);
});

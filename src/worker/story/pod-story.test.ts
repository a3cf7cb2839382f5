import { describe, expect, it } from 'vitest';
import type { Answer, FoundAttempt, Query, StoryFrame } from '#protocol/index.ts';
import { StoryPlayer, apply } from '#testing/story.ts';
import { verdictsOf } from '#app/scenes/flow/verdicts.ts';

const DATABASE = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  initContainers: [{name: init, image: 'busybox:1.36', command: ['true']}]
  containers:
    - name: db
      image: busybox:1.36
      command: [sleep, '9999']
      lifecycle: {preStop: {sleep: {seconds: 5}}}
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
`;

const codes = (frames: readonly StoryFrame[]) => frames.map(({ caption }) => caption.code).join(' ');
const ask = <T extends Query['type']>({ host }: StoryPlayer, query: Query & { type: T }) =>
  host.handle({ type: 'query', query }) as Extract<Answer, { type: T }>;
const placedPods = ({ model }: StoryPlayer) => [...model.pods.values()].filter(({ namespace, node }) => namespace === 'default' && node);

function stepTo(player: StoryPlayer, code: string) {
  let frame = player.move('next', false);
  while (frame.caption.code !== code && !frame.result) frame = player.move('next', false);
  expect(frame.caption.code).toBe(code);
  return frame;
}

function partsAt(player: StoryPlayer, code: string) {
  const pod = stepTo(player, code).step.pods?.[0]?.slice('pods/'.length) ?? '';
  return ask(player, { type: 'podParts', pod }).parts;
}

describe('in the step that creates seven pods', () => {
  function atCreation() {
    const player = new StoryPlayer();
    player.submitInput('create deployment web --image=nginx:1.27 --replicas=7');
    stepTo(player, 'createReplicaSet');
    return player;
  }

  it('no view has a pod on a node', () => {
    const player = atCreation();
    const table = ask(player, { type: 'dashboardTable', resource: 'pods', namespace: 'default', viewAs: '' });
    expect(placedPods(player)).toEqual([]);
    expect(table.rows).toHaveLength(7);
    expect(JSON.stringify([table.rows, ask(player, { type: 'apps', showSystem: false })])).not.toContain('node-');
    for (const node of player.model.nodes.keys()) expect(JSON.stringify(ask(player, { type: 'node', node }))).not.toContain('default/web');
  });

  it('the deeper levels show the exact state, and the story returns to its own', () => {
    const player = atCreation();
    player.send({ type: 'show', state: 'exact' });
    expect(placedPods(player)).not.toEqual([]);
    player.send({ type: 'show', state: 'told' });
    expect(placedPods(player)).toEqual([]);
  });

  it('an action makes the picture catch up', () => {
    const player = atCreation();
    player.submitInput({ type: 'nodeStop', node: 'node-1' });
    expect(placedPods(player)).not.toEqual([]);
  });
});

it('looking at the parts of pods changes nothing in the cluster', () => {
  const [watched, unwatched] = [new StoryPlayer(), new StoryPlayer()];
  const line = 'create deployment web --image=nginx:1.27 --replicas=7';
  watched.submitInput(line);
  for (const code of ['sandbox', 'network', 'pull', 'doneRunning']) partsAt(watched, code);
  unwatched.playToOutcome(line);
  expect(watched.host.save()).toEqual(unwatched.host.save());
  expect(watched.model.pods).toEqual(unwatched.model.pods);
});

it('assembles a pod in order, and takes it apart', () => {
  const player = new StoryPlayer();
  expect(codes(player.playToOutcome(apply(DATABASE)))).toBe(
    'submit store notice schedule provisionDynamic bind attach volume sandbox network init imageCached start doneRunning',
  );
  player.playToOutcome('expose pod db --port=80');
  player.submitInput('delete pod db');
  expect(partsAt(player, 'endpointRemoved')).toMatchObject({ services: [{ isReady: false }], containers: [{}, { state: 'running' }] });
  expect(partsAt(player, 'wait_termination')?.containers[1]?.state).toBe('preStop');
  expect(partsAt(player, 'stop')?.containers[1]).toMatchObject({ state: 'stopping', deadline: { leftUs: expect.closeTo(25e6, -6) } });
  expect(partsAt(player, 'wait_termination')).toMatchObject({ sandbox: 'present', containers: [{}, { state: 'stopping' }] });
  expect(partsAt(player, 'teardown')).toMatchObject({ sandbox: 'stopped', volumes: [{ phase: 'unmounted' }, {}] });
});

it('tells of no SIGTERM for a container that has already exited', () => {
  const player = new StoryPlayer();
  player.playToOutcome('create service clusterip web --tcp=80');
  expect(codes(player.playToOutcome('run box --image=busybox --rm -it -- wget -qO- http://web'))).toMatch(/ start teardown gone /);
});

it.each([
  ['--image=ngnix', 'pullFailed', { containers: [{ problem: { reason: 'ErrImagePull' }, deadline: { until: 'retry' } }] }],
  ['--image=busybox -- false', 'wait_crashBackOff', { containers: [{ exitCode: 1, problem: { reason: 'CrashLoopBackOff' } }] }],
  [
    '--image=nginx --overrides={"spec":{"containers":[{"name":"a","image":"nginx","readinessProbe":{"tcpSocket":{"port":81}}}]}}',
    'probeFails',
    { containers: [{ state: 'running', probes: [{ state: 'failing', target: ':81', answer: 'connection refused' }] }] },
  ],
  [
    '--image=nginx --overrides={"spec":{"volumes":[{"name":"v","configMap":{"name":"x"}}],"containers":[{"name":"a","image":"nginx","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}}',
    'cannotStart',
    { sandbox: 'absent', volumes: [{ problem: { cause: { why: 'noConfigMap' } } }, { problem: undefined }] },
  ],
])('puts the failure of `run a %s` on its part', (flags, code, parts) => {
  const player = new StoryPlayer();
  player.submitInput(`run a ${flags}`);
  expect(partsAt(player, code)).toMatchObject(parts);
});

it('times the wait for a second pull by that pull, and not by its report', () => {
  const player = new StoryPlayer();
  player.submitInput('run a --image=ngnix');
  expect(stepTo(player, 'wait_pullBackOff').caption.params['seconds']).toBeLessThanOrEqual(16);
  expect(partsAt(player, 'pullFailedAgain')?.containers[0]).toMatchObject({ failedPulls: 2, deadline: { totalUs: 20e6 } });
});

it('stops a refused object at the stage that refuses it', () => {
  const player = new StoryPlayer();
  player.submitInput('create configmap a --as=bob');
  expect(stepTo(player, 'refused').step.submission).toMatchObject({ state: 'refused', kind: 'ConfigMap', name: 'a', stage: 'Authorize' });
});

it('does not blame storage for a refused update, or admission for a request that cannot be decoded', () => {
  const player = new StoryPlayer();
  player.submitInput('patch namespace default -p {"metadata":{"labels":{"a":"[b]"}}}');
  const invalid = stepTo(player, 'refused').caption.params;
  expect([invalid['stage'], invalid['variant']]).toEqual(['Admit', undefined]);

  const other = new StoryPlayer();
  other.submitInput('patch namespace default -p {"metadata":{"labels":{"a":["b"]}}}');
  expect(stepTo(other, 'refused').caption.params).toMatchObject({ variant: 'decoding' });
});

it('gives each node its verdict on each pod, and calls a tie a tie', () => {
  const player = new StoryPlayer();
  player.playToOutcome('taint node node-3 gpu=true:NoSchedule');
  player.submitInput('create deployment web --image=nginx:1.27 --replicas=2');
  const results = stepTo(player, 'schedule').step.decisions?.map(({ messageId }) =>
    verdictsOf(ask(player, { type: 'attempt', messageId }).found as FoundAttempt)
      .map(({ result }) => result)
      .toSorted(),
  );
  expect(results).toEqual([
    ['best', 'lower', 'rejected'],
    ['picked', 'rejected', 'tied'],
  ]);
});

it('says that a node has the most room only if it leads every other node', () => {
  const player = new StoryPlayer();
  const runOn = (node: string) =>
    `run on-${node} --image=nginx --overrides={"spec":{"nodeName":"${node}","containers":[{"name":"a","image":"nginx","resources":{"requests":{"cpu":"1","memory":"2Gi"}}}]}}`;
  player.playToOutcome(runOn('node-1'));
  player.playToOutcome(runOn('node-3'));
  player.submitInput('run web --image=httpd');

  const [{ messageId } = { messageId: 0 }] = stepTo(player, 'schedule').step.decisions ?? [];
  const verdicts = verdictsOf(ask(player, { type: 'attempt', messageId }).found as FoundAttempt);
  expect(verdicts.filter(({ hasMostRoom }) => hasMostRoom).map(({ node }) => node.name)).toEqual(['node-2']);
});

it('says that pods need no disk only if the storage plugin mounts none', () => {
  const networkCaption = (input: Parameters<StoryPlayer['playToOutcome']>[0]) =>
    new StoryPlayer().playToOutcome(input).find(({ caption }) => caption.code === 'network')?.caption;
  const withDisk = apply(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: a }
spec:
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  containers: [{ name: a, image: nginx, volumeMounts: [{ name: data, mountPath: /data }] }]
`);

  expect(networkCaption('create deployment web --image=nginx:1.27 --replicas=3')?.params).toMatchObject({ variant: 'noDisks' });
  expect(networkCaption('run a --image=nginx')?.params).toMatchObject({ variant: 'noDisk' });
  expect(networkCaption(withDisk)?.params).not.toHaveProperty('variant');
});

it('keeps the step numbers that released lesson files use', () => {
  const player = new StoryPlayer();
  const numbered = (line: string) => codes(player.playToOutcome(line).filter(({ lessonNumber }) => lessonNumber));
  expect(numbered('create deployment web --image=nginx:1.27')).toBe(
    'submit store createReplicaSet notice schedule bind sandbox network start doneRunning',
  );
  expect(numbered('delete pod -l app=web')).toMatch(/^submitDelete storeTerminate recreate launch \w+$/);
});

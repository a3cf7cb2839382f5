// The order and the lengths of the cues in everyday situations.
import { expect, test } from 'vitest';
import { isOvertaken } from '#app/scenes/cluster/cause/recall.ts';
import { layOutAfter, layOutMotion } from '#app/scenes/cluster/frames.ts';
import { clusterScene } from '#app/scenes/cluster/scene.ts';
import { beforeArrival, summaryOf } from '#app/scenes/cluster/cause/together.ts';
import { type Motion, clusterTimeAt, frameAt, motionOf, stopsOf, timeOfClusterTime } from '#app/scenes/motion/motion.ts';
import type { UserInput } from '#protocol/index.ts';
import { textOf } from '../cluster-picture/cause-geometry.ts';
import { yamlOf } from '../diagnosis/student.ts';
import { pod } from '../page-cluster.ts';
import { apply, command } from '../story.ts';
import { effectsBeforeCauses } from './order.ts';
import { PlayedCluster } from './played-cluster.ts';

function play(cluster: PlayedCluster, input: UserInput, readingMs = 0): Motion {
  cluster.submitInput(input);
  const motion = cluster.nextMotion('cluster', { readingMs: () => readingMs })!;
  cluster.moveStory('result');
  return motion;
}

function clusterWithWeb() {
  const cluster = new PlayedCluster();
  const motion = play(cluster, command('create deployment web --image=nginx:1.27 --replicas=3'));
  return { cluster, motion };
}

const actsOf = ({ cues }: Motion) =>
  cues.flatMap((cue) => (cue.event.type === 'act' ? { ...cue, cause: summaryOf(cue.event.causes)! } : []));
const deedsOf = (motion: Motion) => actsOf(motion).map(({ cause }) => textOf(cause).deed);

test('pods that overlap in time are created, placed and started together', () => {
  const { motion } = clusterWithWeb();
  const place = 'picks node-1, node-2, node-3';

  expect(deedsOf(motion)).toEqual(['creates Deployment web', 'creates 3 pods', place, place, 'pulls nginx:1.27', 'starts nginx']);
  expect(actsOf(motion).map(({ cause }) => cause.route.map(({ type }) => type).join(' '))).toEqual([
    'client apiServer controllers',
    'controllers apiServer scheduler',
    'scheduler',
    'scheduler apiServer kubelet pod',
    'kubelet pod',
    'kubelet pod',
  ]);
});

test('the check of the order notices an effect that comes one cue early', () => {
  const { motion } = clusterWithWeb();
  const cues = motion.cues.map((cue) => ({ ...cue, before: cue.after, sayMs: 100, travelMs: 100, holdMs: 100 }));

  expect(effectsBeforeCauses(motion)).toEqual([]);
  expect(effectsBeforeCauses(motionOf(motion.start, [{ frame: undefined, cues }])).join()).toMatch(/exists .* is on a node .* is ready/);
});

test('scaling by one takes at most ten seconds, and a step that shows nothing has no caption', () => {
  const { cluster } = clusterWithWeb();
  const { durationMs, steps, cues } = play(cluster, command('scale deployment web --replicas=4'), 4_500);
  const silent = steps.filter((_, index) => !cues.some(({ step, event }) => step === index && event.type === 'act'));

  expect(durationMs).toBeLessThanOrEqual(10_000);
  expect(silent.length).toBeGreaterThan(0);
  expect(silent.filter(({ frame, told }) => told === frame && !frame?.result)).toEqual([]);
});

test('the scheduling and the start of a replacement take a second together, and those of a pod that was asked for are dwelt on', () => {
  const { cluster, motion: created } = clusterWithWeb();
  const [name] = [...cluster.model.pods.values()].filter(({ namespace }) => namespace === 'default').map((each) => each.name);
  const { cues } = play(cluster, command(`delete pod ${name} --wait=false`));
  const brief = cues.filter(({ isBrief }) => isBrief);

  expect(created.cues.filter(({ isBrief }) => isBrief)).toEqual([]);
  expect(new Set(actsOf({ ...created, cues: brief }).map(({ cause }) => cause.kind))).toEqual(new Set(['schedule', 'start']));
  expect(brief.reduce((sum, { startMs, endMs }) => sum + endMs - startMs, 0)).toBeLessThanOrEqual(1_010);
});

test('a step that names its subject gives the other events a second, and a wait that it names gets time', () => {
  const { cluster } = clusterWithWeb();
  cluster.submitInput({ type: 'nodeStop', node: 'node-2' });
  const subject = { things: [{ type: 'object', key: 'nodes//node-2' } as const], causeKind: undefined };
  const motion = cluster.nextMotion('cluster', { dwellsOn: ['wait_nodeGrace'], subject })!;
  const wait = motion.steps.find(({ frame }) => frame?.caption.code === 'wait_nodeGrace')!;
  const worded = actsOf(motion).filter(({ isBrief }) => !isBrief);

  expect(wait.endMs - wait.startMs).toBeGreaterThan(2_700);
  expect(worded.map(({ cause }) => cause.deed.code)).toEqual(['nodeStop', 'heartbeat', 'heartbeat', 'markNotReady', 'evict']);
});

test('a watched action ends on its result, in the room in which it was played', () => {
  const { cluster } = clusterWithWeb();
  const motion = play(cluster, { type: 'nodeStop', node: 'node-2' });
  const causeOf = (code: string) => actsOf(motion).find(({ cause }) => cause.deed.code === code)!.cause;

  expect(isOvertaken(causeOf('evict'), motion, false)).toBe(true);
  expect([false, true].map((hasText) => isOvertaken(causeOf('replace'), motion, hasText))).toEqual([false, true]);

  const room = { width: 900, height: 500 };
  const options = { room, choices: {}, showSystem: false, showsCauses: true, selected: undefined, slots: new Map() };
  const frames = layOutMotion(motion, options);
  const last = [...frames.scenes.values()].at(-1)!;
  const { model, cluster: answer } = cluster.resting;
  const { layout } = layOutAfter(frames, clusterScene(model, answer!, { ...options, slots: last.scene.slots }), room);

  const boxesOf = ({ bounds, machines }: typeof layout) => [bounds, machines.map(({ box, tiles }) => [box, tiles.map((tile) => tile.box)])];
  expect(boxesOf(layout)).toEqual(boxesOf(last.layout));
});

test('a caption stands for as long as it takes to read, or is not shown', () => {
  const cluster = new PlayedCluster();
  const manifests = ['menu', 'tabs'].flatMap((name) => [
    pod(name, { image: name === 'menu' ? 'nginx:1.27' : 'redis:7' }),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { type: 'LoadBalancer', selector: { app: name }, ports: [{ port: 80 }] },
    },
  ]);
  const inputs = [
    apply(manifests.map((each) => yamlOf(each)).join('\n---\n')),
    command('create deployment web --image=nginx:1.27 --replicas=3'),
    command('set image deployment/web nginx=nginx:1.28'),
    command('set image deployment/web nginx=nginx:9.99'),
  ];

  for (const input of inputs) {
    const { steps } = play(cluster, input, 3_600);
    const told = [...new Set(steps.flatMap((step) => (step.told && !step.told.result ? [step.told] : [])))];
    const shownMs = told.map((frame) =>
      steps.filter((step) => step.told === frame).reduce((sum, step) => sum + step.endMs - step.startMs, 0),
    );

    expect(told.length).toBeGreaterThan(0);
    expect(Math.min(...shownMs)).toBeGreaterThan(3_590);
    expect(steps.at(-1)?.told?.result).toBeDefined();
  }
});

test('failed probes count up, each faster than the one before, and an answer is not told before it has arrived', () => {
  const livenessProbe = { httpGet: { path: '/missing', port: 80 }, periodSeconds: 5, initialDelaySeconds: 2 };
  const motion = play(new PlayedCluster(), apply(yamlOf(pod('web', { image: 'nginx:1.27', livenessProbe }))));
  const probes = actsOf(motion)
    .filter(({ cause }) => cause.kind === 'probe')
    .slice(0, 3);
  const lengths = probes.map(({ startMs, endMs }) => endMs - startMs);

  expect(probes.map(({ cause }) => cause.amount?.value)).toEqual([1, 2, 3]);
  expect(lengths).toEqual([...new Set(lengths)].sort((a, b) => b - a));
  expect(textOf(beforeArrival(probes[1]!.cause)!)).toMatchObject({ deed: 'GET /missing?', detail: 'failure 1 of 3' });
  expect(frameAt(motion, probes[2]!.endMs).snapshot.model.pods.get('default/web')?.restarts).toBe(0);
});

test('a long wait takes about two seconds, in which the cluster’s time runs', () => {
  const { cluster } = clusterWithWeb();
  const motion = play(cluster, { type: 'nodeStop', node: 'node-2' });
  const parts = motion.cues.filter(({ event }) => event.type === 'wait' && event.untilUs - event.fromUs > 250e6);
  const [startMs, endMs] = [parts[0]!.startMs, parts.at(-1)!.endMs];
  const middleMs = (startMs + endMs) / 2;

  expect(deedsOf(motion).slice(3, 6)).toEqual(['marks node-2 NotReady', 'evicts the pod', 'creates a replacement']);
  expect(endMs - startMs).toBeCloseTo(2_000, -2);
  expect(clusterTimeAt(motion, middleMs) - clusterTimeAt(motion, startMs)).toBeCloseTo(150e6, -7);
  expect(timeOfClusterTime(motion, clusterTimeAt(motion, middleMs))).toBeCloseTo(middleMs, 0);
  expect(stopsOf(motion).filter((timeMs) => timeMs > startMs && timeMs <= endMs)).toEqual([endMs]);
});

test('a request is played as a call, and the command that only sends it is not', () => {
  const { cluster } = clusterWithWeb();
  play(cluster, command('expose deployment web --port=80'));
  play(cluster, command('run client --image=busybox:1.36 -- sleep 3600'));
  const motion = play(cluster, command('exec client -- wget -qO- web'));

  expect(motion.cues.filter(({ event }) => event.type !== 'change').map(({ event }) => event)).toMatchObject([
    { type: 'call', request: { status: '200 OK' } },
  ]);
  expect(motion.start.cluster?.request).toBeUndefined();
});

test('preparing a motion leaves the playhead and the saved work as they are', () => {
  const { cluster } = clusterWithWeb();
  cluster.submitInput(command('set image deployment/web nginx=nginx:1.28'));
  const saved = cluster.host.save();

  expect(cluster.nextMotion('cluster')?.cues.length).toBeGreaterThan(20);
  expect(cluster.host.save()).toEqual(saved);
});

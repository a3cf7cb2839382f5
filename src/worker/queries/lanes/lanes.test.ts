import { describe, expect, test } from 'vitest';
import { configOf, withMemberClusters } from '#app/state/config.ts';
import { federationExample } from '#lib/catalog/federation.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { ActionEffects, Interval, Lanes, LanesAnswer, PodLanes } from '#protocol/lanes.ts';
import { SITUATIONS, behaving, lanesOf, workload } from '#testing/lane-situations.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { StoryPlayer, apply } from '#testing/story.ts';
import { actionEffects } from '#worker/reading/lanes/effects.ts';

const seconds = (us = 0): number => Math.round(us / SECOND_US);
const lengthOf = ({ fromUs, toUs }: Interval): number => seconds(toUs - fromUs);
const lasting = (intervals: readonly Interval[] = []): readonly Interval[] => intervals.filter((each) => lengthOf(each) >= 1);
const statesOf = (intervals: readonly Interval[] = []): readonly string[] => lasting(intervals).map(({ state }) => state);
const firstPod = ({ pods }: Lanes): PodLanes => pods[0]!;
const readyUs = ({ life }: PodLanes): number => life.intervals.find(({ state }) => state === 'ready')!.fromUs;
const effectsOf = ({ host }: PageCluster): ActionEffects => actionEffects(host['session']);

const waitsOf = (intervals: readonly Interval[], state: Interval['state']): readonly number[] =>
  intervals.filter((each) => each.state === state).map(({ lengthUs }) => seconds(lengthUs));

describe('the lanes show', () => {
  test('a lost node until its pods are replaced', () => {
    const cluster = SITUATIONS.lostNode();
    const lanes = lanesOf(cluster);
    const { life, replacement } = firstPod(lanes);
    const [node] = lanes.nodes;

    expect(statesOf(node?.intervals)).toEqual(['nodeReady', 'poweredOff', 'nodeNotReady']);
    expect(lasting(life.intervals)).toMatchObject([
      { state: 'ready' },
      { state: 'dead', detail: 'endpoint' },
      { state: 'tolerated', lengthUs: 300 * SECOND_US },
      { state: 'terminating', isOpen: true },
    ]);
    expect(life.marks).toMatchObject([{ type: 'removed', removal: { type: 'taint', seconds: 300 } }]);
    expect(lanes.pods.find(({ pod }) => pod.uid === replacement)?.pod.phase).toBe('Running');
    expect(lanes.pods.filter((each) => !each.replacement).every(({ createdUs }) => createdUs > lanes.from.atUs)).toBe(true);

    const [outage] = lanes.visitors[0]?.outages ?? [];
    expect(Math.abs(seconds(outage!.toUs - node!.intervals[2]!.fromUs))).toBeLessThanOrEqual(2);

    const { ghosts, waits } = effectsOf(cluster);
    expect(ghosts[0]).toMatchObject({ removal: { type: 'taint' }, isStored: true, replacement });
    expect(waits).toMatchObject([{ of: 'node', id: 'node-2', reason: 'poweredOff' }]);
  });

  test('an outage that began before the action', () => {
    const cluster = SITUATIONS.lostNode();
    expect(lanesOf(cluster).visitors[0]?.earlierOutage).toBeUndefined();

    cluster.run(['scale', 'deployment/web', '--replicas=0'], 20);
    cluster.run(['scale', 'deployment/web', '--replicas=1'], 20);
    const { from, visitors } = lanesOf(cluster);
    expect(seconds(from.atUs - visitors[0]!.earlierOutage!.fromUs)).toBeGreaterThanOrEqual(18);
  });

  test('the failures of a liveness probe, and each kill', () => {
    const cluster = SITUATIONS.probes();
    const { life, containers } = firstPod(lanesOf(cluster));
    const series = containers[0]?.probes[0]?.series ?? [];

    expect(life.marks).toMatchObject(Array.from({ length: 3 }, () => ({ type: 'killed', reason: 'LivenessProbe' })));
    expect(series.reduce((sum, { hasPassed, count }) => sum + (hasPassed ? 0 : count), 0)).toBe(9);
    expect(seconds(life.marks[2]!.atUs - series.at(-1)!.lastUs)).toBe(0);
    expect(effectsOf(cluster)).toMatchObject({ containerEnds: [{ count: 3, last: { type: 'killed' } }], waits: [{ reason: 'backOff' }] });
  });

  test('the time from a hang until a probe notices it', () => {
    const { brackets, containers, life } = firstPod(lanesOf(SITUATIONS.hang()));
    const startedUs = life.intervals.find(({ state }) => state === 'starting')!.fromUs;
    const [hang] = containers[0]!.hangs;

    expect(seconds(hang!.fromUs - startedUs)).toBe(60);
    expect(brackets).toContainEqual({ cause: 'hang', effect: 'killed', fromUs: hang!.fromUs, toUs: life.marks[0]!.atUs, failures: 3 });
  });

  test('as many failures before a pod leaves its Service as its probe allows', () => {
    const cluster = new PageCluster();
    cluster.apply(
      [
        workload(
          'Deployment',
          'web',
          1,
          { readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 3 } },
          behaving('unhealthy-after=20s'),
        ),
      ],
      40,
    );

    expect(firstPod(lanesOf(cluster)).brackets).toMatchObject([{ cause: 'hang', effect: 'notReady', failures: 3 }]);
  });

  test('a startup probe that holds the liveness probe back', () => {
    const [startup, liveness] = firstPod(lanesOf(SITUATIONS.startupProbe())).containers[0]?.probes ?? [];

    expect(startup).toMatchObject({
      probe: 'startup',
      series: [
        { hasPassed: false, count: 10 },
        { hasPassed: true, count: 1 },
      ],
    });
    expect(liveness?.series).toMatchObject([{ hasPassed: true }]);
    expect(liveness?.series[0]?.firstUs).toBeGreaterThan(startup!.series[1]!.firstUs);
  });

  test('a growing back-off, as a loop', () => {
    const lanes = lanesOf(SITUATIONS.backOff());

    expect(waitsOf(firstPod(lanes).life.intervals, 'backOff')).toEqual([10, 20, 40, 80, 160, 300]);
    expect(lanes.loops).toMatchObject([{ event: { type: 'exited', exitCode: 1 }, timesUs: { length: 7 } }]);
  });

  test('the back-off between pulls that fail', () => {
    expect(waitsOf(firstPod(lanesOf(SITUATIONS.missingImage())).life.intervals, 'pullBackOff')).toEqual([10, 20, 40, 80]);
  });

  test('init containers in order', () => {
    const cluster = SITUATIONS.initContainers();
    const pod = firstPod(lanesOf(cluster));
    const inits = pod.life.intervals.filter(({ state }) => state === 'init');

    expect(inits.map((each) => [each.detail, lengthOf(each)])).toEqual([
      ['migrate', 5],
      ['warm-cache', 3],
    ]);
    expect(readyUs(pod)).toBeGreaterThan(inits[1]!.toUs);
    expect(effectsOf(cluster).containerEnds).toEqual([]);
  });

  test('preStop and the grace period beside the endpoint', () => {
    const lanes = lanesOf(SITUATIONS.preStop());
    const { life, grace, endpoint } = firstPod(lanes);

    expect(
      lasting(life.intervals)
        .slice(1)
        .map((each) => [each.state, lengthOf(each)]),
    ).toEqual([
      ['preStop', 10],
      ['stopping', 20],
    ]);
    expect(waitsOf(grace, 'grace')).toEqual([30]);
    expect(life.marks.map(({ type }) => type)).toEqual(['removed', 'graceOver']);
    expect(statesOf(endpoint)).toEqual(['endpoint', 'noEndpoint']);
    expect(seconds(endpoint[1]!.fromUs - lanes.from.atUs)).toBe(0);
  });

  test('a rollout under visitors, with a new pod for each old one', () => {
    const { pods, visitors } = lanesOf(SITUATIONS.rollout());
    const [old, fresh] = ['1.27', '1.28'].map((version) => pods.filter(({ pod }) => pod.version === version));

    expect(old?.map(({ life }) => life.marks)).toMatchObject(Array.from({ length: 4 }, () => [{ removal: { type: 'rollout' } }]));
    expect(new Set(old?.map(({ replacement }) => replacement))).toEqual(new Set(fresh?.map(({ pod }) => pod.uid)));
    expect(visitors).toMatchObject([{ target: 'services/default/web', intervals: [{ count: 20, isOpen: true }] }]);
  });

  test('the order of a StatefulSet', () => {
    const { pods } = lanesOf(SITUATIONS.statefulSet());

    expect(pods.map(({ pod }) => pod.name)).toEqual(['db-0', 'db-1', 'db-2']);
    for (const index of [1, 2]) expect(pods[index]?.createdUs).toBeGreaterThan(readyUs(pods[index - 1]!));
  });

  test('the retries of a Job', () => {
    const { workloads, loops } = lanesOf(SITUATIONS.jobRetries());
    const { intervals = [], marks } = workloads[0]?.jobs ?? {};

    expect(waitsOf(intervals, 'jobBackOff')).toEqual([10, 20, 40]);
    expect(marks).toMatchObject([{ type: 'jobFailed', reason: 'BackoffLimitExceeded' }]);
    expect(loops).toMatchObject([{ pods: { length: 4 }, event: { type: 'exited' } }]);
  });

  test('the runs and skips of a CronJob, but not after an action that has nothing to do with it', () => {
    const cluster = SITUATIONS.cronJob();
    const marks = lanesOf(cluster).workloads[0]?.jobs.marks.filter(({ type }) => type !== 'jobComplete') ?? [];

    expect(marks.map(({ type }) => type).join()).toBe('scheduled,skipped,scheduled,skipped,scheduled,skipped,scheduled');
    expect(seconds(marks[1]!.atUs - marks[0]!.atUs)).toBe(60);

    cluster.run(['create', 'configmap', 'other'], 130);
    expect(cluster.query({ type: 'lanes' }).lanes).toBeUndefined();
  });

  test('memory that rises to its limit', () => {
    const { life, containers } = firstPod(lanesOf(SITUATIONS.memory()));
    const { limit = 0, points = [] } = containers[0]?.memory ?? {};
    const atKill = points.find(({ atUs }) => atUs === life.marks[0]?.atUs);

    expect(life.marks[0]?.type).toBe('outOfMemory');
    expect(limit).toBe(128 * 2 ** 20);
    expect(atKill?.value).toBe(limit);
    expect(points[0]?.value).toBe(0);
  });

  test('load against the target of an autoscaler, and its window', () => {
    const up = lanesOf(SITUATIONS.scaleUp()).workloads[0]?.autoscaler;
    expect(up?.load).toMatchObject({ unit: 'percent', limit: 50 });
    expect(up?.load.points.some(({ value }) => value > 50)).toBe(true);
    expect(up?.replicas.map(({ count }) => count)).toEqual([1, 2]);

    const [, window, after] = lanesOf(SITUATIONS.scaleDown()).workloads[0]?.autoscaler?.replicas ?? [];
    expect(window).toMatchObject({ state: 'window', count: 2, lengthUs: 300 * SECOND_US });
    expect(after?.count).toBe(1);
    expect(seconds(after!.fromUs - window!.deadlineUs!)).toBeLessThanOrEqual(15);
  });
});

describe('the current action', () => {
  const WEB = workload('Deployment', 'web', 2);

  function deployed(): PageCluster {
    const cluster = new PageCluster();
    cluster.apply([WEB], 20);
    return cluster;
  }

  test('has no lanes in a new cluster', () => {
    expect(new PageCluster().query({ type: 'lanes' }).lanes).toBeUndefined();
  });

  test('goes on through a read, a command in a pod, a curl, a wait and a mistake', () => {
    const cluster = deployed();
    const { from, pods } = lanesOf(cluster);

    cluster.run(['get', 'pods']);
    cluster.run(['exec', 'deployment/web', '--', 'ls']);
    cluster.run(['http://node-1'], 2, 'curl');
    cluster.run(['30'], 31, 'sleep');
    cluster.run(['scael', 'deployment/web']);
    expect(lanesOf(cluster)).toMatchObject({ from, pods: pods.map(({ pod }) => ({ pod })) });
  });

  test('leaves out what it has not changed', () => {
    const cluster = deployed();
    cluster.run(['scale', 'deployment/web', '--replicas=3'], 20);
    expect(lanesOf(cluster).pods).toHaveLength(1);
  });

  test('leaves out a pod that was already failing', () => {
    const cluster = SITUATIONS.backOff();
    cluster.apply([WEB], 400);
    expect(new Set(lanesOf(cluster).pods.map(({ pod }) => pod.workload))).toEqual(new Set(['default/web']));
  });

  test('includes a failing pod whose image it has changed, even if that pod goes on to crash', () => {
    const cluster = new PageCluster();
    cluster.run(['run', 'db', '--image=postgres:177'], 70);
    cluster.run(['set', 'image', 'pod/db', 'db=postgres:17'], 100);

    expect(waitsOf(firstPod(lanesOf(cluster)).life.intervals, 'backOff').slice(0, 3)).toEqual([10, 20, 40]);
  });

  test('is the earlier one again after an undo', () => {
    const cluster = deployed();
    const before = lanesOf(cluster);
    cluster.run(['delete', 'deployment', 'web'], 20);
    expect(effectsOf(cluster).ghosts).toHaveLength(2);

    cluster.host.handle({ type: 'undo' });
    expect(lanesOf(cluster)).toEqual(before);
    expect(effectsOf(cluster).ghosts).toEqual([]);
  });

  test('ends at the playhead, unless it is asked to keep its extent, which stops at the next action', () => {
    const cluster = deployed();
    const whole = lanesOf(cluster);
    cluster.run(['delete', 'deployment', 'web'], 20);
    const until = lanesOf(cluster).to;

    cluster.host.handle({ type: 'seek', to: { timeUs: whole.from.atUs + SECOND_US } });
    expect(lanesOf(cluster).pods.map(({ life }) => life.intervals.at(-1)?.state)).toEqual(['pulling', 'pulling']);
    expect(cluster.query({ type: 'lanes', until }).lanes).toEqual(whole);
  });

  test('shows each pod only as far as the story has told it', () => {
    const player = new StoryPlayer();
    player.submitInput(apply(JSON.stringify(workload('Deployment', 'web', 4))));

    const untold: string[] = [];
    let heldSteps = 0;
    for (let frame = player.move('next'); !frame.result; frame = player.move('next')) {
      const { lanes } = player.host.handle({ type: 'query', query: { type: 'lanes' } }) as LanesAnswer;
      if (player.model.isHeldBack) heldSteps++;

      for (const { pod, life } of lanes?.pods ?? []) {
        const phase = player.model.pods.get(pod.key)?.phase;
        const isReadyInLane = life.intervals.some(({ state }) => state === 'ready');
        if (!phase || (isReadyInLane && phase !== 'Running')) untold.push(`${frame.caption.code}: ${pod.name}`);
      }
    }
    expect(untold).toEqual([]);
    expect(heldSteps).toBeGreaterThan(0);
  });

  test('has lanes in the member of a federation that it reached', () => {
    const cluster = new PageCluster(withMemberClusters(configOf(1), 2));
    cluster.input(apply(federationExample(['member1', 'member2']).text));
    cluster.play(30);

    cluster.host.handle({ type: 'enter', cluster: 'member1' });
    const names = cluster.kubectl('get pods -o name').trim().split('\n');
    expect(
      lanesOf(cluster)
        .pods.map(({ pod }) => `pod/${pod.name}`)
        .sort(),
    ).toEqual(names);

    cluster.input({ type: 'nodeStop', node: lanesOf(cluster).pods[0]?.pod.node ?? '' });
    cluster.play(60);
    expect(statesOf(lanesOf(cluster).nodes[0]?.intervals)).toEqual(['nodeReady', 'poweredOff', 'nodeNotReady']);
  });
});

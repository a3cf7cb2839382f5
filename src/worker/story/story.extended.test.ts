import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#app/i18n/index.ts';
import { shop } from '#testing/shop.ts';
import { RAIL_STAGES } from '#protocol/index.ts';
import { DEFAULT_CONFIG, withEtcdMembers } from '#app/state/config.ts';
import { StoryPlayer, apply, captionText, command, scheduledMs } from '#testing/story.ts';
import { FILE_EXAMPLES, exampleText } from '#testing/examples.ts';
import { EMPTY_MODEL, applyUpdate } from '#app/scenes/model.ts';
import { WorldHost } from '../host.ts';
import type { Model } from '#app/scenes/model.ts';
import type { StoryFrame, UserInput } from '#protocol/index.ts';

const codes = (frames: readonly StoryFrame[]) => frames.map(({ caption }) => caption.code);
const waits = (frames: readonly StoryFrame[]) =>
  frames.flatMap(({ step: { wait } }) => (wait ? [[wait.reason, Math.round((wait.untilUs - wait.fromUs) / 1e6)]] : []));
const stages = (frame: StoryFrame, state: string) => RAIL_STAGES.filter((_, index) => frame.rail.states[index] === state);
const last = (frames: readonly StoryFrame[]) => frames.at(-1) as StoryFrame;
const ownPods = ({ pods }: Model) => [...pods.values()].filter(({ namespace }) => namespace === 'default');
const running = (model: Model) => ownPods(model).filter(({ phase }) => phase === 'Running');
const example = (id: string) => apply(exampleText(id));

function withWeb(replicas: number) {
  const player = new StoryPlayer();
  player.playToOutcome(`create deployment web --image=nginx:1.27 --replicas=${replicas}`);
  return player;
}

it('does not count a pod of the old template as new when the replicas and the template change together', () => {
  const player = new StoryPlayer();
  player.playToOutcome(apply(shop(false)));
  const frames = player.playToOutcome(apply(shop(true)));
  const rounds = frames.filter(({ caption }) => caption.code.startsWith('round'));
  expect(rounds.map(({ caption }) => caption.params['count'])).toEqual([1, 2]);
});

describe.each(LANGUAGES)('at default settings in %s', (language) => {
  it('shows the first apply in at most 12 captions and 40 seconds', () => {
    const player = new StoryPlayer();
    const frames = player.playToOutcome(example('firstDeployment'));
    expect(codes(frames)).toEqual([
      'submit',
      'store',
      'createReplicaSet',
      'notice',
      'schedule',
      'bind',
      'sandbox',
      'network',
      'pull',
      'start',
      'doneRunning',
    ]);
    expect(scheduledMs(frames, language)).toBeLessThanOrEqual(40_000);
    expect(frames.flatMap((frame) => captionText(frame).split(' ')).length).toBeLessThanOrEqual(130);
    expect(running(player.model)).toHaveLength(3);
  });

  it.each([
    ['without probes', ''],
    ['with a readiness probe', ',"readinessProbe":{"httpGet":{"port":80},"initialDelaySeconds":5}'],
  ])('shows a rolling update of six replicas %s in at most 12 captions and 45 seconds', (_, probe) => {
    const player = withWeb(6);
    player.playToOutcome('expose deployment web --port=80');
    const frames = player.playToOutcome(
      `patch deployment web -p {"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.28"${probe}}]}}}}`,
    );
    expect(frames.length).toBeLessThanOrEqual(12);
    expect(scheduledMs(frames, language)).toBeLessThanOrEqual(45_000);
    expect(codes(frames)).toContain('roundReplace');
    expect(last(frames).caption).toMatchObject({ code: 'doneUpdated', params: { count: 6, image: 'nginx:1.28' } });
  });

  it('shows the loss of a node in at most 8 captions and 35 seconds, with both waits', () => {
    const player = withWeb(3);
    const frames = player.playToOutcome({ type: 'nodeStop', node: 'node-2' });
    expect(frames.length).toBeLessThanOrEqual(8);
    expect(scheduledMs(frames, language)).toBeLessThanOrEqual(35_000);
    expect(waits(frames)).toEqual([
      ['nodeGrace', expect.closeTo(50, -1.4)],
      ['toleration', 300],
    ]);
    expect(running(player.model).filter(({ node }) => node !== 'node-2')).toHaveLength(3);
    expect(captionText(last(frames), language)).toMatch(/^node-2 (?:was silent for 6 minutes|失联 6 分钟后).*web.*Terminating/);
  });
});

it.each(FILE_EXAMPLES.map(({ id }) => id))('has a caption in both languages for every step of the example %s', (id) => {
  const frames = new StoryPlayer().playToOutcome(example(id));
  expect(codes(frames)[0]).toMatch(/^submit/);
  expect(last(frames).result).toBeDefined();
  const texts = LANGUAGES.flatMap((language) => frames.map((frame) => captionText(frame, language)));
  expect(texts.filter((text) => /\{\{|undefined|NaN|say\.\w|why\.\w|revision \d|\b409\b/.test(text))).toEqual([]);
});

describe('the rail', () => {
  it('shows step 7 while step 6 is still open', () => {
    const frames = new StoryPlayer().playToOutcome(example('firstDeployment'));
    expect(frames.flatMap((frame) => stages(frame, 'active'))).toEqual([...RAIL_STAGES, 'run', 'run']);
    expect(frames.filter((frame) => stages(frame, 'open').includes('run')).map(({ caption }) => caption.code)).toEqual(['network']);
  });

  it.each([
    ['run a --image=ngnix', 'run', /image ngnix cannot be pulled/],
    ['run a --image=nginx --overrides={"spec":{"nodeSelector":{"disk":"ssd"}}}', 'schedule', /needs a node with the label disk=ssd/],
    ['create configmap a --as=bob', 'store', /nothing was stored: bob may not create configmaps/],
    ['apply -f missing.yaml', 'submit', /failed: .*missing\.yaml/],
    [
      'run a --image=nginx --overrides={"spec":{"volumes":[{"name":"v","configMap":{"name":"x"}}],"containers":[{"name":"a","image":"nginx","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}}',
      'plugins',
      /ConfigMap x does not exist/,
    ],
  ])('stops where `%s` fails', (line, stage, reason) => {
    const outcome = last(new StoryPlayer().playToOutcome(line));
    expect(stages(outcome, 'failed')).toEqual([stage]);
    expect(captionText(outcome)).toMatch(reason);
  });
});

describe('an outcome', () => {
  it('names the lost quorum when etcd cannot write', () => {
    const player = new StoryPlayer(withEtcdMembers(DEFAULT_CONFIG, 3));
    expect(last(player.playToOutcome({ type: 'componentStop', component: 'etcd/etcd-0' })).caption.code).toBe('quorumHolds');
    player.playToOutcome({ type: 'componentStop', component: 'etcd/etcd-1' });
    expect(captionText(last(player.playToOutcome('create configmap a')))).toMatch(/no quorum.*2 of its 3 members/);
  });

  it('names the quota that blocks a controller', () => {
    const player = new StoryPlayer();
    player.playToOutcome('create quota small --hard=pods=1');
    expect(captionText(last(player.playToOutcome('create deployment web --image=nginx --replicas=2')))).toMatch(
      /^Stuck.*ResourceQuota small would be exceeded/,
    );
  });

  it('names an apiVersion that has been removed', () => {
    const outcome = last(new StoryPlayer().playToOutcome(apply('apiVersion: extensions/v1beta1\nkind: Ingress\nmetadata:\n  name: a\n')));
    expect(captionText(outcome)).toMatch(/no Ingress in extensions\/v1beta1/);
  });

  it('says that no controller acts on a custom resource', () => {
    const player = new StoryPlayer();
    player.playToOutcome(example('customResource'));
    expect(last(player.playToOutcome(apply(exampleText('customResource').split('---').at(-1) ?? ''))).caption.code).toBe('doneCustom');
  });

  it('is about the action, not about an older crash loop', () => {
    const player = new StoryPlayer();
    const loop = player.playToOutcome('run bad --image=busybox -- false');
    expect(codes(loop).slice(-4)).toEqual(['crash', 'wait_crashBackOff', 'crashAgain', 'stuckCrash']);
    expect(captionText(loop.at(-2) as StoryFrame)).toMatch(/stopped [3-9] times/);
    expect(codes(player.playToOutcome('create configmap a'))).toEqual(['submit', 'store', 'config_unused']);
  });
});

it('shows graceful termination as a wait', () => {
  const player = new StoryPlayer();
  player.playToOutcome('run a --image=busybox -- sleep 9999');
  expect(waits(player.playToOutcome('delete pod a'))).toEqual([['termination', expect.closeTo(30, -0.7)]]);
});

it('summarizes a large rollout as counts', () => {
  const player = new StoryPlayer();
  const frames = player.playToOutcome('create deployment web --image=nginx --replicas=200');
  expect(codes(frames)).toEqual(expect.arrayContaining(['submit', 'store', 'progress', 'doneRunning']));
  expect(frames.length).toBeLessThanOrEqual(8);
  expect(running(player.model)).toHaveLength(200);
});

describe('moving by steps', () => {
  it('goes back through the same steps, and skips to the result', () => {
    const player = new StoryPlayer();
    const frames = player.playToOutcome(example('firstDeployment'));
    const back = frames.slice(1).map(() => player.move('back', false));
    expect(back.toReversed()).toEqual(frames.slice(0, -1));
    expect(ownPods(player.model)).toEqual([]);
    expect(player.move('result', false)).toEqual(last(frames));
  });

  it('does not reveal the future that it looked ahead to', () => {
    const player = new StoryPlayer();
    player.submitInput(example('firstDeployment'));
    player.move('next');
    expect(player.model.endPosition).toBe(player.model.position);
    expect(player.host.handle({ type: 'query', query: { type: 'attempts', pod: '', limit: 10 } })).toMatchObject({ attempts: [] });
  });

  it('finds the same step after a reload', () => {
    const player = new StoryPlayer();
    player.submitInput(example('firstDeployment'));
    const frame = last([1, 2, 3, 4, 5].map(() => player.move('next')));
    const saved = player.host.save();
    expect(new WorldHost(saved.config, saved).handle({ type: 'query', query: { type: 'storyStep' } })).toMatchObject({ frame });
  });

  it('stops at each request and each call on a node at the Requests level', () => {
    const player = new StoryPlayer();
    player.submitInput('run a --image=nginx');
    const told = Array.from(
      { length: 5 },
      () => player.send({ type: 'step', granularity: 'call', background: false, horizonUs: 1e7 }).narration?.code,
    );
    expect(told).toEqual(['request_create', expect.stringMatching(/^bind/), 'kubeletReports', 'node_cri_run_pod_sandbox', 'node_cni_add']);
  });
});

describe('the terminal', () => {
  const look = (player: StoryPlayer, line: string) =>
    player.host.handle({ type: 'query', query: { type: 'look', args: line.split(' '), files: [] } });

  it('has the output of a command with the first step', () => {
    const player = withWeb(3);
    player.submitInput('delete pods --all');
    player.move('next');
    expect(player.model.outputs.at(-1)).toMatchObject({ inputIndex: 1, exitCode: 0 });
    expect(player.model.pods.size).toBeGreaterThanOrEqual(3);
    expect(player.move('next').caption.code).toBe('storeTerminate');
  });

  it('reads ahead of a playing story, and at the playhead of a paused one', () => {
    const player = new StoryPlayer();
    player.submitInput(example('firstDeployment'));
    player.move('next');
    expect(look(player, 'get deployment web')).toMatchObject({ ahead: true, output: { stdout: expect.stringContaining('3/3') } });
    expect(player.move('next', false).caption.code).toBe('store');
    expect(look(player, 'get deployment web')).toMatchObject({ output: { stdout: expect.stringContaining('0/3') } });
  });

  it('runs a second command after the first has taken effect', () => {
    const player = new StoryPlayer();
    player.submitInput('run a --image=nginx');
    player.move('next');
    player.submitInput('exec a -- hostname');
    player.move('next');
    expect(player.model.outputs.at(-1)).toMatchObject({ stdout: 'a\n', exitCode: 0 });
  });
});

describe('for random actions', () => {
  const ACTIONS: readonly UserInput[] = [
    ...['firstDeployment', 'service', 'statefulSet', 'jobs', 'crashLoop', 'badImage', 'tooLarge', 'daemonSet', 'customResource'].map(
      example,
    ),
    ...[
      'set image deployment/web nginx=nginx:1.28',
      'scale deployment web --replicas=1',
      'delete pods --all',
      'get pods',
      'cordon node-1',
    ].map(command),
    { type: 'nodeStop', node: 'node-2' },
    { type: 'nodeStart', node: 'node-2' },
    { type: 'componentStop', component: 'kube-scheduler' },
    { type: 'componentStop', component: 'etcd' },
  ];
  const stateOf = ({ position, revision, pods, nodes, objects }: Model) => ({
    position,
    revision,
    pods,
    nodes,
    objects: [...objects.keys()].toSorted(),
  });
  const actions = fc.array(fc.record({ input: fc.constantFrom(...ACTIONS), steps: fc.integer({ min: 1, max: 24 }) }), {
    minLength: 2,
    maxLength: 3,
  });

  it('every foreground message is in exactly one step, and the deeper levels show the exact state at its end', async () => {
    await fc.assert(
      fc.property(actions, (plan) => {
        const player = new StoryPlayer();
        const start = player.model.position;
        // Some actions interrupt the story of the previous action.
        for (const { input, steps } of plan) {
          player.submitInput(input);
          for (let step = 0; step < steps && !player.move('next', false).result; step++);
        }
        const end = player.move('result', false).step.toPosition;
        // The reference replays the same inputs without ever deriving a story.
        const saved = player.host.save();
        const reference = new WorldHost(saved.config, saved);
        const { marks } = reference.fullUpdate();
        const foreground = [...marks.position].filter((position) => position > start);
        const owners = new Map(foreground.map((position) => [position, 0]));
        player.send({ type: 'seek', to: { position: start } });
        while (player.model.position < end) {
          const { step } = player.move('next', false);
          for (const [position, count] of owners)
            if (position > step.fromPosition && position <= step.toPosition) owners.set(position, count + 1);
          player.send({ type: 'show', state: 'exact' });
          const truth = reference.handle({ type: 'seek', to: { position: step.toPosition } });
          expect(stateOf(player.model)).toEqual(truth.type === 'update' && stateOf(applyUpdate(EMPTY_MODEL, truth)));
        }
        expect(new Set(owners.values())).toEqual(new Set([1]));
      }),
      { numRuns: 8, seed: 21 },
    );
  });
});

it('ends the story of a CronJob whose Jobs overlap within a quarter of an hour', () => {
  const args = ['create', 'cronjob', 'slow', '--image=busybox:1.36', '--schedule=* * * * *', '--', 'sleep', '150'];
  const player = new StoryPlayer();
  const frames = player.playToOutcome({ type: 'kubectl', args, files: [] });
  expect(last(frames).caption.code).toBe('doneCron');
  expect(player.host.save().nowUs).toBeLessThan(900_000_000);
});

// Plays generated applications and faults, and compares the lanes with the simulator. `LANE_SEEDS=1-200` runs more seeds.
import { expect, test } from 'vitest';
import { configOf } from '#app/state/config.ts';
import type { UserInput } from '#protocol/index.ts';
import type { Lanes, LanesAnswer } from '#protocol/lanes.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { Dice, type Tier, generateApplication, manifestOf } from '#testing/diagnosis/generated-apps.ts';
import { seedsIn } from '#testing/diagnosis/generated-checks.ts';
import { intervalDisagreements, markDisagreements } from '#testing/lane-checks.ts';
import { SITUATIONS, lanesOf } from '#testing/lane-situations.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { apply, command } from '#testing/story.ts';
import { WorldHost } from '#worker/host.ts';

const FAULTS_PER_SEED = 4;
const STEPS_PER_ACTION = 3;

function faultOf(dice: Dice, cluster: PageCluster, namespace: string, { kind, name, container }: Tier): UserInput {
  const pods = (cluster.query({ type: 'stored', kind: 'pods', namespace }).items ?? []) as readonly Pod[];
  const pod = dice.pick([...pods, undefined].filter((each) => each?.spec?.nodeName ?? pods.length === 0));
  const { nodeName: node = 'node-1', containers = [] } = pod?.spec ?? {};
  const podName = pod?.metadata.name ?? '';

  const kubectl = (line: string): UserInput => command(`-n ${namespace} ${line}`);
  const patched = (change: object): UserInput =>
    kubectl(
      `patch ${kind}/${name} -p ${JSON.stringify({ spec: { template: { spec: { containers: [{ name: container.name, ...change }] } } } })}`,
    );

  return dice.pick<UserInput>([
    { type: 'nodeStop', node },
    { type: 'nodeStart', node },
    { type: 'kubeletStop', node },
    { type: 'containerKill', namespace, pod: podName, container: containers[0]?.name ?? '' },
    kubectl(`delete pod ${podName}`),
    kubectl(`drain ${node} --ignore-daemonsets --delete-emptydir-data --force`),
    kubectl(`taint node ${node} repair=yes:NoExecute`),
    kubectl(`rollout restart ${kind}/${name}`),
    patched({ image: 'nginx:no-such-tag' }),
    patched({ command: ['false'] }),
    patched({ lifecycle: { preStop: { sleep: { seconds: 7 } } } }),
    patched({ livenessProbe: { httpGet: null, exec: null, tcpSocket: { port: 9 }, periodSeconds: 2 } }),
  ]);
}

test.each(seedsIn(process.env['LANE_SEEDS'] ?? '1-3'))(
  'seed %i: every interval, mark and bracket agrees with the simulator',
  (seed) => {
    const app = generateApplication(seed);
    const dice = new Dice(seed, 'lanes');
    const cluster = new PageCluster(configOf(3));
    const session = cluster.host['session'];
    const workloads = new Set(app.tiers.filter(({ kind }) => kind !== 'CronJob').map(({ name }) => `${app.namespace}/${name}`));

    // Asking after each step makes the reading incremental.
    const check = (input: UserInput, seconds: number): Lanes | undefined => {
      cluster.input(input);
      const answers = Array.from({ length: STEPS_PER_ACTION }, () => {
        cluster.play(seconds / STEPS_PER_ACTION);
        return cluster.query({ type: 'lanes' });
      });

      const lanes = answers.at(-1)?.lanes;
      const disagreements = lanes ? [...markDisagreements(session, lanes, workloads), ...intervalDisagreements(session, lanes)] : [];
      expect(disagreements.map((each) => `${each}, after ${JSON.stringify(input).slice(0, 200)}`)).toEqual([]);
      return lanes;
    };

    let lanes = check(apply(manifestOf(app)), 90);
    expect(lanes?.pods.length).toBeGreaterThan(0);
    for (let fault = 0; fault < FAULTS_PER_SEED; fault++)
      lanes = check(faultOf(dice, cluster, app.namespace, dice.pick(app.tiers)), dice.pick([6, 45, 90, 390]));

    const saved = cluster.host.save();
    const readAtOnce = new WorldHost(saved.config, saved).handle({ type: 'query', query: { type: 'lanes' } }) as LanesAnswer;
    expect(readAtOnce.lanes).toEqual(lanes);
  },
  120_000,
);

test('the comparison notices a wrong state, a moved mark and a missing lane', () => {
  const cluster = SITUATIONS.jobRetries();
  const session = cluster.host['session'];
  const lanes = lanesOf(cluster);
  const [first] = lanes.pods;
  const life = {
    intervals: first!.life.intervals.map((each) => ({ ...each, state: 'pending' as const })),
    marks: first!.life.marks.map((mark) => ({ ...mark, atUs: mark.atUs + 1 })),
  };
  const wrong = { ...lanes, pods: [{ ...first!, life }] };

  expect(markDisagreements(session, wrong, new Set(['default/import'])).join()).toMatch(/nothing shows.*has no lane/);
  expect(intervalDisagreements(session, wrong).join()).toContain('is not pending');
});

test.each(['hang', 'probes', 'crash', 'preStop', 'lostNode'] as const)(
  'the comparison accepts the brackets of %s, but not moved ones',
  (name) => {
    const cluster = SITUATIONS[name]();
    const lanes = lanesOf(cluster);
    const pods = lanes.pods.map((pod) => ({ ...pod, brackets: pod.brackets.map((each) => ({ ...each, toUs: each.toUs - 300_000 })) }));

    expect(markDisagreements(cluster.host['session'], lanes, new Set())).toEqual([]);
    expect(markDisagreements(cluster.host['session'], { ...lanes, pods }, new Set()).join()).toContain('led to');
  },
);

import { createInstance } from 'i18next';
import { describe, expect, test } from 'vitest';
import en from '#app/i18n/en/board.ts';
import { configOf } from '#app/state/config.ts';
import { ZONE, boardOf, deployment, priorityClass, spread } from '#testing/board.ts';
import { PAINT_TAINT, TOLERATES_ALL, running, tolerating } from '#testing/diagnosis/defeated-objects.ts';
import { SHARED_ROLLOUT, daemons } from '#testing/diagnosis/placement-objects.ts';
import { PageCluster, pod } from '#testing/page-cluster.ts';
import { versionsOf } from '../diagram/revisions.ts';
import { boardCaption } from './caption.ts';
import { HOSTNAME, frameAt } from './frame.ts';
import { layOutBoardLanes } from './lanes.ts';
import { groupNodes } from './layout.ts';
import { lifelineRows } from './lifelines.ts';
import { boardSlots, podsOn, shownRemovals } from './nodes.ts';
import { boardSteps, stepWithMove } from './steps.ts';
import { actionTimeline, findLateDecision } from './timeline.ts';

const i18n = createInstance();
await i18n.init({ lng: 'en', resources: { en: { board: en } }, interpolation: { escapeValue: false } });

/** Returns the captions of the latest action. */
function captions(cluster: PageCluster): string {
  const board = boardOf(cluster);
  const steps = boardSteps(board.moves);
  return steps
    .slice(stepWithMove(board.moves, steps, undefined))
    .map((step) => boardCaption({ board, step, frame: frameAt(board, step.last) }, 'it', i18n.getFixedT('en', 'board')))
    .join('\n');
}

function play(objects: readonly object[], ...commands: string[]): PageCluster {
  const cluster = new PageCluster();
  cluster.apply(objects, 30);
  for (const command of commands) cluster.run(command.split(' '), 45);
  return cluster;
}

/** Lists the timeline of the latest action, with a mark on the moves that open into a decision. */
function timelineOf(cluster: PageCluster): readonly string[] {
  const { moves } = boardOf(cluster);
  const timeline = actionTimeline(moves, moves.at(-1)?.action ?? 0);
  return timeline.map(({ event, messageId, staysPending }) => `${staysPending ? 'pending' : event.type}${messageId === 0 ? '' : '*'}`);
}

const fixed = (name: string, nodeName: string, cpu: number, spec = {}) =>
  pod(name, { image: 'nginx:1.27', resources: { requests: { cpu } } }, { nodeName, ...spec });
const UNEVEN = [fixed('mill', 'node-3', 2), fixed('press', 'node-2', 1)];

describe('a spread constraint', () => {
  test('is broken by a rollout in which the old pods count', () => {
    const cluster = play([...UNEVEN, deployment('kiosk', 5, '100m', spread('kiosk', HOSTNAME))], 'rollout restart deployment kiosk');
    expect(captions(cluster)).toMatch(/old pods still count[^]*3 \/ 1 \/ 1 despite maxSkew 1.*matchLabelKeys/);
    expect(timelineOf(cluster).filter((move) => move !== 'placed*' && move !== 'removed')).toEqual(['end']);

    const board = boardOf(cluster);
    const rows = lifelineRows(board, boardSteps(board.moves), 0);
    expect(rows.map(({ lines }) => lines.filter(({ isRemoved }) => !isRemoved).length)).toEqual([3, 1, 1]);
    expect(rows.flatMap(({ lines }) => lines).filter(({ isRemoved, isOlder }) => isRemoved && isOlder)).toHaveLength(5);

    const pods = board.moves.flatMap(({ changes }) => changes.pods.flatMap(([, pod]) => pod ?? []));
    const versions = versionsOf(pods, new Map());
    const input = { board, steps: boardSteps(board.moves), names: [], ruleNumber: 0, versions, width: 900, height: 160 };
    const lanes = layOutBoardLanes(input, rows, i18n.getFixedT('en', 'board')).rows;
    expect(lanes.flatMap(({ bars }) => bars).filter(({ version }) => version === 0)).toHaveLength(5);
    expect(lanes.at(-1)?.labels.at(-1)).toMatchObject({ text: '2', tone: 'bad' });
  });

  test('is drawn with every pod in a place of its own, which it keeps through a rollout', () => {
    const board = boardOf(play([deployment('kiosk', 5, '100m', spread('kiosk', HOSTNAME))], 'rollout restart deployment kiosk'));
    const { slots } = boardSlots(board);

    for (const move of board.moves.keys()) {
      const frame = frameAt(board, move);
      const pods = frame.nodes.flatMap((node) =>
        podsOn(
          node,
          frame,
          shownRemovals(board, move, frame).map((removal) => removal.pod),
        ),
      );
      expect(new Set(pods.map(({ node, uid }) => `${node} ${slots.get(uid)}`)).size).toBe(pods.length);
    }
    expect(slots.size).toBe(10);
  });

  test('holds in a rollout with matchLabelKeys', () => {
    const rule = spread('kiosk', HOSTNAME, { matchLabelKeys: ['pod-template-hash'] });
    const text = captions(play([...UNEVEN, deployment('kiosk', 5, '100m', rule)], 'rollout restart deployment kiosk'));
    expect(text).toContain('within maxSkew 1');
    expect(text).not.toContain('old pods');
  });

  test('plays no part in a scale-down', () => {
    const cluster = play(
      [deployment('kiosk', 0, '100m', spread('kiosk', ZONE))],
      `label node node-2 ${ZONE}=zone-a --overwrite`,
      'scale deployment kiosk --replicas=8',
      'scale deployment kiosk --replicas=4',
    );
    expect(captions(cluster)).toMatch(/ReplicaSet scales down.*more replicas[^]*4 \/ 0.*plays no part/);
  });
});

test('a pod is "still" on a cordoned node only if it was there first', () => {
  const cluster = play([running({}, TOLERATES_ALL)], 'cordon node-2');
  expect(captions(cluster)).toContain('one pod is still on it');

  cluster.run(['rollout', 'restart', 'deployment', 'menu'], 45);
  expect(captions(cluster)).toMatch(/menu\S+ was placed on node-2 although that node was already cordoned\.$/);
});

describe('a removal names who chose the pod', () => {
  test.each([
    ['drain node-1 --ignore-daemonsets', /node-1 is cordoned[^]*The drain of node-1 evicts web/],
    ['taint node node-1 repair=yes:NoExecute', /taint eviction controller removes web.*does not tolerate repair/],
    ['delete pod -l app=web', /at the request of kubectl/],
    ['delete deployment web', /garbage collector removes web.*owner/],
    ['scale deployment web --replicas=0', /scales down.*no replicas/],
    [
      'patch deployment web -p {"spec":{"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"metadata":{"labels":{"a":"b"}}}}}',
      /For the rollout/,
    ],
  ])('%s', (command, sentence) => {
    expect(captions(play([deployment('web', 3, '100m')], command))).toMatch(sentence);
  });

  test('a lost node', () => {
    const cluster = play([deployment('web', 3, '100m')]);
    cluster.input({ type: 'nodeStop', node: 'node-2' });
    cluster.play(400);
    expect(captions(cluster)).toMatch(/no longer counts as ready[^]*unreachable for only 300 s/);
  });

  test('memory pressure', () => {
    const hungry = (name: string) =>
      pod(
        name,
        { image: 'polinux/stress', command: ['stress', '--vm', '1', '--vm-bytes', '4070M', '--vm-hang', '0'] },
        { nodeName: 'node-1' },
      );
    const cluster = play([hungry('first'), hungry('second')]);
    cluster.play(90);
    expect(captions(cluster)).toMatch(/node-1 is low on memory, so its kubelet evicts.*more than they request/);
  });

  test('a preemption that a budget decides', () => {
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'mill' },
      spec: { minAvailable: 1, selector: { matchLabels: { app: 'mill' } } },
    };
    const residents = [
      fixed('mill', 'node-1', 3),
      fixed('press', 'node-2', 3, { priorityClassName: 'low' }),
      fixed('till', 'node-3', 3, { priorityClassName: 'high' }),
    ];
    const cluster = play(
      [
        priorityClass('low', 10),
        priorityClass('high', 100),
        budget,
        ...residents,
        deployment('kiosk', 0, '3', { priorityClassName: 'high' }),
      ],
      'scale deployment kiosk --replicas=1',
    );
    expect(captions(cluster)).toMatch(/preempts press for kiosk.*disruption budget[^]*press was preempted/);
  });
});

test('a pod of higher priority overtakes one that has waited longer', () => {
  const gold = priorityClass('gold', 9000, { preemptionPolicy: 'Never' });
  const cluster = play(
    [gold, deployment('mill', 3, '3'), deployment('till', 0, '3'), deployment('kiosk', 0, '3', { priorityClassName: 'gold' })],
    'scale deployment till --replicas=1',
    'scale deployment kiosk --replicas=1',
  );
  expect(timelineOf(cluster)).toEqual(['pending*']);

  cluster.run(['scale', 'deployment', 'mill', '--replicas=2'], 45);
  expect(timelineOf(cluster)).toEqual(['removed', 'placed*', 'pending*']);
  expect(captions(cluster)).toMatch(/kiosk.* has the higher priority.*till.* waited too[^]*till.* still waits for 3 unreserved CPU/);
});

test('the timeline of a drain begins with its cordon, and ends at the pod that stays Pending', () => {
  expect(timelineOf(play([deployment('web', 3, '3')], 'drain node-1 --ignore-daemonsets'))).toEqual(['node', 'removed', 'pending*']);
});

test('a preemption is one move of the timeline, with its victim and its second attempt', () => {
  const cluster = play([priorityClass('gold', 9000), ...[1, 2, 3].map((number) => fixed(`mill-${number}`, `node-${number}`, 3))]);
  cluster.apply([deployment('kiosk', 1, '3', { priorityClassName: 'gold' })], 45);
  expect(timelineOf(cluster)).toEqual(['notPlaced*']);
});

test('an undone action leaves no moves', () => {
  const cluster = play([deployment('web', 3, '100m')], 'scale deployment web --replicas=1');
  expect(captions(cluster)).toContain('scales down');

  cluster.host.handle({ type: 'undo' });
  cluster.run(['scale', 'deployment', 'web', '--replicas=4'], 45);
  expect(boardOf(cluster).moves.filter(({ event }) => event.type === 'removed')).toEqual([]);
  expect(captions(cluster)).toContain('All 4 pods');
});

test('many placements are one step that can be opened, and many nodes keep their zones', () => {
  const cluster = new PageCluster(configOf(9));
  cluster.apply([deployment('web', 18, '100m', spread('web', ZONE))], 30);
  const board = boardOf(cluster);
  expect(boardSteps(board.moves).map(({ isRun }) => isRun)).toEqual([false, true, false]);
  expect(boardSteps(board.moves, () => true).filter(({ last }) => board.moves[last]?.event.type === 'placed')).toHaveLength(18);

  const grouping = groupNodes(frameAt(board, Infinity));
  expect(grouping.groups.map(({ name }) => name)).toEqual(['zone-a', 'zone-b', 'zone-c']);
});

test('a spread that two Deployments share is broken by the old pods of both', () => {
  const [relabel, before, after] = SHARED_ROLLOUT;
  const cluster = play(before, relabel.replace('kubectl ', ''));
  cluster.apply(after, 60);
  expect(captions(cluster)).toContain('2 / 0 despite maxSkew 1: the old pods still counted');
});

test('a drain that makes replicas share a node ends on their anti-affinity', () => {
  const podAffinityTerm = { topologyKey: HOSTNAME, labelSelector: { matchLabels: { app: 'web' } } };
  const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
  const cluster = play([deployment('web', 3, '100m', { affinity: { podAntiAffinity } })], 'drain node-1 --ignore-daemonsets');
  expect(captions(cluster).split('\n').at(-1)).toContain('its anti-affinity is only a preference');
});

test('a scale-down ignores a preferred anti-affinity', () => {
  const podAffinityTerm = { topologyKey: ZONE, labelSelector: { matchLabels: { app: 'web' } } };
  const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
  const cluster = play(
    [deployment('web', 0, '100m', { affinity: { podAntiAffinity } })],
    `label node node-2 ${ZONE}=zone-a --overwrite`,
    'scale deployment web --replicas=8',
    'scale deployment web --replicas=2',
  );
  expect(captions(cluster)).toContain('2 / 0: a scale-down does not ask the scheduler');
});

test('a built-in workload is shown once the user has edited it', () => {
  const cluster = play([deployment('web', 1, '100m')], 'set resources deployment coredns -n kube-system --requests=cpu=64');
  expect(captions(cluster)).toMatch(/still Pending; coredns/);
  expect(cluster.query({ type: 'attempts', pod: '', limit: 1 }).attempts[0]?.pod).toContain('coredns');
});

test('a rollout that ends even says that the old pods counted', () => {
  const cluster = play([deployment('web', 2, '100m', spread('web', HOSTNAME))], 'rollout restart deployment web');
  expect(captions(cluster)).toContain('another rollout may end uneven');
});

test.each([
  ['taint node node-1 node-2 team=a:NoSchedule', /leaves out 2 nodes, whose taint team/],
  ['taint node --all team=a:NoSchedule', /leaves out 3 nodes/],
  ['cordon node-1', /pods of a DaemonSet tolerate that/],
  ['set resources deployment web --requests=cpu=4', /waits for 1 unreserved CPU\.$/],
])('the nodes of a DaemonSet are explained after %s', (command, sentence) => {
  const cluster = play([deployment('web', command.includes('web') ? 1 : 0, '100m')], command);
  cluster.apply([daemons('1')], 30);
  expect(captions(cluster)).toMatch(sentence);
});

describe('a loop of placements and removals', () => {
  test('shows its first round, and then the count of the others', () => {
    const cluster = play([], PAINT_TAINT);
    cluster.apply([running({}, tolerating(10))], 105);
    const lines = captions(cluster).split('\n');

    expect(lines.filter((line) => line.includes('for only 10 s'))).toHaveLength(1);
    expect(lines).toContain('This round repeats: 9 more pods get a node and are removed again (taint).');
    expect(lines.at(-1)).toContain('menu has lost 10 pods in a loop');
    expect(lines.length).toBeLessThan(8);

    const board = boardOf(cluster);
    const row = lifelineRows(board, boardSteps(board.moves), 0).find(({ name }) => name === 'node-2');
    expect(row?.lines).toHaveLength(3);
  });

  test('opens into all of its moves', () => {
    const cluster = play([], PAINT_TAINT);
    cluster.apply([running({}, tolerating(10))], 45);
    const { moves } = boardOf(cluster);

    expect(boardSteps(moves, () => true).filter(({ last }) => moves[last]?.event.type === 'removed')).toHaveLength(4);
  });

  test('is not seen in replicas that one taint evicts together', () => {
    expect(captions(play([deployment('web', 12, '100m')], PAINT_TAINT))).not.toMatch(/repeats|loop/);
  });
});

test('a decision takes the place of its pod’s arrival and of the result, but not of a removal', () => {
  const { moves } = boardOf(play([deployment('web', 2, '100m')], 'delete pods --all'));
  const own = moves.flatMap(({ action, event }, index) => (action === moves.at(-1)?.action ? { event, index } : []));
  const ofType = (type: string) => own.filter(({ event }) => event.type === type);
  const [first, second] = ofType('placed').map(({ index }) => index);

  expect(ofType('queued').map(({ index }) => findLateDecision(moves, index)?.index)).toEqual([first, second]);
  expect(findLateDecision(moves, moves.length)?.index).toBe(first);
  expect(ofType('removed').map(({ index }) => findLateDecision(moves, index))).toEqual([undefined, undefined]);
  expect(findLateDecision(moves.slice(0, first), ofType('queued')[0]!.index)).toBeUndefined();
});

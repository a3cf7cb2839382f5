// Plays generated actions, and compares the board with the cluster after every move. `BOARD_SEEDS=1-200` runs more seeds.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { configOf, withControlPlanes } from '#app/state/config.ts';
import type { Node, Pod } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import { activeInstance } from '#sim/control-plane.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { SchedulerCache } from '#sim/scheduler/cache.ts';
import type { Handle } from '#sim/scheduler/framework/plugin.ts';
import { ObjectListers } from '#sim/scheduler/listers.ts';
import { DomainCounts } from '#sim/scheduler/spread-counts.ts';
import { matchingPodsPerSlot, spreadRules } from '#sim/scheduler/spread-rules.ts';
import { NAME, type SchedulerState } from '#sim/scheduler/state.ts';
import { ZONE, boardOf, deployment, priorityClass, spread } from '#testing/board.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { ClusterReader } from '#worker/reading/cluster-reader.ts';
import { summarisePod } from '#worker/reading/pod-summary.ts';
import { type BoardFrame, HOSTNAME, frameAt } from './frame.ts';
import { boardSteps } from './steps.ts';

const ACTIONS = ['rollout', 'scaleDown', 'drain', 'preemption'] as const;

const CASES = fc.record({
  nodes: fc.integer({ min: 3, max: 7 }),
  extraReplicas: fc.integer({ min: 1, max: 6 }),
  key: fc.constantFrom(ZONE, HOSTNAME),
  options: fc.constantFrom({}, { matchLabelKeys: ['pod-template-hash'] }, { nodeTaintsPolicy: 'Honor' }, { maxSkew: 2 }),
  actions: fc.shuffledSubarray([...ACTIONS], { minLength: ACTIONS.length }),
});

/** A pod is on a node from the moment at which the scheduler assumes it there. */
function podsIn(kernel: Kernel): Pod[] {
  const { cache } = kernel.stateOf(activeInstance(kernel, NAME)) as SchedulerState;
  const assumed = new Map([...cache.order()].flatMap((slot) => cache.at(slot).pods.map(({ key }) => [key, cache.at(slot).name] as const)));
  return (new ClusterReader(kernel).listAll('pods') as Pod[])
    .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    .map((pod) => ({ ...pod, spec: { containers: [], ...pod.spec, nodeName: pod.spec?.nodeName ?? assumed.get(keyOf(pod)) } }));
}

function schedulerCounts(sample: Pod, pods: Pod[], nodes: Node[]) {
  const cache = new SchedulerCache();
  for (const node of nodes) cache.setNode(node);
  for (const pod of pods) if (pod.spec?.nodeName) cache.setPod(pod);

  const rule = spreadRules(sample, new ObjectListers(), { defaultingType: 'List', defaultConstraints: [] }, 'DoNotSchedule')[0]!;
  const counts = new DomainCounts(
    cache,
    rule,
    [cache.topology(rule.topologyKey)],
    matchingPodsPerSlot({ cache } as Handle, 'default', rule.selector),
  );
  const totals = counts.topology.values.map((name, id) => [name, counts.podsIn(id)] as const).filter(([, total]) => total > 0);
  return { totals: Object.fromEntries(totals), skew: Math.max(0, ...totals.map(([, total]) => total)) - counts.globalMinimum };
}

function compare(frame: BoardFrame, kernel: Kernel) {
  const pods = podsIn(kernel);
  const nodes = new ClusterReader(kernel).listAll('minions') as Node[];
  const line = ({ key, node, phase }: { key: string; node: string; phase: string }) =>
    `${key} ${node} ${phase.replace('Creating', 'Pending')}`;
  const sample = pods.find((pod) => frame.revision !== '' && summarisePod(pod).revisionName === frame.revision);
  const totals = Array.from(frame.counts?.domains ?? [], ([name, count]) => [name, count.pods] as const).filter(([, total]) => total > 0);

  return {
    board: {
      pods: frame.pods.map(line).sort(),
      nodes: frame.nodes.map(({ name, unschedulable }) => `${name} ${unschedulable}`).sort(),
      counts: sample && { totals: Object.fromEntries(totals), skew: frame.counts?.skew },
    },
    cluster: {
      pods: pods.map((pod) => line(summarisePod(pod))).sort(),
      nodes: nodes.map(({ metadata, spec }) => `${metadata.name} ${spec?.unschedulable ?? false}`).sort(),
      counts: sample && schedulerCounts(sample, pods, nodes),
    },
  };
}

const [first = 1, last = first] = (process.env['BOARD_SEEDS'] ?? '1-8').split('-').map(Number);

test.each(Array.from({ length: last - first + 1 }, (_, index) => first + index))(
  'seed %i: the board equals the cluster after every move',
  async (seed) => {
    const { nodes, extraReplicas, key, options, actions } = (await fc.sample(fc.noBias(CASES), { seed, numRuns: 1 }))[0]!;
    const cluster = new PageCluster(seed % 8 === 0 ? withControlPlanes(configOf(nodes, seed), 3) : configOf(nodes, seed));
    const session = cluster.host['session'];
    const replicas = nodes + extraReplicas;
    cluster.apply(
      [priorityClass('high', 100), deployment('web', replicas, '400m', spread('web', key, options)), deployment('batch', 2, '1')],
      30,
    );

    for (const action of actions) {
      const node = podsIn(session.kernel).find(({ metadata, spec }) => metadata.namespace === 'default' && spec?.nodeName)!.spec!.nodeName!;
      if (action === 'rollout') cluster.run(['set', 'image', 'deployment/web', 'app=nginx:1.28'], 60);
      if (action === 'scaleDown') cluster.run(['scale', 'deployment/web', `--replicas=${nodes - 1}`], 40);
      if (action === 'drain') cluster.run(['drain', node, '--ignore-daemonsets'], 40);
      if (action === 'preemption')
        cluster.apply([deployment('vip', 1, '3700m', { priorityClassName: 'high', nodeSelector: { [HOSTNAME]: node } })], 40);

      const board = boardOf(cluster, 'default/web');
      const latest = [...board.moves.entries()].filter(([, move]) => action === actions[0] || move.action === board.moves.at(-1)?.action);
      for (const [index, { position }] of latest) {
        // Moves that etcd commits together have one position, and the cluster has no state between them.
        const lastAtPosition = board.moves.findLastIndex((move) => move.position === position);
        session.seek(position);
        const states = compare(frameAt(board, lastAtPosition), session.kernel);
        expect({ action, index, ...states.board }).toEqual({ action, index, ...states.cluster });
      }

      // A later action may meet a rollout that is stuck, and release it.
      const removals = new Set(latest.flatMap(([, { event }]) => (event.type === 'removed' ? event.removal.type : [])));
      expect(action === actions[0] ? [action] : [action, 'rollout']).toEqual(expect.arrayContaining([...removals]));
      expect(removals.size > 0 || action === 'rollout').toBe(true);

      const steps = boardSteps(board.moves);
      expect([...steps.map((step) => step.first), board.moves.length]).toEqual([0, ...steps.map((step) => step.last + 1)]);
    }
  },
);

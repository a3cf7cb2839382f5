// The steps of the lecture “Scheduling”.
import { BOARD, PLAIN_CLUSTER, type Selection, type SelectionsOf, text, vote } from './selection.ts';

const SITE_PODS = ['pods/default/site-*'];

const CHOICE: Selection = {
  steps: [1, 2, 3, 4],
  // The picture would answer this question.
  changes: { 2: { poll: 'none' } },
};

const AFFINITY: Selection = {
  steps: [1, 4],
  changes: {
    opening: { scene: { without: ['control-plane', 'labels'] } },
    4: {
      poll: vote(
        text(
          'We ask for four copies of site, which must avoid each other. How many run?',
          '要求 site 运行四个副本，而它们必须互相避开。能运行几个？',
        ),
        [
          text('All four', '四个都能'),
          text('The rule is required, so no two may share a node.', '规则是必需的，两个副本不能共用一个节点。'),
        ],
        [text('Three', '三个')],
        [text('Still one', '还是一个'), text('Each copy is placed separately.', '每个副本是单独调度的。')],
      ),
      scene: { ...PLAIN_CLUSTER, without: ['lanes', 'labels'] },
      subject: SITE_PODS,
    },
  },
};

const SPREAD: Selection = {
  steps: [1, 5],
  scene: BOARD,
  changes: {
    1: {
      name: text('We add a fourth copy', '加上第四个副本'),
      says: text(
        'zone-b was already one ahead, so it goes to zone-a: two and two.',
        'zone-b 已经多出一个，所以它去了 zone-a，两边各两个。',
      ),
      subject: ['podCount'],
    },
    5: {
      poll: vote(
        text('We scale down to two copies. Which are left?', '缩容到两个副本，留下的是哪两个？'),
        [text('One in each zone', '每个可用区一个'), text('A scale-down does not read the rule.', '缩容时并不看这条约束。')],
        [text('Both in zone-a', '都在 zone-a')],
        [text('Both in zone-b', '都在 zone-b'), text('The pods on the most crowded node go first.', '挤在同一节点上的 Pod 先被删。')],
      ),
      says: text('A scale-down ignores the rule, and empties the most crowded node.', '缩容不看约束，先删最拥挤的节点上的 Pod。'),
    },
  },
};

const TAINTS: Selection = {
  steps: [1, 2, 4],
  scene: { ...PLAIN_CLUSTER, without: ['lanes', 'control-plane', 'labels', 'names', 'requests'] },
  changes: {
    1: {
      name: text('We taint node-2 with NoSchedule, and add a copy', '给 node-2 打上 NoSchedule 污点，再加一个副本'),
      says: text(
        'The new copy must go to node-1. The one already on node-2 stays.',
        '新副本只能去 node-1，已经在 node-2 上的那个不受影响。',
      ),
    },
    2: {
      question: text(
        'The data team’s pod, report, tolerates the taint. Where may it run?',
        '数据团队的 Pod report 容忍这个污点，它可以去哪里？',
      ),
      says: text('A toleration permits, but does not attract: report went to node-1.', '容忍度只是允许，并不吸引：report 去了 node-1。'),
      subject: ['pods/default/report'],
    },
    4: {
      name: text('We make the taint stricter: NoExecute', '把污点改得更严：NoExecute'),
      goal: { objects: { kind: 'pods', selector: 'app=site', where: { 'spec.nodeName': 'node-1' }, count: 3 } },
    },
  },
};

const PENDING: Selection = { steps: [1, 4], changes: { 4: { scene: BOARD } } };

const PREEMPTION: Selection = {
  steps: [2, 4],
  changes: {
    opening: { scene: BOARD },
    2: {
      says: text('batch gets the free node, and the cluster is full again.', 'batch 得到了空出的节点，集群又满了。'),
      goal: { objects: { kind: 'pod', name: 'batch', where: { 'status.phase': 'Running' } } },
      subject: ['pods/default/batch'],
      scene: BOARD,
    },
    4: {
      question: text(
        'site, with priority 100, needs a second copy. batch has 10. What happens?',
        '优先级 100 的 site 要加一个副本，batch 只有 10。会怎样？',
      ),
      says: text(
        'The scheduler deletes batch, and the copy takes its node: preemption.',
        '调度器删除 batch，把节点让给新副本，这就是抢占。',
      ),
      subject: SITE_PODS,
      scene: { ...PLAIN_CLUSTER, without: ['lanes', 'control-plane', 'names'], layers: ['requests'] },
    },
  },
};

export const SCHEDULING: SelectionsOf<'scheduling'> = {
  scheduling: CHOICE,
  affinity: AFFINITY,
  spread: SPREAD,
  taints: TAINTS,
  pending: PENDING,
  preemption: PREEMPTION,
};

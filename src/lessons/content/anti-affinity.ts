import type { Lesson } from '../lesson.ts';
import { fromScenario, scheduledOn, unschedulable } from './scheduling.ts';

export const antiAffinity: Lesson = {
  id: 'anti-affinity',
  title: { en: 'One replica per node', 'zh-CN': '每个节点一个副本' },
  about: {
    en: 'Keep replicas apart with anti-affinity, and see what happens when nodes run out.',
    'zh-CN': '用反亲和性把副本分开，并看看节点不够时会怎样。',
  },
  ...fromScenario('anti-affinity'),
  tasks: [
    {
      kind: 'deed',
      ask: {
        en: 'Two web pods are running. The third must not share a node with them. Apply `anti-affinity.yaml`, then step through the decision.',
        'zh-CN': '已有两个 web Pod 在运行，第三个不能和它们共用节点。应用 `anti-affinity.yaml`，然后逐步查看这次决策。',
      },
      goal: scheduledOn('web-3', 'node-2'),
      solution: { apply: 'anti-affinity.yaml' },
      learned: {
        en: 'node-1 and node-3 already run a pod labelled `app=web`. Now a node failure can take down only one replica.',
        'zh-CN': 'node-1 和 node-3 上已有带 `app=web` 标签的 Pod。现在一个节点故障最多影响一个副本。',
      },
    },
    {
      kind: 'deed',
      ask: {
        en: 'Add a fourth replica: rename the pod to `web-4` in `anti-affinity.yaml` and apply it.',
        'zh-CN': '再加第四个副本：在 `anti-affinity.yaml` 里把 Pod 改名为 `web-4`，再应用。',
      },
      goal: unschedulable('web-4'),
      solution: { apply: 'anti-affinity.yaml', changes: [['name: web-3', 'name: web-4']] },
      learned: {
        en: 'It stays Pending although every node has room. Required anti-affinity allows no more replicas than there are nodes.',
        'zh-CN': '每个节点都有空间，它却一直 Pending。必需的反亲和性意味着副本数不能超过节点数。',
      },
    },
    {
      kind: 'deed',
      ask: { en: 'Free a node for it: `kubectl delete pod web-1`', 'zh-CN': '给它腾出一个节点：`kubectl delete pod web-1`' },
      goal: scheduledOn('web-4', 'node-1'),
      solution: { command: 'kubectl delete pod web-1' },
      learned: {
        en: 'The scheduler retries once the pod is gone. To let replicas share a node when they must, use preferred anti-affinity.',
        'zh-CN': '旧 Pod 一消失，scheduler 就会重试。如果允许副本在必要时共用节点，可以改用偏好的反亲和性。',
      },
    },
  ],
};

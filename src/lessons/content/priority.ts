import type { Lesson } from '../lesson.ts';
import { fromScenario, scheduledOn, unschedulable } from './scheduling.ts';

export const priority: Lesson = {
  id: 'priority',
  title: { en: 'Priority and preemption', 'zh-CN': '优先级与抢占' },
  about: { en: 'See an important pod take the place of a less important one.', 'zh-CN': '看一个重要的 Pod 如何取代不那么重要的 Pod。' },
  ...fromScenario('preemption'),
  tasks: [
    {
      kind: 'deed',
      ask: {
        en: 'No node has 2 CPUs free, but `shop` has a high priority. Apply `preemption.yaml`, then step through the decision.',
        'zh-CN': '没有节点还剩 2 个 CPU，但 `shop` 的优先级很高。应用 `preemption.yaml`，然后逐步查看这次决策。',
      },
      goal: scheduledOn('shop', 'node-2'),
      solution: { apply: 'preemption.yaml' },
      learned: {
        en: 'The first attempt found no room, so the scheduler preempted `batch`. Once that had terminated, another attempt chose node-2.',
        'zh-CN': '第一次尝试找不到空间，于是 scheduler 抢占了 `batch`。等它终止后，再次尝试选中了 node-2。',
      },
    },
    {
      kind: 'question',
      ask: { en: 'Why was `batch` the victim?', 'zh-CN': '为什么被抢占的是 `batch`？' },
      options: [
        {
          text: { en: 'It requested the most CPU', 'zh-CN': '它请求的 CPU 最多' },
          because: { en: 'All three running pods requested 3 CPUs.', 'zh-CN': '三个运行中的 Pod 都请求了 3 个 CPU。' },
        },
        {
          text: { en: 'It had a lower priority', 'zh-CN': '它的优先级更低' },
          right: true,
          because: {
            en: 'Only pods of lower priority can be preempted. The other two are as important as `shop`.',
            'zh-CN': '只有优先级更低的 Pod 才会被抢占。另外两个和 `shop` 同样重要。',
          },
        },
      ],
    },
    {
      kind: 'deed',
      ask: {
        en: 'In `preemption.yaml`, rename the pod to `shop-2`, set `cpu: "3"`, and apply it.',
        'zh-CN': '在 `preemption.yaml` 里把 Pod 改名为 `shop-2`，并改成 `cpu: "3"`，再应用。',
      },
      goal: unschedulable('shop-2'),
      solution: {
        apply: 'preemption.yaml',
        changes: [
          ['name: shop', 'name: shop-2'],
          ['cpu: "2"', 'cpu: "3"'],
        ],
      },
      learned: {
        en: 'It stays Pending: no pod of lower priority is left. Priority decides who gets the room; it does not create any.',
        'zh-CN': '它一直 Pending：已经没有优先级更低的 Pod 了。优先级只决定空间归谁，并不能创造空间。',
      },
    },
  ],
};

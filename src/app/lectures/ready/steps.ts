// The steps of each demo that a ready lecture shows, and what it changes in them.
import type { Branch, Poll } from '#app/explainers/explainer.ts';
import type { Goal } from '#app/lessons/goals/goal.ts';
import type { Text } from '#app/lessons/lesson.ts';
import type { ChapterScene } from '#protocol/index.ts';
import type { READY_LECTURES, ReadyLectureId } from '../lecture.ts';

/** The class does the ReplicaSet controller's job in one step, and then sees the controller do it. */
export interface ClassSeat {
  readonly name: Text;
  readonly says: Text;
  /** The heading of the step in which the real controller returns. */
  readonly returnName: Text;
}

/** Each field replaces that of the explainer's step, except that the scene's `without` adds to it. */
export interface StepChange extends Partial<Pick<Branch, 'says' | 'goal' | 'subject' | 'scene'>> {
  readonly name?: Text;
  readonly poll?: Poll | 'none';
  /** The room has not read the paragraph, so some questions must say more. */
  readonly question?: Text;
  readonly seat?: ClassSeat;
}

export interface Selection {
  /** The paragraphs of the explainer, counted from 1 as in `?stop=`. */
  readonly steps: readonly number[];
  /** The change to every Cluster picture of the demo. */
  readonly scene?: ChapterScene;
  readonly changes?: Readonly<Partial<Record<number | 'opening', StepChange>>>;
}

/** The control plane shrinks to a narrow post, and leaves the slide to the application. */
const APPLICATION: ChapterScene = { without: ['control-plane'] };
/** An opened pod has no room below the visitor's window. */
const CLOSED_PODS: ChapterScene = { without: ['control-plane', 'inside'] };
/** Leaves out the arrow and the bubble, where the caption says the same. */
const NO_CAUSE = { scene: { cause: { kind: 'none' } } } as const satisfies StepChange;

const named = (en: string, chinese: string): StepChange => ({ name: { en, 'zh-CN': chinese } });

const CONTROLLER_SEAT: ClassSeat = {
  name: { en: 'A pod is deleted, and you are the controller', 'zh-CN': '一个 Pod 被删了，你们来当控制器' },
  says: {
    en: 'The real controller is stopped. Nothing happens unless you act.',
    'zh-CN': '真正的控制器已经停掉。你们不动手，就什么也不会发生。',
  },
  returnName: { en: 'Now the real controller does it', 'zh-CN': '再看真正的控制器怎么做' },
};

const REFUSED_ZONE: StepChange = {
  scene: { lastStep: 2 },
  says: { en: 'zone-b is already one ahead, so the copy must go to zone-a.', 'zh-CN': 'zone-b 已经多出一个，所以副本只能去 zone-a。' },
};

const NODE_PORT: StepChange = {
  question: {
    en: 'With the type NodePort, we call node-1, which has no site. What happens?',
    'zh-CN': '改成 NodePort 后访问 node-1，而它上面没有网站。会怎样？',
  },
};

const visitorsGetPrice = (price: number): Goal => ({
  traffic: { service: 'site', namespace: 'default', rate: { min: 1 }, seconds: 30, page: { contains: `Today: ${price}` } },
});

/** The lecture leaves out the mounted files, so the price has only one copy. */
const NEW_PRICE: StepChange = {
  poll: {
    question: {
      en: 'We change the ConfigMap to 20. What do visitors get a minute later?',
      'zh-CN': '把 ConfigMap 改成 20，一分钟后访客看到什么？',
    },
    options: [
      { en: 'The new price', 'zh-CN': '新价格' },
      { en: 'The old price', 'zh-CN': '旧价格' },
      { en: 'An error page', 'zh-CN': '错误页面' },
    ],
    right: 1,
    whyNot: [
      { en: 'The variable was copied when the container started.', 'zh-CN': '环境变量是容器启动时复制过去的。' },
      { en: 'Changing a ConfigMap restarts nothing.', 'zh-CN': '修改 ConfigMap 不会触发任何重启。' },
    ],
  },
  says: {
    en: 'The pod keeps the copy that it started with, so visitors still get 12.',
    'zh-CN': 'Pod 手里还是启动时的那份，访客看到的仍是 12。',
  },
  goal: visitorsGetPrice(12),
  subject: ['visitorWindow'],
};

const LOST_REVIEW: StepChange = {
  ...NO_CAUSE,
  poll: {
    question: {
      en: 'The pod is replaced on the same node. Is Ann’s review still there?',
      'zh-CN': 'Pod 在同一个节点上被替换，Ann 的评价还在吗？',
    },
    options: [
      { en: 'Yes, on the node', 'zh-CN': '还在，存在节点上' },
      { en: 'Yes, in the image', 'zh-CN': '还在，存在镜像里' },
      { en: 'No, it is gone', 'zh-CN': '不在，已经没了' },
    ],
    right: 2,
    whyNot: [
      { en: 'An emptyDir is deleted with its pod.', 'zh-CN': 'emptyDir 会随 Pod 一起删除。' },
      { en: 'A running container never writes to its image.', 'zh-CN': '运行中的容器不会改动镜像。' },
    ],
  },
  subject: ['visitorWindow'],
};

type Selections = { readonly [Id in ReadyLectureId]: Readonly<Record<(typeof READY_LECTURES)[Id][number], Selection>> };

export const SELECTIONS: Selections = {
  introduction: {
    // The fourth step would answer the lecture's question.
    'what-is-kubernetes': { steps: [1, 2, 3], changes: { opening: { scene: APPLICATION } } },
    pod: { steps: [1, 2, 3], scene: APPLICATION },
    // The first question would be asked over an empty cluster.
    flow: { steps: [1, 2, 3, 6], changes: { 1: { poll: 'none' } } },
    services: { steps: [1, 4], scene: APPLICATION },
    'self-healing': { steps: [2, 3, 4, 5], changes: { 3: { seat: CONTROLLER_SEAT }, 5: NO_CAUSE } },
  },
  scheduling: {
    scheduling: { steps: [1, 2, 3] },
    affinity: { steps: [1, 4], scene: { ...APPLICATION, layers: ['labels'] } },
    spread: { steps: [1, 5], scene: APPLICATION, changes: { 1: REFUSED_ZONE } },
    taints: { steps: [1, 2, 3, 4], scene: APPLICATION },
    pending: { steps: [1, 2, 4], scene: APPLICATION },
    preemption: { steps: [1, 2, 3, 4], changes: { opening: { scene: { view: 'scheduling', section: 'board' } } } },
  },
  traffic: {
    labels: { steps: [1, 2, 3, 4], scene: NO_CAUSE.scene, changes: { 2: { scene: APPLICATION }, 4: { scene: APPLICATION } } },
    dns: { steps: [1, 3, 4], scene: APPLICATION },
    'service-types': { steps: [1, 2, 3], scene: APPLICATION, changes: { 2: NODE_PORT } },
    ingress: { steps: [1, 2, 3, 4], scene: APPLICATION },
    probes: { steps: [1, 2, 3, 4], scene: APPLICATION },
  },
  running: {
    'rolling-update': {
      steps: [1, 2, 3, 4, 5],
      scene: APPLICATION,
      changes: { 3: { scene: { ...NO_CAUSE.scene, without: ['lanes'] } }, 5: NO_CAUSE },
    },
    configuration: {
      steps: [1, 3, 4, 5],
      scene: CLOSED_PODS,
      changes: {
        1: named('The price moves into a ConfigMap', '把价格放进 ConfigMap'),
        3: NEW_PRICE,
        4: { ...named('We restart the Deployment', '重启 Deployment'), goal: visitorsGetPrice(20) },
        5: named('A password goes into a Secret', '密码要放进 Secret'),
      },
    },
    'crash-loop': {
      steps: [1, 2, 3, 4, 5],
      scene: CLOSED_PODS,
      changes: {
        2: {
          question: {
            en: 'A pod is in ImagePullBackOff. Where do you find out why?',
            'zh-CN': 'Pod 处于 ImagePullBackOff，该去哪里找原因？',
          },
        },
        3: named('We correct the image, and get CrashLoopBackOff', '镜像改对了，却变成 CrashLoopBackOff'),
        4: NO_CAUSE,
        5: { ...NO_CAUSE, ...named('We set PRICE', '补上 PRICE') },
      },
    },
    volumes: {
      steps: [1, 2, 3, 4],
      scene: CLOSED_PODS,
      changes: {
        1: LOST_REVIEW,
        3: named('The pod uses the claim, and Ann writes again', 'Pod 用上 PVC，Ann 重写评价'),
        4: {
          question: {
            en: 'A new pod on node-2 uses the same claim. What does it find?',
            'zh-CN': 'node-2 上的新 Pod 接着用这个 PVC，会看到什么？',
          },
        },
      },
    },
  },
};

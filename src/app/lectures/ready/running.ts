// The steps of the lecture “Running a site”.
import type { Goal } from '#app/lessons/goals/goal.ts';
import type { ChapterScene } from '#protocol/index.ts';
import { APPLICATION, PLAIN_CLUSTER, type Selection, type SelectionsOf, text, vote } from './selection.ts';

/** An opened pod has no room below the visitor's window. */
const CLOSED_PODS: ChapterScene = { without: ['lanes', 'control-plane', 'inside'] };
const WINDOW = ['visitorWindow'];

const visitorsGet = (page: { readonly contains: string } | { readonly lacks: string }): Goal => ({
  traffic: { service: 'site', namespace: 'default', rate: { min: 1 }, seconds: 30, page },
});

const UPDATE: Selection = {
  steps: [1, 2, 3, 4, 5],
  changes: {
    1: { scene: APPLICATION },
    2: {
      question: text('We change the image from v1 to v2. What happens first?', '把镜像从 v1 改成 v2，第一步是什么？'),
      scene: { ...PLAIN_CLUSTER, ...CLOSED_PODS },
    },
    3: {
      name: text('Three rounds later', '三轮之后'),
      says: text(
        'Each v1 pod left only once a v2 pod was ready. No visit failed.',
        '每次都等 v2 的 Pod 就绪，才撤下一个 v1。没有访问失败。',
      ),
      scene: { ...PLAIN_CLUSTER, without: ['lanes', 'control-plane'] },
    },
    4: { scene: CLOSED_PODS },
    5: { name: text('We roll back: kubectl rollout undo', '回滚：kubectl rollout undo'), scene: { ...PLAIN_CLUSTER, ...CLOSED_PODS } },
  },
};

/** The lecture leaves out the mounted files, so the price has only one copy. */
const SETTINGS: Selection = {
  steps: [1, 3, 4],
  scene: CLOSED_PODS,
  changes: {
    1: {
      name: text('The price now comes from a ConfigMap', '价格改从 ConfigMap 读取'),
      says: text('The ConfigMap says 12, and so visitors read “Today: 12”.', 'ConfigMap 里是 12，访客看到的就是“Today: 12”。'),
    },
    3: {
      poll: vote(
        text('We change the ConfigMap to 20. What do visitors get a minute later?', '把 ConfigMap 改成 20，一分钟后访客看到什么？'),
        [text('The new price', '新价格'), text('The variable was copied when the container started.', '环境变量是容器启动时复制过去的。')],
        [text('The old price', '旧价格')],
        [text('An error page', '错误页面'), text('Changing a ConfigMap restarts nothing.', '修改 ConfigMap 不会触发任何重启。')],
      ),
      says: text('The ConfigMap says 20, but the pod keeps the 12 that it started with.', 'ConfigMap 已是 20，Pod 手里却还是启动时的 12。'),
      goal: visitorsGet({ contains: 'Today: 12' }),
      subject: WINDOW,
    },
    4: {
      name: text('We restart the Deployment', '重启 Deployment'),
      says: text('The new pod copies the new value, and visitors get 20.', '新 Pod 复制到了新的值，访客看到的是 20。'),
      goal: visitorsGet({ contains: 'Today: 20' }),
      scene: { output: undefined },
    },
  },
};

const CRASH: Selection = {
  steps: [1, 3, 4, 5],
  scene: { ...PLAIN_CLUSTER, ...CLOSED_PODS },
  changes: {
    1: {
      name: text('The image’s name has a typo', '镜像名写错了'),
      says: text(
        'ImagePullBackOff: the image cannot be fetched, so every visit fails.',
        'ImagePullBackOff：镜像拉不下来，所有访问都失败了。',
      ),
    },
    3: {
      name: text('We correct the name', '把名字改对'),
      says: text('Now the program starts, but exits with an error, again and again.', '程序能启动了，却一次又一次报错退出。'),
    },
    4: {
      poll: vote(
        text('The program keeps exiting. Which command says why?', '程序不停地退出，哪条命令能查到原因？'),
        [text('kubectl get pods', 'kubectl get pods'), text('That shows the state, and not its cause.', '它只显示状态，不说原因。')],
        [text('kubectl exec site', 'kubectl exec site'), text('There is no running container to enter.', '没有运行中的容器可以进入。')],
        [text('kubectl logs site', 'kubectl logs site')],
      ),
    },
    5: { name: text('We set PRICE', '补上 PRICE') },
  },
};

const STORAGE: Selection = {
  steps: [1, 2, 3, 4],
  scene: { ...PLAIN_CLUSTER, ...CLOSED_PODS },
  changes: {
    1: {
      poll: vote(
        text('The pod is replaced on the same node. Where is Ann’s review?', 'Pod 在同一个节点上被替换，Ann 的评价在哪里？'),
        [text('Still on the node', '还在节点上'), text('An emptyDir is deleted with its pod.', 'emptyDir 会随 Pod 一起删除。')],
        [text('Gone for good', '彻底没了')],
        [text('In the image', '在镜像里'), text('A running container never writes to its image.', '运行中的容器不会改动镜像。')],
      ),
      goal: visitorsGet({ lacks: 'Ann' }),
    },
    2: { name: text('We ask for a disk, with a claim', '用 PVC 申请一块磁盘') },
    3: {
      name: text('A new pod uses the claim', '新 Pod 用上这个 PVC'),
      says: text('The claim gets a disk, and Ann writes her review again.', 'PVC 得到了磁盘，Ann 重新写下评价。'),
    },
    4: {
      poll: 'none',
      name: text('We move the site to node-2', '把网站搬到 node-2'),
      says: text('Visits fail while the disk is moved. Then the review is back.', '磁盘挪过去的这段时间访问会失败，之后评价又回来了。'),
    },
  },
};

export const RUNNING: SelectionsOf<'running'> = {
  'rolling-update': UPDATE,
  configuration: SETTINGS,
  'crash-loop': CRASH,
  volumes: STORAGE,
};

// The steps of the lecture “Introduction to Kubernetes”.
import { APPLICATION, PLAIN_CLUSTER, type Selection, type SelectionsOf, ringed, text, vote } from './selection.ts';

const SITE_PODS = ['pods/default/site-*'];

const DOCKER: Selection = {
  steps: [1, 2],
  scene: APPLICATION,
  changes: {
    1: {
      name: text('Both programs crash', '两个程序都崩溃了'),
      says: text(
        'We told Docker to restart the site, and it does. The blog stays dead.',
        '我们事先让 Docker 重启网站，它照做了。博客就此停止。',
      ),
    },
  },
};

const POD: Selection = {
  steps: [1, 2],
  scene: APPLICATION,
  changes: {
    1: {
      name: text('One pod, with two containers', '一个 Pod，两个容器'),
      says: text(
        'The green shell is the pod. helper writes our page, and web serves it.',
        '绿色的外壳就是 Pod。helper 写出网页，web 把它提供给访客。',
      ),
    },
  },
};

/** The class keeps one picture throughout, so this demo leaves its Flow view. */
const DEPLOYMENT: Selection = {
  steps: [1, 2, 4, 6],
  scene: PLAIN_CLUSTER,
  changes: {
    1: {
      name: text('We send the file to the cluster’s API server', '把文件发给集群的 API 服务器'),
      poll: 'none',
      says: text('It stores the Deployment, which wants three pods. None exists yet.', '它存下了 Deployment：要三个 Pod，现在一个也没有。'),
      subject: ['deployments.apps/default/site'],
    },
    2: {
      name: text('A controller creates the pods', '控制器创建 Pod'),
      says: text('The three pods have no node yet, so they wait at the scheduler.', '三个 Pod 还没有节点，都在调度器那里等着。'),
      subject: SITE_PODS,
    },
    4: {
      poll: vote(
        text('The scheduler picks a node for each pod. Where do they go?', '调度器为每个 Pod 挑选节点。它们会去哪里？'),
        [text('All to one node', '全去一个节点'), text('Then one failure would stop them all.', '那样一次故障就全没了。')],
        [text('One to each node', '每个节点一个')],
        [text('Two and one', '两个在一起，一个单独'), text('A node that has a copy already scores lower.', '已经有副本的节点得分较低。')],
      ),
      says: text('The scheduler spreads copies out, so each node gets one.', '调度器会把副本分散开，每个节点各得一个。'),
      subject: SITE_PODS,
    },
    6: {
      name: text('Each node starts its pod', '各节点启动自己的 Pod'),
      says: text(
        'The wheel on each node is its agent, the kubelet. It starts the container.',
        '每个节点上的舵轮是它的代理 kubelet，容器由它启动。',
      ),
      subject: ['kubelet/*'],
    },
  },
};

const SERVICE: Selection = {
  steps: [1, 4],
  changes: {
    opening: { scene: { layers: ['addresses'] } },
    1: {
      name: text('A Service: one address for all three', 'Service：三个 Pod 共用的一个地址'),
      says: text(
        'It sends visitors to the pods with the label app=site, its endpoints.',
        '它把访客转给带有标签 app=site 的 Pod，也就是它的端点。',
      ),
    },
    4: {
      poll: vote(
        text('A pod is replaced, and gets a new address. What must visitors do?', '一个 Pod 被替换，地址变了。访客需要做什么？'),
        [text('Call the new pod', '改访问新 Pod'), text('Visitors never call a pod’s own address.', '访客从不直接访问 Pod 的地址。')],
        [text('Wait a minute', '等上一分钟'), text('The other pods answer meanwhile.', '这期间有别的 Pod 应答。')],
        [text('Nothing at all', '什么都不用做')],
      ),
      says: text(
        'The Service keeps its address, and finds the new pod. No visit fails.',
        'Service 的地址不变，它自己找到了新 Pod，没有访问失败。',
      ),
    },
  },
};

const HEALING: Selection = {
  steps: [2, 3, 4, 5],
  changes: {
    2: {
      question: text('The container on node-2 crashes. What happens?', 'node-2 上的容器崩溃了，会怎样？'),
      says: text('The kubelet restarts the container, in the same pod: 1 restart.', 'kubelet 在原来的 Pod 里重启容器，记一次重启。'),
      scene: { ...PLAIN_CLUSTER, ...ringed('default/$POD(site@node-2)'), without: ['lanes', 'control-plane'] },
    },
    3: {
      says: text('It also counts two where three are wanted, and creates a new pod.', '它也数出要三个、只有两个，于是新建了一个 Pod。'),
      subject: ['newPods', 'kube-controller-manager'],
      scene: PLAIN_CLUSTER,
      seat: {
        name: text('A pod is deleted, and you are the controller', '一个 Pod 被删了，你们来当控制器'),
        says: text(
          'site wants three pods, and has two. Nothing happens unless you act.',
          'site 要三个 Pod，现在只有两个。你们不动手，就什么也不会发生。',
        ),
        returnName: text('We rewind, and the real controller has its turn', '倒回去，换真正的控制器来做'),
      },
    },
    4: {
      poll: vote(
        text('node-2 loses power. What happens in the first minute?', 'node-2 断电，第一分钟内会发生什么？'),
        [
          text('Its pod is replaced', '它的 Pod 被替换'),
          text('The silence might be a brief network fault.', '失联也许只是短暂的网络故障。'),
        ],
        [text('It is marked as lost', '它被标为失联')],
        [text('It leaves the cluster', '它被移出集群'), text('The node might come back.', '节点也许还会恢复。')],
      ),
      says: text(
        'One visit in three fails, until node-2 is marked as lost: NotReady.',
        '三次访问就有一次失败，直到 node-2 被标为失联：NotReady。',
      ),
    },
    5: {
      name: text('Five minutes later', '又过了五分钟'),
      says: text(
        'The lost pod is given up, or evicted. A new one runs on another node.',
        '失联的 Pod 被放弃，也就是驱逐。新的 Pod 在别的节点上运行。',
      ),
      scene: PLAIN_CLUSTER,
    },
  },
};

export const INTRODUCTION: SelectionsOf<'introduction'> = {
  'what-is-kubernetes': DOCKER,
  pod: POD,
  flow: DEPLOYMENT,
  services: SERVICE,
  'self-healing': HEALING,
};

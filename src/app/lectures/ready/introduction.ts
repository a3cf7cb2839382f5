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
      name: text('The pod site, with the containers web and helper', 'Pod site，里面有容器 web 和 helper'),
      says: text('The green shell is the pod. Its two containers run on one node.', '绿色的外壳就是 Pod，里面的两个容器同在一个节点上。'),
    },
  },
};

/** The class keeps one picture throughout, so this demo leaves its Flow view. */
const DEPLOYMENT: Selection = {
  steps: [1, 2, 4, 6],
  scene: PLAIN_CLUSTER,
  changes: {
    1: {
      name: text('The API server stores our wish', 'API 服务器存下我们的要求'),
      poll: 'none',
      says: text('The Deployment wants three pods. None exists yet.', 'Deployment 要三个 Pod，现在一个也没有。'),
      subject: ['deployments.apps/default/site'],
    },
    2: {
      name: text('A controller creates the pods', '控制器创建 Pod'),
      says: text('Three pods now exist, as records. They have no node yet.', '三个 Pod 有了，但只是记录，还没有节点。'),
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
      says: text('The kubelet, the agent on each node, has started the container.', '每个节点上的代理 kubelet 启动了容器。'),
      subject: SITE_PODS,
    },
  },
};

const SERVICE: Selection = {
  steps: [1, 4],
  changes: {
    opening: { scene: { layers: ['addresses'] } },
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
      seat: {
        name: text('A pod is deleted, and you are the controller', '一个 Pod 被删了，你们来当控制器'),
        says: text(
          'site wants three pods, and has two. Nothing happens unless you act.',
          'site 要三个 Pod，现在只有两个。你们不动手，就什么也不会发生。',
        ),
        returnName: text('The same moment again, with the real controller', '回到同一时刻，换真正的控制器来做'),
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
    },
    5: {
      name: text('Five minutes later', '又过了五分钟'),
      says: text(
        'Kubernetes gives up that pod, and starts a new one on another node.',
        'Kubernetes 放弃那个 Pod，在别的节点上启动一个新的。',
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

// The steps of the lecture “Traffic”.
import type { ChapterScene } from '#protocol/index.ts';
import { APPLICATION, PLAIN_CLUSTER, type Selection, type SelectionsOf, text, vote } from './selection.ts';

const LABEL_LIST: ChapterScene = { view: 'apps', section: 'labels' };

const LABELS: Selection = {
  steps: [1, 2, 4],
  changes: {
    2: {
      says: text('draft has the label too, so some visitors get the page TEST.', 'draft 也带着这个标签，于是有些访客看到了 TEST 页面。'),
      scene: { ...PLAIN_CLUSTER, without: ['lanes', 'control-plane', 'names'] },
    },
    4: {
      poll: vote(
        text('We change the label of draft to app=debug. What happens to it?', '把 draft 的标签改成 app=debug，它会怎样？'),
        [text('It is deleted', '被删除'), text('A Service only sends visits, and deletes nothing.', 'Service 只管转发，不会删除 Pod。')],
        [text('It gets no visits', '不再收到访问')],
        [text('Nothing changes', '没有变化'), text('The selector is checked again at once.', '选择算符会立刻重新匹配。')],
      ),
      says: text('draft still runs, but the Service no longer selects it.', 'draft 还在运行，但 Service 不再选中它。'),
      goal: { objects: { kind: 'pod', name: 'draft', where: { 'metadata.labels.app': 'debug', 'status.phase': 'Running' } } },
      subject: ['pods/default/draft'],
      scene: LABEL_LIST,
    },
  },
};

const NAMES: Selection = {
  steps: [2, 3, 4],
  scene: APPLICATION,
  changes: {
    2: {
      name: text('The pod client asks DNS for the name site', 'Pod client 向 DNS 查询 site 这个名字'),
      says: text('DNS answers with the Service’s address, 10.96.0.80.', 'DNS 回答了 Service 的地址：10.96.0.80。'),
      scene: { output: undefined, layers: [], without: ['namespaces'] },
    },
    3: {
      says: text('DNS looks in guest’s own namespace, team, which has no site.', 'DNS 在 guest 自己的命名空间 team 里找，那里没有 site。'),
    },
    4: { poll: 'none', name: text('We stop DNS', '停掉 DNS'), scene: { layers: [], without: ['namespaces'] } },
  },
};

const TYPES: Selection = {
  steps: [1, 2, 3],
  scene: { without: ['control-plane', 'addresses'] },
  changes: {
    1: { name: text('ClusterIP, the default type', '默认类型：ClusterIP') },
    2: {
      question: text(
        'NodePort opens a port on each node. We call node-1’s. What happens?',
        'NodePort 在每个节点上开一个端口。访问 node-1 的，会怎样？',
      ),
    },
    3: { says: text('Visitors get one public address. Its load balancer picks a node.', '访客得到一个对外的地址，由负载均衡器挑选节点。') },
  },
};

const INGRESS: Selection = {
  steps: [1, 2, 3, 4],
  scene: APPLICATION,
  changes: {
    2: {
      name: text('We install an Ingress controller', '装上 Ingress 控制器'),
      says: text('The controller carries the rules out, and a visitor gets in.', '控制器执行这些规则，访客就进来了。'),
    },
    3: {
      poll: 'none',
      name: text('A visitor asks for site.test/blog/today', '访客访问 site.test/blog/today'),
      says: text('The controller follows the rule for /blog, and the blog answers.', '控制器按 /blog 这条规则转发，由博客应答。'),
    },
    4: { question: text('news.test leads to the same address. Who answers its visitor?', 'news.test 也指向这个地址。访问它，谁来应答？') },
  },
};

const PROBES: Selection = {
  steps: [1, 2, 3],
  scene: APPLICATION,
  changes: {
    1: {
      name: text('A new cluster: three copies, each named after its probe', '新集群：三个副本，各以自己的探针命名'),
      says: text('Every three seconds, the kubelet fetches the page of its copy.', '每隔三秒，kubelet 就请求一次自己那个副本的页面。'),
    },
    2: {
      question: text('The copy on node-1 fails its readiness probe. What happens to it?', 'node-1 上的副本没通过就绪探针，它会怎样？'),
      scene: { cause: { kind: 'none' } },
    },
    3: {
      name: text('The copy on node-2 fails its liveness probe', 'node-2 上的副本没通过存活探针'),
      says: text('After three failures, the kubelet restarts its container.', '连续失败三次后，kubelet 重启了它的容器。'),
      scene: PLAIN_CLUSTER,
    },
  },
};

export const TRAFFIC: SelectionsOf<'traffic'> = { labels: LABELS, dns: NAMES, 'service-types': TYPES, ingress: INGRESS, probes: PROBES };

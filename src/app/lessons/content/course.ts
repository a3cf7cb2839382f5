// The course, in order. To add a lesson, put ID.yaml in this folder and list its id here. The tests solve each lesson, and course.test.ts
// holds the rules for the course as a whole.
//
// Lessons, explainers and demos all take their order from this table.
import type { Text } from '../lesson.ts';

interface ChapterPlan {
  readonly title: Text;
  /** A topic has the id of its explainer, and the lessons that practise it. */
  readonly topics: Readonly<Record<string, readonly string[]>>;
  /** The lessons after the topics. The last one is the chapter's challenge. */
  readonly closing: readonly string[];
}

const TROUBLESHOOTING = {
  title: { en: 'Troubleshooting', 'zh-CN': '故障排查' },
  topics: { 'crash-loop': ['site-crash', 'detective', 'starts-and-dies', 'debugging-tools'], unreachable: ['out-of-reach', 'a-lost-name'] },
  closing: ['no-pods-at-all', 'a-reason-per-node', 'a-silent-part', 'challenge-repair'],
} as const;

const PLAN = [
  {
    title: { en: 'First steps', 'zh-CN': '起步' },
    topics: {
      'what-is-kubernetes': ['site-start', 'first-pod'],
      pod: ['site-pod', 'pods-and-templates'],
      flow: ['site-deployment', 'first-deployment', 'yaml-and-objects'],
      services: ['site-service', 'a-name-for-many'],
      'self-healing': ['site-healing', 'pods-come-back'],
      containers: ['site-container', 'containers-and-vms', 'running-containers'],
      images: ['site-image', 'build-push-run'],
      microservices: [],
    },
    closing: ['challenge-own-image'],
  },
  {
    title: { en: 'How a cluster works', 'zh-CN': '集群如何运转' },
    topics: {
      components: [],
      labels: ['site-labels', 'ports-and-selectors', 'labels-and-selectors'],
      declarative: ['declarative-and-imperative'],
      scheduling: ['site-scheduling', 'room-on-a-node', 'bin-packing'],
      pending: [],
      'api-request': ['a-request', 'api-as-http'],
      kinds: [],
    },
    closing: ['challenge-own-nodes'],
  },
  {
    title: { en: 'Running an application', 'zh-CN': '运行应用' },
    topics: {
      configuration: ['site-settings', 'settings', 'secrets'],
      'pod-lifecycle': ['sidecar-and-init'],
      'requests-and-limits': ['requests-limits-qos'],
      'pod-security': ['security-context'],
    },
    closing: ['challenge-configure'],
  },
  {
    title: { en: 'Reaching an application', 'zh-CN': '访问应用' },
    topics: {
      dns: ['service-discovery', 'three-tiers'],
      'service-types': ['site-address', 'sticky-sessions', 'special-services', 'from-outside'],
      ingress: ['one-address-for-all', 'a-share-for-the-new'],
      'kube-proxy': ['kube-proxy-modes'],
    },
    closing: ['writing-a-manifest', 'challenge-shop'],
  },
  {
    title: { en: 'Updating and scaling', 'zh-CN': '更新与扩缩' },
    topics: {
      'rolling-update': ['site-release', 'rolling-update', 'no-request-lost'],
      releases: [],
      'pod-deletion': [],
      probes: ['three-probes'],
      autoscaling: ['more-under-load'],
      helm: ['kustomize', 'helm-releases', 'helm-chart'],
    },
    closing: ['challenge-helm', 'challenge-release'],
  },
  {
    title: { en: 'Steering the scheduler', 'zh-CN': '控制调度' },
    topics: {
      affinity: ['node-affinity', 'pod-affinity', 'anti-affinity'],
      spread: ['topology-spread'],
      taints: ['keep-a-node-free'],
      preemption: ['priority'],
      rebalancing: [],
    },
    closing: [
      'puzzle-right-size',
      'puzzle-fast-disks',
      'puzzle-cheap-first',
      'puzzle-reserved-node',
      'puzzle-near-the-database',
      'puzzle-bad-neighbours',
      'puzzle-uneven-zones',
      'puzzle-make-room',
      'challenge-zones',
    ],
  },
  {
    title: { en: 'Storage', 'zh-CN': '存储' },
    topics: { volumes: ['site-uploads', 'data-that-stays', 'volumes-by-hand', 'data-that-follows'] },
    closing: ['challenge-uploads'],
  },
  {
    title: { en: 'Kinds of workload', 'zh-CN': '各类工作负载' },
    topics: { workloads: ['daemonset'], statefulset: ['statefulset-partitions'], jobs: ['work-that-ends', 'cronjob'] },
    closing: ['challenge-workloads'],
  },
  {
    title: { en: 'Inside a container', 'zh-CN': '容器的底层' },
    topics: { cgroups: ['linux-namespaces', 'limiting-cpu', 'limiting-memory'], pause: ['pause-container'] },
    closing: ['challenge-sandbox'],
  },
  {
    title: { en: 'The pod network', 'zh-CN': 'Pod 网络' },
    topics: { 'pod-network': ['packet-between-nodes'], 'network-policy': ['network-policy'] },
    closing: ['calico', 'weave', 'challenge-private-database'],
  },
  {
    title: { en: 'Policy and identity', 'zh-CN': '策略与身份' },
    topics: { namespaces: ['namespaces-and-quotas'], rbac: ['who-may-what', 'service-accounts'] },
    closing: ['dashboard-and-metrics', 'challenge-team'],
  },
  {
    title: { en: 'Operating a cluster', 'zh-CN': '运维集群' },
    topics: {
      'cluster-setup': ['behind-a-node', 'cluster-setup'],
      drain: ['a-node-dies', 'a-full-disk', 'maintenance'],
      etcd: ['who-is-missed', 'two-of-three'],
      'high-availability': ['high-availability'],
      'large-clusters': [],
    },
    closing: ['challenge-maintenance'],
  },
  {
    title: { en: 'Add-ons and operators', 'zh-CN': '附加组件与 Operator' },
    topics: { 'logs-and-metrics': ['cluster-logging'], operators: ['custom-controller'], federation: ['federation'] },
    closing: ['challenge-operator'],
  },
  TROUBLESHOOTING,
  {
    title: { en: 'The last project', 'zh-CN': '结课项目' },
    topics: { survival: ['opening-night', 'will-it-survive'] },
    closing: ['challenge-project'],
  },
] as const satisfies readonly ChapterPlan[];

type KeysOfEach<T> = T extends unknown ? keyof T : never;
export type TopicId = KeysOfEach<(typeof PLAN)[number]['topics']>;

export interface CourseChapter extends ChapterPlan {
  /** All its lessons, in order. */
  readonly ids: readonly string[];
}

const lessonsOf = ({ topics, closing }: ChapterPlan): readonly string[] => [...Object.values(topics).flat(), ...closing];

export const COURSE: readonly CourseChapter[] = PLAN.map((chapter) => ({ ...chapter, ids: lessonsOf(chapter) }));

export const LESSON_IDS = COURSE.flatMap(({ ids }) => ids);

/** In these lessons the student has to find a fault. */
export const TROUBLESHOOTING_IDS: readonly string[] = lessonsOf(TROUBLESHOOTING);

/** The topics in which the student builds their site, in order. The others go deeper. */
export const CORE_TOPICS: readonly string[] = [
  'what-is-kubernetes',
  'pod',
  'flow',
  'services',
  'self-healing',
  'containers',
  'images',
  'labels',
  'scheduling',
  'configuration',
  'service-types',
  'rolling-update',
  'volumes',
  'crash-loop',
  'survival',
] satisfies readonly TopicId[];

/** The first lesson of each core topic. */
export const CORE_PATH: readonly string[] = CORE_TOPICS.flatMap((topic) => COURSE.flatMap(({ topics }) => topics[topic]?.[0] ?? []));

/** The check of a core topic ends with one task, which is a lesson with this id. It is not listed with the others. */
export const checkLessonId = (topic: string): string => `check-${topic}`;

export const CHECK_LESSON_IDS: readonly string[] = CORE_TOPICS.map(checkLessonId);

/** Someone who knows Docker can skip these topics with one press. */
export const DOCKER_TOPICS: readonly string[] = ['containers', 'images'];

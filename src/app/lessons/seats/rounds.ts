// The built-in rounds of the seats. They hold no answers: the real parts judge every move.
import type { Language } from '#lib/base/languages.ts';
import { CSI_DRIVER } from '#lib/kubernetes/storage-drivers.ts';
import { SAMPLE_WORDS } from '#app/lessons/site/site.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import { configOf } from '#app/state/config.ts';
import type { UserInput, WorldConfig } from '#protocol/index.ts';
import type { SeatPart } from '#protocol/seat-inputs.ts';
import type { Container, PodSpec } from '#sim/api/generated/types.ts';
import type { RoundName } from './round-names.ts';

type Machine = WorldConfig['nodes'][number];

interface Round {
  /** One entry for each node, with its differences from the usual one. */
  readonly nodes: readonly Partial<Machine>[];
  readonly setup: readonly UserInput[];
  readonly parts: readonly SeatPart[];
  readonly events: readonly UserInput[];
}

const HOSTNAME = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const GPU = { key: 'gpu', effect: 'NoSchedule' } as const;
const VISITS_PER_SECOND = 5;

const run = (command: string): UserInput => ({ type: 'kubectl', ...commandLineOf(command) });
const scale = (replicas: number): UserInput => run(`kubectl scale deployment site --replicas=${replicas}`);

function apply(name: string, ...objects: readonly object[]): UserInput {
  const text = objects.map((object) => JSON.stringify(object)).join('\n---\n');
  return { type: 'kubectl', args: ['apply', '-f', name], files: [{ name, text }] };
}

const SITE: Container = { name: 'site', image: 'hashicorp/http-echo:1.0', env: [{ name: 'ECHO_TEXT', value: SAMPLE_WORDS.en }] };

/** A Service for the site's pods, and its visitors. */
function entrance(name: string): readonly UserInput[] {
  const spec = { type: 'LoadBalancer', selector: { app: name }, ports: [{ port: 80, targetPort: 5678 }] };
  return [
    apply('service.yaml', { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec }),
    { type: 'visitors', kind: 'Service', namespace: 'default', name, rate: VISITS_PER_SECOND },
  ];
}

function site(replicas: number, spec: PodSpec = { containers: [SITE] }): UserInput {
  const labels = { app: 'site' };
  return apply('site.yaml', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'site' },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
}

/** Pods without an owner. Those named `web` serve the site. */
function pods(app: string, count: number, [cpu, memory]: readonly [string, string], spec: Partial<PodSpec> = {}): readonly object[] {
  const container = app === 'web' ? SITE : { name: app, image: 'registry.k8s.io/pause:3.10' };
  return Array.from({ length: count }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: count === 1 ? app : `${app}-${index + 1}`, labels: { app } },
    spec: { containers: [{ ...container, resources: { requests: { cpu, memory } } }], ...spec },
  }));
}

/** A round in which the scheduler gets a whole queue at once. */
function queueRound(nodes: Round['nodes'], ...queue: readonly (readonly object[])[]): Round {
  return { nodes, setup: entrance('web'), parts: ['scheduler'], events: [apply('pods.yaml', ...queue.flat())] };
}

const sameNodeAs = (app: string): object => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOSTNAME, labelSelector: { matchLabels: { app } } }],
});

/** A claim that is bound before its pod has a node, so that a binding by hand is all that the pod needs. */
const DISK = apply(
  'disk.yaml',
  { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 'disk' }, provisioner: CSI_DRIVER },
  {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'orders' },
    spec: { storageClassName: 'disk', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  },
);

const SITE_WITH_DISK = site(1, {
  containers: [{ ...SITE, volumeMounts: [{ name: 'orders', mountPath: '/orders' }] }],
  volumes: [{ name: 'orders', persistentVolumeClaim: { claimName: 'orders' } }],
});

const ROUNDS: Readonly<Record<RoundName, Round>> = {
  controller: {
    nodes: [{}, {}, {}],
    setup: [site(3), ...entrance('site')],
    parts: ['controller'],
    events: [run('kubectl delete pod -l app=site --field-selector spec.nodeName=node-2 --wait=false'), scale(4), scale(3)],
  },
  scheduler: {
    nodes: [{}, { taints: [GPU] }, {}],
    setup: [
      apply('batch.yaml', ...pods('batch', 1, ['3', '1Gi'], { nodeName: 'node-1' })),
      site(1, { containers: [{ ...SITE, resources: { requests: { cpu: '1500m', memory: '1Gi' } } }] }),
      ...entrance('site'),
    ],
    parts: ['scheduler'],
    events: [scale(2), scale(3)],
  },
  kubelet: { nodes: [{}], setup: [DISK, ...entrance('site')], parts: ['kubelet'], events: [SITE_WITH_DISK] },
  flow: {
    nodes: [{ zone: 'zone-a' }, { zone: 'zone-a' }],
    setup: [DISK, ...entrance('site')],
    parts: ['controller', 'scheduler', 'kubelet'],
    events: [SITE_WITH_DISK],
  },
  resources: queueRound([{}, {}, {}], pods('web', 3, ['1', '2Gi']), pods('cache', 1, ['1', '5Gi']), pods('db', 1, ['3500m', '4Gi'])),
  taints: queueRound(
    [{ labels: { disk: 'ssd' }, taints: [GPU] }, { labels: { disk: 'ssd' } }, { labels: { disk: 'hdd' } }],
    pods('db', 1, ['2', '4Gi'], { nodeSelector: { disk: 'ssd' } }),
    pods('train', 1, ['3', '4Gi'], { tolerations: [{ ...GPU, operator: 'Exists' }] }),
    pods('web', 2, ['1500m', '2Gi']),
    pods('search', 1, ['1', '2Gi'], { nodeSelector: { disk: 'ssd' } }),
  ),
  affinity: queueRound(
    [{ zone: 'zone-a' }, { zone: 'zone-a' }, { zone: 'zone-b' }],
    pods('db', 2, ['1500m', '3Gi'], { affinity: { podAntiAffinity: sameNodeAs('db') } }),
    pods('cache', 1, ['1', '2Gi'], { affinity: { podAffinity: sameNodeAs('db') } }),
    pods('web', 3, ['1', '2Gi'], {
      topologySpreadConstraints: [
        { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: { app: 'web' } } },
      ],
    }),
  ),
};

function withWordsIn(language: Language, input: UserInput): UserInput {
  if (input.type !== 'kubectl' || !input.files) return input;

  const files = input.files.map((file) => ({ ...file, text: file.text.replaceAll(SAMPLE_WORDS.en, SAMPLE_WORDS[language]) }));
  return { ...input, files };
}

interface RoundStart {
  readonly config: WorldConfig;
  /** The inputs that prepare the cluster. */
  readonly setup: readonly UserInput[];
  /** The input that begins the round. */
  readonly take: UserInput;
}

/** `language` is that of the site's page. */
export function roundOf(name: RoundName, language: Language = 'en'): RoundStart {
  const { nodes, setup, parts, events } = ROUNDS[name];
  const standard = configOf(nodes.length);
  const config = { ...standard, nodes: standard.nodes.map((node, index) => ({ ...node, ...nodes[index] })) };

  const translated = (inputs: readonly UserInput[]): readonly UserInput[] => inputs.map((input) => withWordsIn(language, input));
  const take: UserInput = { type: 'seat', action: { type: 'take', parts, events: translated(events), round: name } };
  return { config, setup: translated(setup), take };
}

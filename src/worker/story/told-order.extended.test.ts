// Checks the picture of every step against the captions so far. `STORY_SEEDS=1-500` runs more seeds.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Answer, PodParts, PodSummary, Query, StoryFrame, UserInput } from '#protocol/index.ts';
import { StoryPlayer, apply, captionFaults, command } from '#testing/story.ts';

const FAULTS = {
  none: {},
  image: { image: 'ngnix:1.27' },
  crash: { image: 'busybox:1.36', command: ['sh', '-c', 'sleep 2; exit 1'] },
  probe: { readinessProbe: { tcpSocket: { port: 81 } } },
  config: { envFrom: [{ configMapRef: { name: 'missing' } }] },
  room: { resources: { requests: { cpu: '3' } } },
};
const FEATURES = ['init', 'sidecar', 'second', 'probe', 'claim', 'emptyDir', 'service', 'preStop'] as const;

const workloads = fc.record({
  kind: fc.constantFrom('Deployment', 'Deployment', 'Pod', 'StatefulSet', 'DaemonSet'),
  replicas: fc.constantFrom(1, 2, 3, 4, 7, 12),
  features: fc.subarray([...FEATURES], { maxLength: 4 }),
  fault: fc.oneof(fc.constant('none' as const), fc.constantFrom(...(Object.keys(FAULTS) as (keyof typeof FAULTS)[]))),
});
type Workload = typeof workloads extends fc.Arbitrary<infer T> ? T : never;

function objectsOf({ kind, replicas, features, fault }: Workload, index: number) {
  const name = `app${index}`;
  const when = <T>(feature: (typeof FEATURES)[number], value: T) => (features.includes(feature) ? [value] : []);
  const busybox = (container: string, seconds: string) => ({ name: container, image: 'busybox:1.36', command: ['sleep', seconds] });
  const volumes = [
    ...when('claim', { name: 'data', persistentVolumeClaim: { claimName: name } }),
    ...when('emptyDir', { name: 'cache', emptyDir: {} }),
  ];
  const main = {
    name: 'main',
    image: 'nginx:1.27',
    volumeMounts: volumes.map((volume) => ({ name: volume.name, mountPath: `/${volume.name}` })),
    readinessProbe: when('probe', { httpGet: { port: 80 }, initialDelaySeconds: 5 })[0],
    lifecycle: when('preStop', { preStop: { sleep: { seconds: 5 } } })[0],
    ...FAULTS[fault],
  };
  const spec = {
    initContainers: [...when('init', busybox('init', '1')), ...when('sidecar', { ...busybox('side', '99999'), restartPolicy: 'Always' })],
    containers: [main, ...when('second', { name: 'second', image: 'redis:7' })],
    volumes,
  };
  const labels = { app: name };
  const metadata = { name, labels };
  const scaled = { ...(kind !== 'DaemonSet' && { replicas }), selector: { matchLabels: labels }, template: { metadata: { labels }, spec } };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return [
    ...when('claim', { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim }),
    kind === 'Pod' ? { apiVersion: 'v1', kind, metadata, spec } : { apiVersion: 'apps/v1', kind, metadata, spec: scaled },
    ...when('service', { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } }),
  ];
}

const ownPods = ({ model }: StoryPlayer) => [...model.pods.values()].filter(({ namespace }) => namespace === 'default');
const ask = <T extends Query['type']>({ host }: StoryPlayer, query: Query & { type: T }) =>
  host.handle({ type: 'query', query }) as Extract<Answer, { type: T }>;

/** Captions that tell several stages at once. */
const CONDENSED = /^(?:launch|run|prepare|round)/;
const ran = ({ containers }: PodParts, kind: string) => containers.some((each) => each.kind === kind && each.state !== 'waiting');
const sidecarsOf = ({ containers }: PodParts) => containers.filter(({ kind }) => kind === 'sidecar').length;

/** Each stage: whether the picture shows it, and the captions that tell it. */
const STAGES: Record<string, [(pod: PodSummary, parts: PodParts) => boolean, RegExp]> = {
  created: [(pod) => pod.owner !== '', /^(?:create|recreate|replace|evict)/],
  stored: [(pod) => pod.owner === '', /^store/],
  bound: [(pod) => pod.node !== '', /^(?:bind|place)$/],
  disk: [(_, { volumes }) => volumes.some(({ isCsi, phase }) => isCsi && phase === 'mounted'), /^volume$/],
  sandbox: [(_, parts) => parts.sandbox !== 'absent', /^sandbox$/],
  address: [(pod, parts) => pod.ip + parts.ip !== '', /^network$/],
  init: [(_, parts) => ran(parts, 'init'), /^init$/],
  sidecar: [(_, parts) => ran(parts, 'sidecar'), /^sidecar$/],
  image: [
    (_, { containers }) => containers.some(({ name, imageState }) => name === 'main' && /pulled|cached/.test(imageState)),
    /^(?:pull|imageCached)$/,
  ],
  started: [(pod, parts) => pod.ready > sidecarsOf(parts) || ran(parts, 'container'), /^(?:start|crash$)/],
  terminating: [(pod) => pod.phase === 'Terminating', /^(?:storeTerminate|replace|delete|collect|evict)/],
  released: [(_, parts) => parts.sandbox === 'stopped', /^(?:teardown|replace|nodeStop)/],
};

/** For the captions that count pods: whether the picture shows a pod as the caption describes it. */
const COUNTED: [RegExp, (pod: PodSummary) => boolean][] = [
  [/^(?:createReplicaSet|createPods|createForMany|recreate)$/, (pod) => pod.owner !== '' && pod.node === ''],
  [/^(?:notice|schedule|unschedulable)$/, (pod) => pod.node === ''],
  [/^(?:bind|place|launch)$/, (pod) => pod.node !== '' && pod.phase !== 'Terminating'],
  [/^ready$/, (pod) => pod.phase === 'Running'],
  [/^(?:deletePods|collectPods)$/, (pod) => pod.phase === 'Terminating'],
];

function stagesShown(player: StoryPlayer) {
  return ownPods(player).flatMap((pod) => {
    const { parts } = ask(player, { type: 'podParts', pod: pod.key });
    const shown = Object.entries(STAGES).filter(([, [isShown]]) => isShown(pod, parts as PodParts));
    return shown.map(([stage, [, told]]) => ({ id: `${pod.name} ${pod.uid.slice(0, 4)} is ${stage}`, told }));
  });
}

function countFaults(player: StoryPlayer, { caption: { code, params, workloads: named }, step }: StoryFrame, oldUids: Set<string>) {
  const pods = ownPods(player);
  const objects = [...player.model.objects.values()].filter(({ namespace }) => namespace === 'default');
  const faults: string[] = [];
  const isCounted = COUNTED.find(([codes]) => codes.test(code))?.[1];
  const drawn = pods.filter((pod) => step.focus.includes(`pods/${pod.key}`) && isCounted?.(pod)).length;
  if (isCounted && drawn !== params['count']) faults.push(`says ${params['count']} pods, and shows ${drawn}`);
  const newReady = pods.filter((pod) => named.includes(pod.workload) && !oldUids.has(pod.uid) && pod.phase === 'Running').length;
  const countsNew = /^round(?:Replace|Last)$/.test(code) && params['variant'] !== 'named';
  if (countsNew && newReady !== params['count']) faults.push(`says ${params['count']} new pods are ready, and shows ${newReady}`);
  const readyOf = (workload: string) => pods.filter((pod) => pod.workload === workload && pod.ready >= pod.containers).length;
  if (code === 'endpoints' && readyOf(`default/${params['name']}`) !== params['count']) faults.push(`says ${params['count']} endpoints`);
  for (const pod of pods) {
    const { object } = ask(player, { type: 'object', key: `pods/${pod.key}` });
    if (((object as { spec?: { nodeName?: string } }).spec?.nodeName ?? '') !== pod.node)
      faults.push(`the inspector differs on ${pod.name}`);
  }
  const followed = ask(player, { type: 'podParts', pod: step.focus[0]?.slice('pods/'.length) ?? '' }).parts;
  const main = followed?.containers.find(({ name }) => name === 'main');
  if (code === 'wait_probe' && main?.probes.some(({ state }) => state === 'passing')) faults.push('the probe has passed already');
  if (code === 'wait_crashBackOff' && main?.state === 'running') faults.push('the container runs already');
  // A status may lag behind its pods, but must not count a pod as ready before any is shown to run.
  const hasRun = (workload: string) => pods.some((pod) => pod.workload === workload && pod.ip !== '');
  for (const { key, workload, replicas } of objects)
    if (replicas?.ready && player.model.inputs.length === 1 && !hasRun(workload)) faults.push(`${key} is ahead of its pods`);
  return faults;
}

function faultsOfStory(player: StoryPlayer, input: UserInput) {
  const seen = new Set(stagesShown(player).map(({ id }) => id));
  const oldUids = new Set(ownPods(player).map(({ uid }) => uid));
  const codes: string[] = [];
  const faults: string[] = [];
  const layouts = [false];
  player.submitInput(input);
  for (let frame = player.move('next', false); !frame.result; frame = player.move('next', false)) {
    codes.push(frame.caption.params['variant'] === 'prepared' ? 'prepare' : frame.caption.code);
    // A large rollout is told as counts of the exact state.
    if (frame.count === undefined || frame.caption.code === 'progress') continue;
    const early = stagesShown(player).filter(
      ({ id, told }) => !seen.has(id) && !codes.some((code) => told.test(code) || CONDENSED.test(code)),
    );
    for (const { id } of early) seen.add(id);
    faults.push(
      ...[...early.slice(0, 2).map(({ id }) => id), ...countFaults(player, frame, oldUids), ...captionFaults([frame])].map(
        (fault) => `${codes.length} ${codes.at(-1)}: ${fault}`,
      ),
    );
    if (Boolean(frame.step.opensNode) !== layouts.at(-1)) layouts.push(Boolean(frame.step.opensNode));
  }
  if (layouts.length > 3) faults.push('a node opens twice');
  if (player.model.isHeldBack) faults.push('the outcome is not exact');
  return faults.length > 0 ? [...faults, codes.join(' ')] : [];
}

const SECOND_ACTIONS: Record<string, (target: string, pod: PodSummary | undefined) => UserInput> = {
  deletePod: (_, pod) => command(`delete pod ${pod?.name}`),
  deleteAll: (target) => command(`delete ${target}`),
  scale: (target) => command(`scale ${target} --replicas=5`),
  update: (target) => command(`set image ${target} main=nginx:1.28`),
  powerOff: (_, pod) => ({ type: 'nodeStop', node: pod?.node || 'node-1' }),
};
const plans = fc.record({
  apps: fc.array(workloads, { minLength: 1, maxLength: 2 }),
  second: fc.constantFrom(...Object.keys(SECOND_ACTIONS)),
});
const [first = 1, last = first] = (process.env['STORY_SEEDS'] ?? '1-12').split('-').map(Number);

it.each(Array.from({ length: last - first + 1 }, (_, index) => first + index))(
  'shows no stage before it is told, and counts what it shows (seed %i)',
  async (seed) => {
    const [plan] = await fc.sample(fc.noBias(plans), { seed, numRuns: 1 });
    const { apps = [], second = '' } = plan ?? {};
    const player = new StoryPlayer();
    const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: apps.flatMap(objectsOf) });
    const faults = faultsOfStory(player, apply(manifest));
    expect(ownPods(player)).not.toEqual([]);
    faults.push(...faultsOfStory(player, SECOND_ACTIONS[second]?.(`${apps[0]?.kind}/app0`, ownPods(player)[0]) as UserInput));
    expect(faults.length > 0 ? [JSON.stringify(plan), ...faults] : []).toEqual([]);
  },
);

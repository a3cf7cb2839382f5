import { describe, expect, test } from 'vitest';
import type { FoundAttempt, UserInput } from '#protocol/index.ts';
import type { Container, PodSpec } from '#sim/api/generated/types.ts';
import { podInfoOf } from '#sim/scheduler/pod-info.ts';
import { WorldHost } from '#worker/host.ts';
import { podWithRequests } from './apply.ts';
import { arrange } from './arrangement.ts';
import { columnTops, magnifiedTops } from './blocks.ts';
import { captionOf } from './caption.ts';
import { emphasisOf } from './emphasis.ts';
import { NO_PICTURE_EDITS, planEdits } from './plans.ts';
import { amountText, MEBI } from './requests.ts';
import { type DecisionFrame, decisionSteps, frameOf, regionsOf } from './scene.ts';
import { factsOf } from './score-facts.ts';
import { countedPods, podTags, tileMarks } from './tags.ts';
import { legendOf, squareAt, squaresOf } from './tiles.ts';

const container = (name: string, cpu: string, memory = '64Mi'): Container => ({
  name,
  image: 'nginx:1.27',
  resources: { requests: { cpu, memory } },
});
const machine = { cpu: '4', memory: '8Gi', pods: 110 };
const labels = { app: 'web' };

/** A simulated cluster that answers the view's queries. */
class Cluster {
  private readonly host: WorldHost;
  private actionUs = 0;

  constructor(count = 3) {
    const nodes = Array.from({ length: count }, (_, i) => ({ ...machine, name: `node-${i + 1}`, zone: `zone-${i % 3}` }));
    this.host = new WorldHost({ seed: 1, nodes, options: {} });
    this.run('kubectl version');
  }

  input(input: UserInput): this {
    this.actionUs = this.attempts()[0]?.atUs ?? 0;
    this.host.handle({ type: 'input', input });
    this.host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 60_000_000 });
    return this;
  }

  run(command: string, text = ''): this {
    const args = [...command.matchAll(/'(.*)'|\S+/g)].map(([word, quoted]) => quoted ?? word).slice(1);
    return this.input({ type: 'kubectl', args, files: [{ name: 'f.yaml', text }] });
  }

  deploy(spec: Partial<PodSpec>, replicas = 1): this {
    const template = { metadata: { labels }, spec: { containers: [container('app', '100m')], ...spec } };
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { replicas, selector: { matchLabels: labels }, template },
    };
    return this.run('kubectl apply -f f.yaml', JSON.stringify(deployment));
  }

  attempts(afterUs?: number): readonly { readonly messageId: number; readonly atUs: number; readonly node: string }[] {
    const answer = this.host.handle({
      type: 'query',
      query: { type: 'attempts', pod: '', limit: 50, ...(afterUs !== undefined && { rankedAfterUs: afterUs }) },
    });
    return answer.type === 'attempts' ? answer.attempts : [];
  }

  /** The decision of the latest action that the view opens. */
  get firstId(): number {
    return this.attempts(this.actionUs)[0]?.messageId ?? 0;
  }

  found(messageId = this.attempts()[0]?.messageId ?? 0): FoundAttempt {
    const answer = this.host.handle({ type: 'query', query: { type: 'attempt', messageId } });
    if (answer.type !== 'attempt' || !answer.found) throw new Error('no pod was tried');
    return answer.found;
  }
}

function framesOf(found: FoundAttempt): readonly DecisionFrame[] {
  const steps = decisionSteps(found, undefined);
  return steps.map((_, i) => frameOf(found, undefined, steps.slice(0, i + 1)));
}

const resultOf = (found: FoundAttempt): DecisionFrame => frameOf(found, undefined, decisionSteps(found, undefined));
const preferring = (weights: Readonly<Record<string, number>>): Partial<PodSpec> => ({
  affinity: {
    nodeAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: Object.entries(weights).map(([key, weight]) => ({
        weight,
        preference: { matchExpressions: [{ key, operator: 'Exists' }] },
      })),
    },
  },
});

describe('pods are drawn', () => {
  const emphasis = (cluster: Cluster) => emphasisOf(cluster.found(cluster.firstId));

  test('as tiles if nothing is requested, or if a rule counts them', () => {
    const away = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } };
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [away] } };
    expect(emphasis(new Cluster().deploy({ containers: [{ name: 'app', image: 'nginx:1.27' }] })).hasColumns).toBe(false);
    expect(emphasis(new Cluster().deploy({ affinity })).hasColumns).toBe(false);
  });

  test('in a column for each resource that is requested', () => {
    const containers = [{ name: 'app', image: 'nginx:1.27', resources: { requests: { cpu: '1' } } }];
    expect(emphasis(new Cluster().deploy({ containers }))).toMatchObject({ hasColumns: true, resources: ['cpu'] });
  });

  test('magnified if they are small, and a tie has no step for the scores', () => {
    const found = new Cluster().deploy({ containers: [container('app', '100m', '4Gi')] }).found();
    const whole = columnTops(found.nodes);
    expect(magnifiedTops(found.nodes, found.requests, whole)).toEqual({ cpu: 500, memory: whole.memory });
    expect(decisionSteps(found, undefined).map(({ kind }) => kind)).toEqual(['start', 'filter', 'result']);
  });
});

describe('three small replicas', () => {
  const cluster = new Cluster().deploy({}, 3);
  const found = cluster.found();

  test('the view opens on the second pod, the first whose scores differ', () => {
    expect(cluster.attempts().map(({ messageId }) => messageId === cluster.firstId)).toEqual([false, true, false]);
  });

  test('there is a filter step although every node passes, and totals grow to the scheduler’s', () => {
    const frames = framesOf(found);
    expect(frames.map((frame) => captionOf(frame).code)).toEqual(['start', 'passed', 'score', 'score', 'wonMostly']);
    const totals = frames.map(({ scene }) => scene.find(({ node }) => node.name === found.attempt.node)?.tally?.total);
    expect(totals).toEqual([undefined, undefined, (found.attempt.total ?? 0) - 200, found.attempt.total, found.attempt.total]);
  });

  test('the siblings that default spreading counts are drawn', () => {
    const counted = resultOf(found).scene.map((each) => countedPods(each, undefined).flatMap(({ pods }) => pods).length);
    expect(counted.toSorted((a, b) => a - b)).toEqual([0, 1, 1]);
  });

  test('the scale is the capacity of a node for every pod', () => {
    const tops = cluster.attempts().map(({ messageId }) => columnTops(cluster.found(messageId).nodes).cpu);
    expect(tops).toEqual([4000, 4000, 4000]);
  });
});

test('nodes of different sizes share the scale of the largest', () => {
  const cluster = new Cluster().input({ type: 'nodeAdd', node: { ...machine, cpu: '16', name: 'large', zone: 'zone-0' } });
  expect(columnTops(cluster.deploy({}).found().nodes).cpu).toBe(16_000);
});

test('amounts keep the units of a manifest', () => {
  expect([amountText('memory', 64 * MEBI), amountText('memory', 5e8), amountText('cpu', 1500)]).toEqual(['64Mi', '500M', '1500m CPU']);
});

test('the free room of a pod without requests is said to assume default ones', () => {
  const factsAboutRoom = (spec: Partial<PodSpec>): readonly string[] => {
    const { scene, found } = resultOf(
      new Cluster()
        .deploy({ containers: [container('app', '1')] })
        .deploy(spec)
        .found(),
    );
    const parts = scene[0]?.tally?.parts.filter(({ plugin }) => plugin === 'NodeResourcesFit') ?? [];
    return parts.flatMap((part) => factsOf(found, scene[0]!.node, part)).map(({ code }) => code);
  };

  expect(factsAboutRoom({ containers: [{ name: 'app', image: 'nginx:1.27' }] })).toEqual(['freeWithDefaults']);
  expect(factsAboutRoom({})).toEqual(['freeCpu']);
});

test('weights are traced to points, and the caption names the trade-off when the preferred node loses', () => {
  const cluster = new Cluster().run('kubectl label node node-1 ssd=1').run('kubectl label node node-2 fast=1');
  const frame = resultOf(
    cluster
      .run('kubectl taint node node-1 old:PreferNoSchedule')
      .deploy(preferring({ ssd: 80, fast: 20 }))
      .found(),
  );
  const part = frame.scene[1]?.tally?.parts.find(({ plugin }) => plugin === 'NodeAffinity');
  expect(part).toMatchObject({ normalised: 25, weight: 2, points: 50 });
  expect(part && factsOf(frame.found, frame.scene[1]!.node, part)).toEqual([{ code: 'hasLabels', params: { labels: 'fast=1' } }]);
  expect(captionOf(frame)).toMatchObject({
    code: 'tradeOff',
    params: { node: 'node-2', rival: 'node-1' },
    terms: { theirs: 'NodeAffinity', ours: 'TaintToleration' },
  });
});

test('the winner has the longest bar, although the scores in which all nodes are equal are left out', () => {
  const cluster = new Cluster()
    .run('kubectl label node node-1 ssd=1')
    .deploy({ ...preferring({ ssd: 80 }), containers: [container('app', '700m')] }, 5);
  const frames = cluster.attempts().map(({ messageId }) => resultOf(cluster.found(messageId)));
  expect(frames.map((frame) => captionOf(frame).code)).toContain('tradeOff');
  for (const frame of frames) {
    const lengths = frame.scene.map(({ tally }) => tally?.parts.reduce((sum, { share }) => sum + share, 0) ?? 0);
    expect(lengths[frame.scene.findIndex(({ verdict }) => verdict === 'chosen')]).toBeCloseTo(Math.max(...lengths));
  }
});

test('each filter counts from the nodes that the one before it left', () => {
  const cluster = new Cluster().run('kubectl cordon node-1').run('kubectl taint node node-2 gpu:NoSchedule').deploy({});
  const captions = framesOf(cluster.found())
    .map(captionOf)
    .filter(({ code }) => code === 'filter');
  expect(captions.map(({ params }) => params)).toMatchObject([
    { before: 3, rejected: 1, left: 2 },
    { before: 2, rejected: 1, left: 1 },
  ]);
});

test('the caption says when a filter ruled out the preferred node', () => {
  const cluster = new Cluster().run('kubectl label node node-1 ssd=1').run('kubectl cordon node-1');
  expect(captionOf(resultOf(cluster.deploy(preferring({ ssd: 80 })).found()))).toMatchObject({
    code: 'ruledOut',
    params: { rival: 'node-1' },
  });
});

test('soft constraints are never drawn as violations', () => {
  const term = { topologyKey: 'topology.kubernetes.io/zone', labelSelector: { matchLabels: labels } };
  const affinity = { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 10, podAffinityTerm: term }] } };
  const found = new Cluster()
    .deploy({ affinity, topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }] }, 2)
    .found();
  const { scene, step } = resultOf(found);
  expect(regionsOf(found, scene).map(({ limit }) => limit)).toEqual([undefined, undefined, undefined]);
  expect(scene.flatMap((each) => countedPods(each, step))).toMatchObject([{ relation: 'ratherAway', highlight: undefined }]);
  expect(podTags(found).filter(({ isSoft }) => isSoft)).toHaveLength(2);
});

test('the skew of a zone is that after the pod has joined it', () => {
  const spread = {
    topologyKey: 'topology.kubernetes.io/zone',
    labelSelector: { matchLabels: labels },
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
  } as const;
  const found = new Cluster().deploy({ topologySpreadConstraints: [spread] }, 3).found();
  const skews = regionsOf(found, resultOf(found).scene).map(({ limit }) => limit?.skew ?? -1);
  expect(skews.toSorted((a, b) => a - b)).toEqual([0, 2, 2]);
});

describe('a pod with an init container and two containers', () => {
  const spec = {
    initContainers: [container('migrate', '2', '32Mi')],
    containers: [container('app', '200m'), container('log', '50m', '16Mi')],
  };
  const cluster = new Cluster().deploy(spec);
  const found = cluster.found();

  test('says where its requests come from', () => {
    expect(podTags(found)).toMatchObject([{ code: 'fromInit', text: '2 CPU', detail: 'migrate' }, { text: '80Mi (app 64Mi + log 16Mi)' }]);
  });

  test.each([0, 100, 1000, 3000])('can be dragged to %i millicores', (cpu) => {
    expect(podInfoOf(podWithRequests(found, { ...found.requests, cpu })).requests.get('cpu')).toBe(cpu);
  });

  test('gets the dragged requests from the command of the what-if', () => {
    const requests = { cpu: 100, memory: 256 * MEBI };
    const choices = { type: 'schedulingChoices', nodes: [], podLabels: [], priorityClasses: [] } as const;
    for (const command of planEdits(found, choices, { ...NO_PICTURE_EDITS, requests }, false)?.commands('') ?? []) cluster.run(command);
    expect(cluster.found().requests).toEqual(requests);
  });
});

test('with many nodes, the winner and one node for each reason are enlarged, and tiles keep their order', () => {
  const cluster = new Cluster(12)
    .run('kubectl label nodes node-2 node-5 node-10 node-11 node-12 disk=ssd')
    .run('kubectl taint node node-5 gpu:NoSchedule');
  const found = cluster.deploy({ nodeSelector: { disk: 'ssd' } }).found();
  const { scene } = resultOf(found);
  const { cards, tiles } = arrange(scene, { width: 750, height: 520 });
  expect([tiles, ...cards.map(({ rejection, verdict }) => rejection?.plugin ?? verdict)]).toEqual([
    'below',
    'chosen',
    'feasible',
    'NodeAffinity',
    'TaintToleration',
  ]);
  expect(scene.map(({ node }) => node.name)).toEqual(Array.from({ length: 12 }, (_, i) => `node-${i + 1}`));
  expect(tileMarks(found.pod, found.nodes).map(({ tag, nodes }) => [tag.text, nodes.size])).toEqual([
    ['disk=ssd', 5],
    ['gpu', 1],
  ]);
  expect(legendOf(scene).map(({ count }) => count)).toEqual([1, 3, 7, 1]);
  expect([squaresOf(scene, [], 55).height, squareAt(25, 15, 55), squareAt(52, 5, 55)]).toEqual([30, 7, -1]);
});

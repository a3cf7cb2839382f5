// The short facts on the cards of a decision: what the pod asks for, and what a node has that matters to it.
import { comparedQuantity } from '#protocol/pending/compared-quantity.ts';
import type { AttemptNode, FoundAttempt, PodConstraint, PodRelation } from '#protocol/index.ts';
import type { NodeSelectorRequirement, Pod } from '#sim/api/generated/types.ts';
import { RESOURCES, type Resource, requestSources } from './requests.ts';
import { requestText } from './resources.ts';
import { rejectingPlugins, type SceneNode, type SceneStep } from './scene.ts';
import { decidingScores } from './scores.ts';

type PodCode =
  | PodConstraint['kind']
  | 'ratherSpreads'
  | 'noRequests'
  | 'fromInit'
  | 'fromContainers'
  | 'volume'
  | 'priority'
  | 'noTolerations'
  | 'defaultSpread';

/** A scheduling question draws a pod that has no attempt. */
export type AskingPod = Pick<FoundAttempt, 'pod' | 'requests' | 'asks' | 'otherRequests'> & Partial<Pick<FoundAttempt, 'attempt'>>;

export interface CardTag {
  readonly code: 'plain' | PodCode | 'taint' | 'softTaint' | 'noLabel' | 'hasVolume' | 'portTaken';
  readonly text: string;
  readonly detail?: string;
  readonly tone?: 'now' | 'good' | 'bad' | undefined;
  /** The plugin that compares a pod's rule with a node's taint, label, volume or port. */
  readonly plugin?: string;
  /** The key of a taint or label, without its prefix. */
  readonly key?: string;
  /** For a rule of the pod, its index among those of its kind. */
  readonly index?: number;
  /** For a tag of a node, the label's whole key or the whole taint. */
  readonly evidence?: string;
  /** The resource that the tag requests, if it is CPU or memory. */
  readonly resource?: Resource;
  /** A preference, which costs or earns points but rules nothing out. */
  readonly isSoft?: boolean;
}

const SOFT: ReadonlySet<CardTag['code']> = new Set(['prefers', 'ratherNear', 'ratherAway', 'ratherSpreads']);
const PLUGINS: Readonly<Record<PodConstraint['kind'], string>> = {
  selects: 'NodeAffinity',
  prefers: 'NodeAffinity',
  tolerates: 'TaintToleration',
  spreads: 'PodTopologySpread',
  near: 'InterPodAffinity',
  away: 'InterPodAffinity',
  ratherNear: 'InterPodAffinity',
  ratherAway: 'InterPodAffinity',
};
const MAX_LISTED = 3;
/** If the pod asks about more labels, a node shows a missing one only where that rules it out. */
const MAX_WITH_MISSING = 2;

function cpuAndMemoryTags({ pod, requests }: AskingPod): readonly CardTag[] {
  return RESOURCES.filter((resource) => requests[resource] > 0).map((resource) => {
    const request = requests[resource];
    const text = requestText(resource, request);
    const { init, containers } = requestSources(pod.spec, resource);
    if (init) return { code: 'fromInit', resource, text, detail: init };
    if (containers.length > MAX_LISTED) return { code: 'fromContainers', resource, text, detail: String(containers.length) };
    const sum = containers.map(({ name, amount }) => `${name} ${comparedQuantity({ resource, request }, amount)}`).join(' + ');
    return { code: 'plain', resource, text: containers.length > 1 ? `${text} (${sum})` : text };
  });
}

function requestTags(found: AskingPod): readonly CardTag[] {
  const others = Object.entries(found.otherRequests ?? {}).map(([name, amount]): CardTag => ({
    code: 'plain',
    text: requestText(name, amount),
  }));
  const tags = [...cpuAndMemoryTags(found), ...others];
  return tags.length > 0 ? tags : [{ code: 'noRequests', text: '' }];
}

/** Lists the rules that decide although the manifest does not state them. */
function impliedTags({ attempt, asks }: AskingPod): readonly CardTag[] {
  if (!attempt) return [];
  const deciding = [...rejectingPlugins(attempt), ...decidingScores(attempt)];
  const implied = [
    { code: 'noTolerations', text: '', plugin: 'TaintToleration' },
    { code: 'defaultSpread', text: '', plugin: 'PodTopologySpread', isSoft: true },
  ] as const;
  return implied.filter(({ plugin }) => deciding.includes(plugin) && !asks.some(({ kind }) => PLUGINS[kind] === plugin));
}

/** Lists the pod's requests and constraints. Those that the step checks or scores are lit. */
export function podTags(found: AskingPod, step?: SceneStep): readonly CardTag[] {
  const { priority, hostNetwork, containers = [], volumes = [] } = found.pod.spec ?? {};
  const constraints = found.asks.flatMap(({ kind, texts }) =>
    texts.map((full, index): CardTag => {
      const code = full.endsWith('ScheduleAnyway') ? 'ratherSpreads' : kind;
      const isSoft = SOFT.has(code);
      const text = full.replaceAll(/(?<![\w.-])(topology\.)?kubernetes\.io\/|, DoNotSchedule$|: maxSkew \d+, ScheduleAnyway$/g, '');
      return {
        code,
        text,
        index,
        isSoft,
        plugin: PLUGINS[kind],
        tone: step?.plugin === PLUGINS[kind] && isSoft === (step.kind === 'score') ? 'now' : undefined,
      };
    }),
  );
  const ports = containers.flatMap((container) => container.ports ?? []).flatMap(({ hostPort }) => hostPort || []);
  const claims = volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  const tags: readonly CardTag[] = [
    ...requestTags(found).map((tag): CardTag => ({ ...tag, tone: step?.plugin.startsWith('NodeResources') ? 'now' : undefined })),
    ...impliedTags(found),
    ...constraints,
    ...ports.map((port): CardTag => ({
      code: 'plain',
      text: hostNetwork ? `hostNetwork :${port}` : `hostPort ${port}`,
      plugin: 'NodePorts',
    })),
    ...claims.map((text): CardTag => ({ code: 'volume', text, plugin: 'VolumeBinding' })),
    ...(priority ? [{ code: 'priority', text: String(priority) } as const] : []),
  ];
  if (tags.length <= MAX_TAGS.pod || !found.attempt) return tags;

  // The card hides its last tags, so the rules that reject no node go there.
  const rejecting = rejectingPlugins(found.attempt);
  const isMinor = ({ plugin }: CardTag): boolean => plugin !== undefined && !rejecting.includes(plugin);
  return [...tags.filter((tag) => !isMinor(tag)), ...tags.filter(isMinor)];
}

export const shortKey = (label: string): string => label.replace(/^[^=]*\//, '');

function taintTag(taint: string): CardTag {
  const isSoft = taint.endsWith(':PreferNoSchedule');
  return { code: isSoft ? 'softTaint' : 'taint', text: shortKey(taint.replace(/:(Prefer)?NoSchedule$/, '').replace(':', ' ')), isSoft };
}

export const labelTag = (label: string): CardTag => ({ code: 'plain', text: shortKey(label) });

/** Lists a node's taints, and the labels, volumes and ports that the pod asks about. The cause of a rejection is red. */
export function nodeTags({ node, rejection, passed }: Pick<SceneNode, 'node' | 'rejection' | 'passed'>): readonly CardTag[] {
  const { plugin, collision } = rejection ?? {};
  const blamed = (isCause: boolean): CardTag['tone'] => (isCause ? 'bad' : undefined);
  const taints = node.taints.map((taint, i): CardTag => {
    const tag = taintTag(taint);
    const isTolerated = !tag.isSoft && passed?.includes('TaintToleration');
    const tone = isTolerated ? 'good' : blamed(collision?.node === `spec.taints[${i}]`);
    return { ...tag, plugin: 'TaintToleration', key: tag.text.split(/[= ]/)[0] ?? '', evidence: taint, tone };
  });
  const labels = Object.entries(node.labels).map(([key, value]): CardTag => {
    const tag: CardTag = value === '' ? { code: 'noLabel', text: shortKey(key) } : labelTag(`${key}=${value}`);
    return {
      ...tag,
      plugin: 'NodeAffinity',
      key: shortKey(key),
      evidence: key,
      tone: blamed(plugin === 'NodeAffinity' && collision?.params['key'] === key),
    };
  });
  return [
    ...taints,
    ...labels.filter(({ code, tone }) => code !== 'noLabel' || tone || labels.length <= MAX_WITH_MISSING),
    ...(node.claims ?? []).map((text): CardTag => ({ code: 'hasVolume', text, plugin: 'VolumeBinding' })),
    ...(node.ports ?? []).map((port): CardTag => ({
      code: 'portTaken',
      text: String(port),
      key: String(port),
      plugin: 'NodePorts',
      tone: blamed(plugin === 'NodePorts'),
    })),
  ];
}

export const MAX_TAGS = { pod: 7, node: 4 } as const;

export interface CountedPods {
  readonly relation: PodRelation;
  readonly pods: AttemptNode['residents'];
  readonly highlight: 'now' | 'refused' | undefined;
}

const RELATIONS = ['near', 'ratherNear', 'away', 'repels', 'port', 'ratherAway', 'spread'] as const;
/** The conflict that a pod of each relation causes. */
const CONFLICTS: Readonly<Partial<Record<PodRelation, string>>> = {
  away: 'antiAffinity',
  repels: 'existingAntiAffinity',
  port: 'portInUse',
};

/** Groups the pods that affinity and spreading count on a node. Only a required rule that rejects the node marks them as refused. */
export function countedPods({ node, rejection }: SceneNode, step: SceneStep | undefined): readonly CountedPods[] {
  return RELATIONS.flatMap((relation) => {
    const plugin = relation === 'spread' ? 'PodTopologySpread' : 'InterPodAffinity';
    const isCounting = relation !== 'port' && step?.plugin === plugin;
    // A pod with several relations is drawn once, under the one that the step is about.
    const drawnAs = (relations: readonly PodRelation[] = []): PodRelation | undefined =>
      step?.plugin === 'PodTopologySpread' && relations.includes('spread') ? 'spread' : relations[0];
    const pods = node.residents.filter(({ relations }) => drawnAs(relations) === relation);
    const isCause = relation in CONFLICTS && rejection?.collision?.code === CONFLICTS[relation];
    return pods.length > 0 ? { relation, pods, highlight: isCause ? 'refused' : isCounting ? 'now' : undefined } : [];
  });
}

/** Returns the selector that makes a pod count. With several selectors, the relation says more than one of them. */
export function selectorOn({ counted }: AttemptNode, pod: AttemptNode['residents'][number], relation: PodRelation): string | undefined {
  return relation === 'port' || relation === 'repels' || Object.keys(counted).length > 1 ? undefined : pod.selectors?.[0];
}

/** Whether a node has no pod that the pod's own selectors match or, without selectors, no pod that counts. */
export function lacksCountedPods({ counted, residents }: AttemptNode): boolean {
  const hasSelectors = Object.keys(counted).length > 0;
  return !residents.some(({ selectors, relations }) => (hasSelectors ? selectors : relations)?.length);
}

/** Lists the pod's required and preferred conditions on the labels of a node. */
function labelRequirements({ spec }: Pod): readonly NodeSelectorRequirement[] {
  const { requiredDuringSchedulingIgnoredDuringExecution: required, preferredDuringSchedulingIgnoredDuringExecution: preferred = [] } =
    spec?.affinity?.nodeAffinity ?? {};
  const selected = Object.entries(spec?.nodeSelector ?? {}).map(([key, value]) => ({ key, operator: 'In' as const, values: [value] }));
  const terms = [...(required?.nodeSelectorTerms ?? []), ...preferred.map(({ preference }) => preference)];
  return [...selected, ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions)];
}

/** A sign on a small tile that stands for a label or a taint. */
export interface TileMark {
  readonly glyph: string;
  readonly tag: CardTag;
  readonly nodes: ReadonlySet<string>;
}

const MARK_GLYPHS = { labels: ['●', '■', '◆', '★'], taints: ['▲', '▼', '◀'] } as const;

/** Assigns signs to the labels that the pod names, and to the taints. */
export function tileMarks(pod: Pod, nodes: readonly AttemptNode[]): readonly TileMark[] {
  const all = labelRequirements(pod);
  const named = ([key, value]: readonly [string, string]): readonly string[] =>
    all.flatMap((each) => {
      if (each.key !== key || value === '') return [];
      return each.operator.includes('Exist') ? key : !each.operator.endsWith('In') || each.values?.includes(value) ? `${key}=${value}` : [];
    });
  const marks = (kind: keyof typeof MARK_GLYPHS, textsOn: (node: AttemptNode) => readonly string[]): readonly TileMark[] => {
    const holders = new Map<string, Set<string>>();
    for (const node of nodes) for (const text of textsOn(node)) holders.set(text, (holders.get(text) ?? new Set<string>()).add(node.name));
    return [...holders].flatMap(([text, names], i) => {
      const glyph = MARK_GLYPHS[kind][i];
      return glyph ? { glyph, tag: kind === 'labels' ? labelTag(text) : taintTag(text), nodes: names } : [];
    });
  };
  return [...marks('labels', ({ labels }) => Object.entries(labels).flatMap(named)), ...marks('taints', ({ taints }) => taints)];
}

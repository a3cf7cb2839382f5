// The picture of a scheduling attempt, as a pure function of the attempt and a step.
import type { AttemptNode, AttemptSummary } from '../../protocol/index.ts';
import type { Attempt, FilterConflict } from '../../sim/scheduler/framework/attempt.ts';

export interface SceneStep {
  readonly kind: 'start' | 'filter' | 'score' | 'preempt' | 'retry' | 'result';
  readonly plugin: string;
}
export interface SceneNode {
  readonly node: AttemptNode;
  readonly verdict: 'pending' | 'rejected' | 'feasible' | 'chosen';
  readonly rejection: { readonly plugin: string; readonly reason: string; readonly collision: FilterConflict | undefined } | undefined;
  readonly scores: readonly { readonly plugin: string; readonly points: number; readonly max: number }[];
  readonly victims: readonly string[];
}

/** The score plugins that do not give all nodes the same points. */
export function decidingScores({ detail }: Attempt): readonly { readonly plugin: string; readonly weight: number }[] {
  return (detail?.columns ?? []).filter(({ plugin }) => new Set(detail?.score?.map((row) => row.plugins[plugin]?.[2])).size > 1);
}

/** Lists the steps that change the outcome. `filters` is the profile's order of Filter plugins. */
export function sceneSteps(attempt: Attempt, filters: readonly string[]): readonly SceneStep[] {
  const { detail, preemption } = attempt;
  const rejecting = new Set(detail?.filter ? detail.filter.flatMap(({ first }) => first?.plugin ?? []) : [detail?.preFilter.plugin ?? '']);
  const plugins = [...rejecting].sort((a, b) => filters.indexOf(a) - filters.indexOf(b));
  return [
    { kind: 'start', plugin: '' },
    ...plugins.map((plugin): SceneStep => ({ kind: 'filter', plugin })),
    ...(decidingScores(attempt).length > 0 ? [{ kind: 'score', plugin: '' } as const] : []),
    ...(preemption?.nominated ? [{ kind: 'preempt', plugin: '' } as const] : []),
    { kind: 'result', plugin: '' },
  ];
}

/** Returns each node as drawn after the given steps. A node that the scheduler did not evaluate stays `pending`. */
export function sceneOf(attempt: Attempt, nodes: readonly AttemptNode[], done: readonly SceneStep[]): readonly SceneNode[] {
  const { detail, preemption } = attempt;
  const kinds = new Set(done.map(({ kind }) => kind));
  const applied = new Set(done.filter(({ kind }) => kind === 'filter').map(({ plugin }) => plugin));
  const rows = new Map(detail?.filter?.map((row) => [row.node, row]));
  const scoreRows = new Map(detail?.score?.map((row) => [row.node, row]));
  const columns = kinds.has('score') ? decidingScores(attempt) : [];
  const max = 100 * Math.max(1, ...columns.map(({ weight }) => weight));
  const rejectedPod = detail?.filter ? undefined : { plugin: detail?.preFilter.plugin ?? '', reasons: [detail?.preFilter.message ?? ''] };
  return nodes.map((node): SceneNode => {
    const [row, scored] = [rows.get(node.name), scoreRows.get(node.name)];
    const first = row?.first ?? rejectedPod;
    const rejection =
      first && applied.has(first.plugin)
        ? { plugin: first.plugin, reason: first.reasons.join(', '), collision: row?.why?.[first.plugin]?.[0] }
        : undefined;
    const feasible = row && !row.first && (kinds.has('score') || kinds.has('result'));
    const chosen = kinds.has('result') && attempt.node === node.name;
    return {
      node,
      verdict: chosen ? 'chosen' : rejection ? 'rejected' : feasible ? 'feasible' : 'pending',
      rejection,
      scores: scored ? columns.map(({ plugin }) => ({ plugin, points: scored.plugins[plugin]?.[2] ?? 0, max })) : [],
      victims: kinds.has('preempt') && preemption?.nominated?.node === node.name ? preemption.nominated.pods.map(({ key }) => key) : [],
    };
  });
}

/**
 * Finds the preemption that an attempt is part of: the attempt that names the victims, and the one that then binds the pod.
 * `attempts` are one pod's, newest first.
 */
export function preemptionStory(
  attempts: readonly Pick<AttemptSummary, 'messageId' | 'node' | 'victims'>[],
  messageId: number,
): { readonly first: number; readonly landing: number | undefined } | undefined {
  const first = attempts.find(
    (each) => each.messageId <= messageId && (each.victims.length > 0 || (each.node !== '' && each.messageId < messageId)),
  );
  // An earlier binding belongs to an earlier pod of the same name.
  if (!first || first.node !== '') return undefined;
  const next = attempts.findLast((each) => each.messageId > first.messageId && (each.node !== '' || each.victims.length > 0));
  return { first: first.messageId, landing: next?.node ? next.messageId : undefined };
}

export interface Region {
  /** Empty for nodes outside every region. */
  readonly name: string;
  readonly nodes: readonly SceneNode[];
  /** The pods that the first spread constraint counts here, and the skew if the pod joined them. */
  readonly count: number;
  readonly skew: number;
}

/** Groups nodes by region. Where the scheduler reports its own counts, which leave out ineligible nodes, those are used. */
export function regionsOf(attempt: Attempt, scene: readonly SceneNode[]): readonly Region[] {
  const reported = (attempt.detail?.filter ?? [])
    .flatMap(({ why }) => why?.['PodTopologySpread'] ?? [])
    .filter(({ code, pod }) => code === 'skew' && pod?.includes('[0]'))
    .map(({ params }) => params);
  const regions = [...new Set(scene.map(({ node }) => node.region ?? ''))].sort().map((name) => {
    const nodes = scene.filter(({ node }) => (node.region ?? '') === name);
    const counted = nodes.flatMap(({ node }) => node.residents).filter(({ relations }) => relations?.includes('spread'));
    return { name, nodes, count: Number(reported.find(({ domain }) => domain === name)?.['count'] ?? counted.length) };
  });
  const least = Number(reported[0]?.['least'] ?? Math.min(...regions.filter(({ name }) => name !== '').map(({ count }) => count)));
  return regions.map((region) => ({ ...region, skew: Math.max(0, region.count + Number(reported[0]?.['self'] ?? 1) - least) }));
}

/** The score plugin that put the winner furthest ahead of the runner-up. */
export function winningPlugin(attempt: Attempt): string {
  const [winner, second] = [attempt.node, attempt.runnerUp?.node].map((name) => attempt.detail?.score?.find(({ node }) => node === name));
  const lead = (plugin: string): number => (winner?.plugins[plugin]?.[2] ?? 0) - (second?.plugins[plugin]?.[2] ?? 0);
  return decidingScores(attempt).toSorted((a, b) => lead(b.plugin) - lead(a.plugin))[0]?.plugin ?? '';
}

// A reading reaches the autoscaler, which does its sum. A program's memory grows up to its limit.
import type { CauseStop, ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterPodDetails } from '#protocol/cluster.ts';
import { type Change, type ClusterSnapshot, type Effect, PLAIN, kubeletOf, stopAt } from './effect.ts';

const CONTROLLERS: CauseStop = { type: 'controllers' };
const MEASURED_PODS_MAX = 4;

function readings({ target, sum }: ClusterCause, { before }: Change): readonly ClusterCause[] {
  const workload = 'workload' in target ? target.workload : undefined;
  const pods = [...before.model.pods.values()].filter((pod) => pod.workload === workload && pod.phase === 'Running');

  return pods
    .slice(0, MEASURED_PODS_MAX)
    .map((pod) => ({
      ...PLAIN,
      kind: 'reading',
      actor: { type: 'metrics' },
      target,
      deed: { code: 'reading', params: sum?.params ?? {} },
      route: [stopAt(pod), kubeletOf(pod), { type: 'apiServer' }, CONTROLLERS],
      carries: String(sum?.params?.['load']),
    }));
}

/** Says why the autoscaler chooses another size than its sum gives: a minimum, a maximum or a stabilisation window. */
function detailOfSum({ sum, deed }: ClusterCause): ClusterCause['detail'] {
  const [result, count] = [Number(sum?.params?.['result']), Number(deed.params?.['count'])];
  if (result !== count) return { code: result > count ? 'atMost' : 'atLeast', params: { count } };
  return { code: sum?.code === 'nearSum' ? 'withinTolerance' : 'roundedUp' };
}

/** A decision to keep the size says its sum itself. */
export function autoscalerEffects(change: Change): readonly Effect[] {
  return change.acts.flatMap((act): readonly Effect[] => {
    const isNoNews = act.kind === 'measure' && (act.detail?.code === 'window' || act.amount?.value === 0);
    if (!act.sum || isNoNews) return [];

    const sum: ClusterCause = { ...act, kind: 'sum', deed: act.sum, sum: undefined, detail: detailOfSum(act), route: [CONTROLLERS] };
    return [
      { causes: readings(act, change), when: 'before' },
      { causes: act.kind === 'autoscale' ? [sum] : [], when: 'before' },
    ];
  });
}

/** The simulator lets a program pass its limit for the instant before its death. A wait that ends in that instant keeps the earlier level. */
export function withinMemoryLimits(after: ClusterSnapshot, before: ClusterSnapshot): ClusterSnapshot {
  const isOver = ({ levels }: ClusterPodDetails): boolean =>
    levels !== undefined && levels.memory.limit > 0 && levels.memory.used > levels.memory.limit;
  if (!after.cluster.pods.some(isOver)) return after;

  const earlierLevels = (key: string): ClusterPodDetails['levels'] => before.cluster.pods.find((pod) => pod.key === key)?.levels;
  const pods = after.cluster.pods.map((pod) => (isOver(pod) ? { ...pod, levels: earlierLevels(pod.key) } : pod));
  return { ...after, cluster: { ...after.cluster, pods } };
}

function withMemoryAtEnd(base: ClusterAnswer, source: ClusterAnswer): ClusterAnswer {
  const pods = base.pods.map((pod) => {
    const used = source.pods.find(({ key }) => key === pod.key)?.levels?.memory.endedAt;
    return pod.levels && used ? { ...pod, levels: { ...pod.levels, memory: { ...pod.levels.memory, used } } } : pod;
  });
  return { ...base, pods };
}

/** A program takes its memory in one message with its death. This is the time between the two, in which its level reaches the limit. */
export function memoryEffects({ acts }: Change): readonly Effect[] {
  const causes = acts
    .filter(({ kind }) => kind === 'outOfMemory')
    .map(({ target, route }): ClusterCause => {
      const words = { actor: { type: 'program' }, deed: { code: 'takeMemory' }, tone: 'warn' } as const;
      return { ...PLAIN, ...words, kind: 'grow', target, route: route.slice(-1) };
    });
  return [{ causes, when: 'before', copyPart: withMemoryAtEnd }];
}

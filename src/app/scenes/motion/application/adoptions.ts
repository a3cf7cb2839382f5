// A ReplicaSet finds pods without an owner that match its selector, and they fill its places.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterWorkload } from '#protocol/cluster.ts';
import { type Change, type Effect, PLAIN, stopAt, targetOf } from './effect.ts';

/** Returns a workload with as many ready pods as it has in `source`, where it may not exist yet. */
function withReadyOf(workload: ClusterWorkload, source: ClusterAnswer): ClusterWorkload {
  const { progress, key } = workload;
  const other = source.workloads.find((each) => each.key === key)?.progress;
  if (progress.type !== 'replicas') return workload;

  return { ...workload, progress: { ...progress, ready: other?.type === 'replicas' ? other.ready : 0 } };
}

export function adoptionEffects({ before, after }: Change): readonly Effect[] {
  const adopted = [...after.model.pods.values()].filter(
    ({ key, owner, node }) => node !== '' && owner.startsWith('ReplicaSet/') && before.model.pods.get(key)?.owner === '',
  );

  const causes = adopted.map((pod): ClusterCause => ({
    ...PLAIN,
    kind: 'adopt',
    actor: { type: 'controller', name: 'ReplicaSet' },
    target: targetOf(pod),
    deed: { code: 'adopt', params: { count: adopted.length } },
    route: [stopAt(pod)],
  }));

  const copyPart: Effect['copyPart'] = (base, source) => ({
    ...base,
    workloads: base.workloads.map((each) =>
      adopted.some(({ workload }) => workload === each.workload) ? withReadyOf(each, source) : each,
    ),
  });
  return [{ causes, when: 'after', copyPart }];
}

// A NetworkPolicy finds the pods that it selects, and their fence appears or gets an opening.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterPodDetails } from '#protocol/cluster.ts';
import { type Change, type Effect, PLAIN, objectStop, stopAt, targetOf } from './effect.ts';

const isolationIn = ({ pods }: ClusterAnswer, key: string): ClusterPodDetails['isolation'] =>
  pods.find((pod) => pod.key === key)?.isolation;

export function policyEffects({ before, after }: Change): readonly Effect[] {
  const causes = after.cluster.pods.flatMap(({ key, isolation }): ClusterCause | [] => {
    const pod = before.model.pods.get(key);
    const earlier = isolationIn(before.cluster, key)?.policies ?? [];
    const policy = after.cluster.policies?.find((each) => isolation?.policies.includes(each.key) && !earlier.includes(each.key));
    if (!pod?.node || policy?.kind !== 'NetworkPolicy') return [];

    return {
      ...PLAIN,
      kind: 'isolate',
      actor: { type: 'object', name: `NetworkPolicy ${policy.name}` },
      target: targetOf(pod),
      deed: { code: policy.hasRules ? 'allowSome' : 'allowNone' },
      route: [objectStop(policy.key), stopAt(pod)],
      carries: policy.selector || policy.name,
    };
  });

  const copyPart: Effect['copyPart'] = (base, source) => ({
    ...base,
    pods: base.pods.map((pod) => ({ ...pod, isolation: isolationIn(source, pod.key) })),
  });
  return [{ causes, when: 'after', copyPart }];
}

// Goal: a pod has stayed ready since before the student stopped a node. Pods that were added afterwards do not count.
import { parseTime } from '#lib/base/time.ts';
import type { ObservedInput } from '#protocol/index.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import type { Observation } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';

/** Returns the nodes that are still stopped with the time of each stop, earliest first. */
function stoppedNodes(inputs: readonly ObservedInput[]): ReadonlyMap<string, number> {
  const stopped = new Map<string, number>();
  for (const { input, unixUs } of inputs) {
    if (input.type === 'nodeStop' && !stopped.has(input.node)) stopped.set(input.node, unixUs);
    if (input.type === 'nodeStart') stopped.delete(input.node);
  }
  return stopped;
}

function readySinceUs({ status }: Pod): number {
  const ready = status?.conditions?.find((condition) => condition.type === 'Ready' && condition.status === 'True');
  return parseTime(ready?.lastTransitionTime ?? '') ?? Infinity;
}

function findSurvivor({ inputs, answers: [answer] }: Evidence): Observation {
  const stopped = stoppedNodes(inputs);
  const [first] = stopped;
  if (!first) return { code: 'noStoppedNode' };
  const [node, stopUs] = first;
  const pods = (answer?.type === 'stored' ? (answer.items ?? []) : []) as readonly Pod[];
  const name = pods.find((pod) => !stopped.has(pod.spec?.nodeName ?? '') && readySinceUs(pod) <= stopUs)?.metadata.name;
  return name === undefined ? { code: 'noSurvivor', params: { node } } : { code: 'survivor', params: { node, name } };
}

export const survives = defineGoal<SpecOf<'survives'>>({
  queries: ({ selector, namespace }) => [{ type: 'stored', kind: 'pods', namespace, selector }],
  holds: (_spec, evidence) => findSurvivor(evidence).code === 'survivor',
  finding: (_spec, evidence) => findSurvivor(evidence),
});

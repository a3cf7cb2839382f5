// Helpers shared by the scheduling lessons.
import type { Goal, Lesson } from '../lesson.ts';
import { SCENARIOS, type ScenarioId } from '../scenarios/index.ts';

/** A scenario's cluster before its pod is applied. */
export function fromScenario(id: ScenarioId): Pick<Lesson, 'nodes' | 'view' | 'files' | 'before'> {
  const { nodes, files, before } = SCENARIOS[id];
  return { nodes, view: 'scheduling', files, before };
}

/** The pod is bound to a node whose name starts with `prefix`. */
export function scheduledOn(pod: string, prefix: string): Goal {
  return { command: `kubectl get pod ${pod} -o jsonpath={.spec.nodeName}`, prints: new RegExp(`^${prefix}`) };
}

export function unschedulable(pod: string): Goal {
  return {
    command: `kubectl get pod ${pod} -o jsonpath={.status.conditions[?(@.type=="PodScheduled")].reason}`,
    prints: /^Unschedulable$/,
  };
}

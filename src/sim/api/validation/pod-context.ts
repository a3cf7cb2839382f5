// The facts about a whole pod that the rules for its parts need.
import type { Container, EphemeralContainer, ObjectMeta, PodSpec, Volume } from '../generated/types.ts';
import type { Rules } from './engine.ts';
import { each } from './rules.ts';

export interface InPod {
  readonly spec: PodSpec;
  readonly metadata: ObjectMeta;
  readonly isTemplate: boolean;
  /** The volumes that have passed their own rules so far. Only these can be mounted. */
  readonly volumes: Map<string, Volume>;
  readonly containerNames: Set<string>;
}

export const emptySpec: PodSpec = { containers: [] };

export const allContainers = (spec: PodSpec): readonly (Container | EphemeralContainer)[] => [
  ...(spec.initContainers ?? []),
  ...(spec.containers ?? []),
  ...(spec.ephemeralContainers ?? []),
];

/** Applies the rules to the init containers, then the main ones, then the ephemeral ones. */
export function everyContainer<C>(rules: Rules<Container, C>): Rules<PodSpec, C> {
  const list = each<Container, C, unknown>(rules);
  return { initContainers: list, containers: list, ephemeralContainers: list };
}

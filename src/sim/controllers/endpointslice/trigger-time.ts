// Computes the last-change-trigger-time annotation: the time of the earliest pod or Service change since the previous sync.
import type { Pod, Service } from '../../api/generated/types.ts';
import { podCondition } from '../pods.ts';

export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/** The timestamps that a sync saw, by pod name. They all have one format, so they compare as text. */
export type TriggerState = ReadonlyMap<string, string>;
type Annotations = Readonly<Record<string, string>>;

/** The key of the Service's own timestamp. No pod has this name. */
const SERVICE = '';
const EFFORT_PER_POD_US = 20;

export function triggerTime(
  seen: TriggerState | undefined,
  service: Service,
  pods: readonly Pod[],
): { readonly state: TriggerState; readonly time: string | undefined } {
  const state = new Map<string, string>();
  let oldestChange: string | undefined;
  const observe = (owner: string, stamp: string | undefined): void => {
    if (!stamp) return;
    state.set(owner, stamp);
    const isNew = stamp > (seen?.get(owner) ?? '');
    if (isNew && (oldestChange === undefined || stamp < oldestChange)) oldestChange = stamp;
  };
  observe(SERVICE, service.metadata.creationTimestamp);
  for (const pod of pods) observe(pod.metadata.name ?? '', podCondition(pod, 'Ready')?.lastTransitionTime);
  return { state, time: seen ? oldestChange : state.get(SERVICE) };
}

/** The simulated time that a sync needs to compare the Service's endpoints. */
export function effortUs(seen: TriggerState | undefined): number {
  return seen ? (seen.size - Number(seen.has(SERVICE))) * EFFORT_PER_POD_US : 0;
}

export function withTriggerTime(annotations: Annotations | undefined, time: string | undefined): Annotations | undefined {
  const { [TRIGGER_TIME]: _old, ...others } = annotations ?? {};
  if (time !== undefined) return { ...others, [TRIGGER_TIME]: time };
  return Object.keys(others).length > 0 ? others : undefined;
}

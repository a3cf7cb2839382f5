// Computes the annotation endpoints.kubernetes.io/last-change-trigger-time: the time of the change that made a Service's endpoints out of
// date (models endpointslice/util TriggerTimeTracker).
import { parseTime } from '../../../base/time.ts';
import type { Pod, Service } from '../../api/generated/types.ts';
import { podCondition } from '../pods.ts';

export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/** The change times seen at a Service's last sync. Immutable. */
export interface TriggerState {
  readonly service: string;
  readonly pods: ReadonlyMap<string, string>;
}

/** Simulated time to select a pod, build its endpoint and hash it for comparison: tens of microseconds in Go. */
const US_PER_POD = 20;

/** Estimates a sync's processing time from the Service's pod count at the last sync. */
export function effortUs(before: TriggerState | undefined): number {
  return (before?.pods.size ?? 0) * US_PER_POD;
}

const laterThan = (a: string, b: string): boolean => (parseTime(a) ?? 0) > (parseTime(b) ?? 0);

/** Returns the earliest change time since the last sync, or undefined if there is none. For a new Service, its creation time. */
export function triggerTime(
  before: TriggerState | undefined,
  service: Service,
  pods: Iterable<Pod>,
): { readonly state: TriggerState; readonly time: string | undefined } {
  const times = new Map<string, string>();
  let earliest: string | undefined;
  const keepEarliest = (time: string): void => {
    if (earliest === undefined || laterThan(earliest, time)) earliest = time;
  };
  for (const pod of pods) {
    const { name = '' } = pod.metadata;
    const time = podCondition(pod, 'Ready')?.lastTransitionTime;
    if (time === undefined) continue;
    times.set(name, time);
    const known = before?.pods.get(name);
    if (known !== time && (known === undefined || laterThan(time, known))) keepEarliest(time);
  }
  const created = service.metadata.creationTimestamp ?? '';
  if (created !== '' && (before === undefined || laterThan(created, before.service))) keepEarliest(created);
  return { state: { service: created, pods: times }, time: before ? earliest : created || undefined };
}

/** Sets the trigger time annotation, or removes it if `time` is undefined. */
export function withTriggerTime(
  annotations: Readonly<Record<string, string>> | undefined,
  time: string | undefined,
): Readonly<Record<string, string>> | undefined {
  const { [TRIGGER_TIME]: _old, ...rest } = annotations ?? {};
  if (time !== undefined) return { ...rest, [TRIGGER_TIME]: time };
  return Object.keys(rest).length > 0 ? rest : undefined;
}

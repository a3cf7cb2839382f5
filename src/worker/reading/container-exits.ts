import { parseTime } from '#lib/base/time.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod } from '#sim/api/generated/types.ts';
import type { ClusterReader } from './cluster-reader.ts';

/** A container that restarts repeatedly counts as crashing until it has run for this long. */
export const STABLE_US = 30_000_000;

/** Finds the exit that explains the container's present state, if one does. */
export function relevantExit({ unixUs }: ClusterReader, pod: Pod, status: ContainerStatus): ContainerStateTerminated | undefined {
  const { state, lastState, restartCount, name } = status;
  if (state?.terminated) {
    const loops = pod.spec?.restartPolicy === 'Always' && restartCount > 0 && pod.spec.containers.some((each) => each.name === name);
    return state.terminated.exitCode !== 0 || loops ? state.terminated : undefined;
  }
  if (!state?.running) return lastState?.terminated;

  const isFresh = unixUs - (parseTime(state.running.startedAt ?? '') ?? 0) < STABLE_US;
  return isFresh && (restartCount > 1 || lastState?.terminated?.reason === 'OOMKilled') ? lastState?.terminated : undefined;
}

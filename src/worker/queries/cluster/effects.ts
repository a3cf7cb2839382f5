// Restates what the current action has left, as the lanes read it from the trace, for the picture's pods.
import type { ClusterPodDetails, ClusterWait, Ghost } from '#protocol/cluster.ts';
import type { ActionEffects, ContainerEnds, OpenWait } from '#protocol/lanes.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { EXIT_CODE_SIGKILL } from '#sim/node/runtime/state.ts';
import type { KillReason } from '#sim/wire/cri.ts';

type EndedRuns = NonNullable<ClusterPodDetails['endedRuns']>;

const GHOSTS_MAX = 60;

const WAITS: Readonly<Partial<Record<OpenWait['reason'], ClusterWait['reason']>>> = {
  backOff: 'backOff',
  pullBackOff: 'pullBackOff',
  preStop: 'preStop',
  grace: 'gracePeriod',
  toleration: 'toleration',
};

const KILLS: Readonly<Partial<Record<KillReason, EndedRuns['reason']>>> = { LivenessProbe: 'liveness', StartupProbe: 'startup' };

export function listGhosts({ ghosts }: ActionEffects): readonly Ghost[] {
  return ghosts.slice(-GHOSTS_MAX).map(({ pod, removal, replacement }) => ({ pod, removal, replacement }));
}

function waitOf({ reason, sinceUs, deadlineUs }: OpenWait): ClusterWait | undefined {
  const known = WAITS[reason];
  return known && deadlineUs !== undefined ? { reason: known, fromUs: sinceUs, untilUs: deadlineUs } : undefined;
}

function endedRunsOf({ status }: Pod, { count, last }: ContainerEnds): EndedRuns {
  if (last.type === 'exited') return { count, reason: 'exited', exitCode: last.exitCode };
  if (last.type === 'outOfMemory') return { count, reason: 'outOfMemory', exitCode: EXIT_CODE_SIGKILL };

  // A process that handles the stop signal chooses its own exit code.
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const { state, lastState } = statuses.find(({ name }) => name === last.container) ?? {};
  const exitCode = (state?.terminated ?? lastState?.terminated)?.exitCode ?? EXIT_CODE_SIGKILL;
  return { count, reason: KILLS[last.reason] ?? 'killed', exitCode };
}

/** Returns a lookup of a pod's open wait and ended runs. */
export function podEvents({ waits, containerEnds }: ActionEffects): (pod: Pod) => Pick<ClusterPodDetails, 'wait' | 'endedRuns'> {
  const waitsByUid = new Map(waits.filter(({ of }) => of === 'pod').map((wait) => [wait.id, waitOf(wait)]));
  const endsByUid = new Map(containerEnds.map((ends) => [ends.uid, ends]));

  return (pod) => {
    const { uid = '' } = pod.metadata;
    const [wait, ends] = [waitsByUid.get(uid), endsByUid.get(uid)];
    return { ...(wait && { wait }), ...(ends && { endedRuns: endedRunsOf(pod, ends) }) };
  };
}

// Finds the containers that end between two snapshots, and the files that are lost with them.
import type { CauseStop } from '#protocol/cluster-cause.ts';
import type { ContainerPart, PodSummary, VolumeFile } from '#protocol/index.ts';
import { isPodDown } from '../diagram/pods.ts';
import type { Snapshot } from './motion.ts';

export interface EndedRun {
  readonly stop: CauseStop;
  readonly workload: string;
  /** It has crashed, was killed or has lost power. Otherwise it has ended cleanly, or nothing says how. */
  readonly hasFailed: boolean;
  /** The names of the files that are gone with it. */
  readonly lostFiles: readonly string[];
}

const isAlive = ({ state }: ContainerPart): boolean => state !== 'waiting' && state !== 'exited';
export const fileName = ({ path }: VolumeFile): string => path.slice(path.lastIndexOf('/') + 1);

function endedInPod(pod: PodSummary, before: Snapshot, after: Snapshot): readonly EndedRun[] {
  const { key, uid, workload } = pod;
  const stored = after.model.pods.get(key);
  const later = stored?.uid === uid ? stored : undefined;
  const hasLostPower = later !== undefined && isPodDown(later, after.model);
  const [parts, laterParts] = [before.cluster?.parts?.[key], later && after.cluster?.parts?.[key]];

  // Among many pods, a keyframe has only their summaries.
  if (!parts || (later && !laterParts)) {
    const hasFailed = hasLostPower || later?.phase === 'Failed';
    return pod.ready > 0 && (!later || hasFailed) ? [{ stop: { type: 'pod', uid }, workload, hasFailed, lostFiles: [] }] : [];
  }

  const inEmptyDirs = later ? [] : parts.volumes.filter(({ source }) => source === 'emptyDir').flatMap(({ files }) => files);
  return parts.containers.filter(isAlive).flatMap(({ name, exits, ownFiles }, index): EndedRun | [] => {
    const next = laterParts?.containers.find((container) => container.name === name);
    if (next && next.exits === exits && isAlive(next) && !hasLostPower) return [];

    const hasFailed = hasLostPower || (next?.exitCode ?? 0) !== 0;
    const lostFiles = [...ownFiles, ...(index === 0 ? inEmptyDirs : [])].map(fileName);
    return { stop: { type: 'pod', uid, place: { type: 'container', name } }, workload, hasFailed, lostFiles };
  });
}

function endedInDocker({ cluster }: Snapshot, after: Snapshot): readonly EndedRun[] {
  const running = (cluster?.containers ?? []).filter(({ state }) => state === 'running');

  return running.flatMap(({ node, name }): EndedRun | [] => {
    const later = after.cluster?.containers.find((each) => each.node === node && each.name === name);
    if (later?.state === 'running') return [];

    const hasFailed = later !== undefined && later.exitCode !== 0;
    return { stop: { type: 'container', node, name }, workload: `docker/${name}`, hasFailed, lostFiles: [] };
  });
}

export function endedRuns(before: Snapshot, after: Snapshot): readonly EndedRun[] {
  const pods = (before.cluster?.pods ?? []).flatMap(({ key }) => before.model.pods.get(key) ?? []);
  const powered = pods.filter((pod) => !isPodDown(pod, before.model));
  return [...powered.flatMap((pod) => endedInPod(pod, before, after)), ...endedInDocker(before, after)];
}

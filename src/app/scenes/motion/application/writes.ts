// A program's write goes to a disk, to a volume of its pod, or to its container's own files.
import type { CauseStop, ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterDisk } from '#protocol/cluster.ts';
import type { PodParts, PodSummary, VolumeFile } from '#protocol/index.ts';
import { fileName } from '../deaths.ts';
import { diskIn, withDiskFields } from './disks.ts';
import { type Change, type Effect, PLAIN, isInternalFile, objectStop, stopAt, targetOf } from './effect.ts';

interface Write {
  readonly pod: PodSummary;
  /** Undefined if the writer is not known. */
  readonly container: string | undefined;
  readonly to: CauseStop;
  readonly detail: ClusterCause['detail'];
  /** The files of the place, newest first. */
  readonly files: readonly VolumeFile[];
  readonly earlier: readonly VolumeFile[];
}

/** Returns no cause if the newest file is as it was, has only lost lines, or is internal. */
function causeOf({ pod, container, to, detail, files: [file], earlier }: Write): ClusterCause | [] {
  const old = earlier.find(({ path }) => path === file?.path);
  if (!file || isInternalFile(file) || (old && file.lastLines.every((line, index) => line === old.lastLines[index]))) return [];

  const isWholeFile = !old && file.lastLines.length !== 1;
  return {
    ...PLAIN,
    kind: 'write',
    actor: { type: 'program' },
    target: targetOf(pod),
    deed: { code: isWholeFile ? 'createFile' : 'writeFile', params: { file: fileName(file) } },
    detail,
    route: [stopAt(pod, container === undefined ? undefined : { type: 'container', name: container }), to],
    carries: isWholeFile ? fileName(file) : file.lastLines.at(-1),
  };
}

/** A disk does not record who has written. Among several pods, only one that is being acted on is taken to be the writer. */
function writerOf({ users }: ClusterDisk, { after, acts }: Change): PodSummary | undefined {
  const pods = users.filter(({ isMounted }) => isMounted).flatMap((user) => after.model.pods.get(user.pod) ?? []);
  const isReached = ({ uid }: PodSummary): boolean => acts.some(({ route }) => route.some((stop) => 'uid' in stop && stop.uid === uid));
  return pods.length === 1 ? pods[0] : pods.find(isReached);
}

function writesToDisks(change: Change): readonly Write[] {
  return change.after.cluster.disks.flatMap((disk): Write | [] => {
    const { key, name, files } = disk;
    const [pod, earlier] = [writerOf(disk, change), diskIn(change.before.cluster, key)];
    if (!pod || !earlier) return [];

    return { pod, container: undefined, to: objectStop(key), detail: { code: 'onDisk', params: { name } }, files, earlier: earlier.files };
  });
}

function writesInPod(pod: PodSummary, parts: PodParts, earlier: PodParts): readonly Write[] {
  const container = parts.containers.find(({ isLastWriter }) => isLastWriter)?.name;
  const emptyDirs = parts.volumes.filter(({ source }) => source === 'emptyDir');

  const toVolumes = emptyDirs.map(({ name, files }): Write => {
    const old = earlier.volumes.find((each) => each.name === name)?.files ?? [];
    return {
      pod,
      container,
      to: stopAt(pod, { type: 'volume', name }),
      detail: { code: 'inVolume', params: { name } },
      files,
      earlier: old,
    };
  });
  const toOwnFiles = parts.containers.map(({ name, ownFiles: files }): Write => {
    const old = earlier.containers.find((each) => each.name === name)?.ownFiles ?? [];
    return { pod, container: name, to: stopAt(pod, { type: 'ownFiles', name }), detail: { code: 'inContainer' }, files, earlier: old };
  });
  return [...toVolumes, ...toOwnFiles];
}

function partsWithFiles(parts: PodParts, source: PodParts): PodParts {
  const volumes = parts.volumes.map((volume, index) => ({ ...volume, files: source.volumes[index]?.files ?? [] }));
  const containers = parts.containers.map((container, index) => {
    const { ownFiles = [], isLastWriter = false } = source.containers[index] ?? {};
    return { ...container, ownFiles, isLastWriter };
  });
  return { ...parts, volumes, containers };
}

/** Returns `base` with the files of its disks and of the writing pods as they are in `source`. */
function copyFiles(base: ClusterAnswer, source: ClusterAnswer, writers: ReadonlySet<string>): ClusterAnswer {
  const pods = base.pods.map((pod) => {
    const { emptyDirFiles, ownFiles } = source.pods.find(({ key }) => key === pod.key) ?? {};
    return writers.has(pod.key) ? { ...pod, emptyDirFiles, ownFiles } : pod;
  });
  const parts = Object.entries(base.parts ?? {}).map(([key, own]) => {
    const other = writers.has(key) ? source.parts?.[key] : undefined;
    return [key, own && other ? partsWithFiles(own, other) : own] as const;
  });

  const withDisks = withDiskFields(base, source, ({ files, fileCount }) => ({ files, fileCount }));
  return { ...withDisks, pods, ...(base.parts && { parts: Object.fromEntries(parts) }) };
}

export function writeEffects(change: Change): readonly Effect[] {
  const { before, after } = change;
  const inPods = Object.entries(after.cluster.parts ?? {}).flatMap(([key, parts]) => {
    const [pod, earlier] = [after.model.pods.get(key), before.cluster.parts?.[key]];
    return pod && parts && earlier ? writesInPod(pod, parts, earlier) : [];
  });

  const causes = [...writesToDisks(change), ...inPods].flatMap(causeOf);
  const writers = new Set(causes.flatMap(({ target }) => (target.type === 'pod' ? target.key : [])));
  return [{ causes, when: 'after', copyPart: (base, source) => copyFiles(base, source, writers) }];
}

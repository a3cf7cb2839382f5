// A claim gets its disk, and a kubelet mounts that disk for a pod or waits for it.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterDisk } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { fileName } from '../deaths.ts';
import { type Change, type Effect, PLAIN, isInternalFile, kubeletOf, objectStop, stopAt, targetOf } from './effect.ts';

export const diskIn = ({ disks }: ClusterAnswer, key: string): ClusterDisk | undefined => disks.find((each) => each.key === key);

/** Returns `base` with some fields of its disks as they are in `source`. */
export function withDiskFields(
  base: ClusterAnswer,
  source: ClusterAnswer,
  fieldsOf: (disk: ClusterDisk) => Partial<ClusterDisk>,
): ClusterAnswer {
  const disks = base.disks.map((disk) => {
    const other = diskIn(source, disk.key);
    return other ? { ...disk, ...fieldsOf(other) } : disk;
  });
  return { ...base, disks };
}

function provision({ before, after }: Change): Effect {
  const bound = after.cluster.disks.filter(({ key, state }) => state === 'bound' && diskIn(before.cluster, key)?.state === 'pending');

  const causes = bound.map(({ key, name, size, beganEmpty }): ClusterCause => {
    const words = { actor: { type: 'object', name: `PVC ${name}` }, deed: { code: beganEmpty ? 'getNewDisk' : 'getVolume' } } as const;
    const route = [{ type: beganEmpty ? 'storage' : 'apiServer' } as const, objectStop(key)];
    return { ...PLAIN, ...words, kind: 'provision', target: { type: 'other', name }, route, carries: size };
  });
  const copyPart: Effect['copyPart'] = (base, source) =>
    withDiskFields(base, source, ({ state, claim, volume, reach, zone, beganEmpty }) => ({
      state,
      claim,
      volume,
      reach,
      zone,
      beganEmpty,
    }));
  return { causes, when: 'after', copyPart };
}

/** A disk is known by its newest line, such as `diary: Monday`, or else by its name and size. */
function contentOf({ name, size, files: [file] }: ClusterDisk): string {
  return file && !isInternalFile(file) ? [fileName(file), ...file.lastLines.slice(-1)].join(': ') : `${name} ${size}`;
}

function mounting({ before, after, acts, inputIndex }: Change): Effect {
  const causes = after.cluster.disks.flatMap(({ key, name, users }) => {
    const earlier = diskIn(before.cluster, key);

    return users.flatMap((user): ClusterCause | [] => {
      const pod = before.model.pods.get(user.pod);
      const wasWaiting = earlier?.users.some((each) => each.pod === user.pod && !each.isMounted) === true;
      if (!pod?.node || !user.isMounted || !wasWaiting) return [];

      const words = { actor: { type: 'kubelet' }, deed: { code: 'mount', params: { name } } } as const;
      const route = [objectStop(key), kubeletOf(pod), stopAt(pod)];
      return { ...PLAIN, ...words, kind: 'mount', target: targetOf(pod), route, carries: contentOf(earlier) };
    });
  });

  // A kubelet mounts a pod's volumes before it pulls or starts anything.
  const when = acts.length > 0 && inputIndex === undefined ? 'before' : 'after';
  return { causes, when, copyPart: (base, source) => withDiskFields(base, source, ({ users }) => ({ users })) };
}

/** Returns another node that has a disk which only one node can have. */
function holderOf({ claim, users }: ClusterDisk, pod: PodSummary, { after }: Change): string | undefined {
  if (!claim?.accessModes.every((mode) => mode === 'ReadWriteOnce')) return undefined;

  const holders = users.filter(({ isMounted, holdsIt }) => isMounted || holdsIt).map((user) => after.model.pods.get(user.pod)?.node);
  return holders.find((node) => node !== undefined && node !== pod.node);
}

function blockedMounting(change: Change): Effect {
  const { before, after } = change;

  const causes = after.cluster.disks.flatMap((disk) =>
    disk.users.flatMap((user): ClusterCause | [] => {
      const pod = after.model.pods.get(user.pod);
      const isJustPlaced = pod?.phase === 'Creating' && !before.model.pods.get(user.pod)?.node;
      const node = isJustPlaced && !user.isMounted ? holderOf(disk, pod, change) : undefined;
      if (!pod || node === undefined) return [];

      return {
        ...PLAIN,
        kind: 'mount',
        actor: { type: 'kubelet' },
        target: targetOf(pod),
        deed: { code: 'failToMount', params: { name: disk.name } },
        detail: { code: 'diskHeld', params: { node } },
        tone: 'bad',
        route: [kubeletOf(pod), objectStop(disk.key)],
      };
    }),
  );
  return { causes, when: 'after' };
}

export const diskEffects = (change: Change): readonly Effect[] => [provision(change), mounting(change), blockedMounting(change)];

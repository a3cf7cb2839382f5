// The objects in etcd while a story step plays. Each is there from the moment in which its own write arrives.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { StoryStep } from '#protocol/index.ts';
import type { Model } from '../model.ts';

export type Stored = Pick<Model, 'objects' | 'pods'>;

export interface StoredSoFar extends Stored {
  /** The new objects whose write is under way. They are listed already, so that their rows can make room. */
  readonly arriving: readonly string[];
}

type Waves = StoryStep['waves'];

const keysIn = (waves: Waves): readonly string[] => waves.flat().flatMap(({ written = [] }) => written.map(({ key }) => key));
const podKeyOf = (key: string): string => key.slice('pods/'.length);
const has = ({ objects, pods }: Stored, key: string): boolean => objects.has(key) || pods.has(podKeyOf(key));

function withEntries<T>(before: ReadonlyMap<string, T>, after: ReadonlyMap<string, T>, keys: readonly string[]): ReadonlyMap<string, T> {
  const changed = keys.length > 0 ? [...after].filter(([key]) => keys.includes(key)) : [];
  return changed.length === 0 ? before : new Map([...before, ...changed]);
}

/**
 * Example: a step has six waves, of which the third writes a ReplicaSet and the sixth its pods. With two waves arrived, the ReplicaSet is
 * arriving. With three or four, it is stored and the pods are not.
 */
export function storedSoFar(before: Stored, after: Stored, waves: Waves, arrived: number): StoredSoFar {
  const lastWrite = waves.findLastIndex((hops) => hops.some(({ to }) => kindOf(to) === 'etcd'));
  if (arrived >= waves.length || (lastWrite >= 0 && arrived > lastWrite)) return { objects: after.objects, pods: after.pods, arriving: [] };

  const arriving = keysIn(waves.slice(arrived, arrived + 1)).filter((key) => !has(before, key));
  const keys = [...keysIn(waves.slice(0, arrived)), ...arriving];
  const pods = withEntries(before.pods, after.pods, keys.map(podKeyOf));
  return { objects: withEntries(before.objects, after.objects, keys), pods, arriving };
}

// Turns a workload's desired replicas into a row of places that its pods fill.
import type { ClusterWorkload } from '#protocol/cluster.ts';
import { isOlderPod, revisionBadge, revisionsOf } from '../diagram/revisions.ts';
import type { Model } from '../model.ts';
import type { PodTile } from './tiles.ts';

export interface Place {
  /** A Job's place is `ready` once a pod has succeeded. */
  readonly state: 'ready' | 'starting' | 'failing' | 'empty';
  readonly isOlder: boolean;
  /** Chooses the colour and the mark of its pod's containers. */
  readonly version: number;
  /** The ordinal of a StatefulSet's pod. */
  readonly ordinal?: number;
}

/** The places of one revision, or all of them. */
export interface PlaceGroup {
  /** The name of the ReplicaSet or ControllerRevision. */
  readonly name?: string;
  /** The revision's tag; '' if the places are not grouped by revision. */
  readonly badge: string;
  readonly isOlder: boolean;
  readonly places: readonly Place[];
}

/** More places than this are drawn in proportion. */
const PLACES_MAX = 200;
const GROUPS_MAX = 3;
const STATES: readonly Place['state'][] = ['ready', 'starting', 'failing', 'empty'];

const repeated = (count: number, state: Place['state'], version = 0): readonly Place[] =>
  Array.from({ length: Math.max(0, count) }, () => ({ state, isOlder: false, version }));

/** A place follows what the API server says, so a pod on a dead machine fills it until that is noticed. */
function stateOf({ pod, look }: PodTile): Place['state'] {
  if (pod.phase === 'Running') return 'ready';
  return look === 'failed' ? 'failing' : 'starting';
}

function holdsPlace({ pod, look }: PodTile): boolean {
  const hasEnded = look === 'ghost' || pod.phase === 'Terminating' || pod.phase === 'Succeeded' || pod.isEvicted === true;
  return pod.owner !== '' && !hasEnded;
}

/** The pods that are not ready take the places after the filled ones. */
function countedPlaces(wanted: number, filled: number, unready: readonly Place['state'][], version = 0): readonly Place[] {
  const scale = Math.min(1, PLACES_MAX / Math.max(1, wanted, filled));
  const countOf = (state: Place['state']): number => Math.ceil(unready.filter((each) => each === state).length * scale);

  const taken = [...repeated(countOf('starting'), 'starting', version), ...repeated(countOf('failing'), 'failing', version)];
  const free = Math.max(0, Math.round(wanted * scale) - Math.floor(filled * scale));
  return [...repeated(Math.floor(filled * scale), 'ready', version), ...[...taken, ...repeated(free, 'empty')].slice(0, free)];
}

function ordinalPlaces({ name }: ClusterWorkload, wanted: number, pods: readonly PodTile[], { objects }: Model): readonly Place[] {
  return Array.from({ length: wanted }, (_, ordinal) => {
    const tile = pods.find(({ pod }) => pod.name === `${name}-${ordinal}`);
    if (!tile) return { state: 'empty', isOlder: false, version: 0, ordinal };
    return { state: stateOf(tile), isOlder: isOlderPod(tile.pod, objects), version: tile.version, ordinal };
  });
}

/**
 * Groups the pods by revision, in the order in which the revisions were created. The newest has a place for every wanted pod.
 * @param hasIdle the revisions without pods are listed too
 */
function revisionGroups(workload: ClusterWorkload, wanted: number, pods: readonly PodTile[], model: Model, hasIdle: boolean): PlaceGroup[] {
  const { kind, name, namespace } = workload;
  const revisions = [...model.objects.values()]
    .filter((each) => each.revision !== undefined && each.namespace === namespace && each.owner === `${kind}/${name}`)
    // After a jump in time, the objects come in the order of their names.
    .toSorted((a, b) => (a.createRevision ?? 0) - (b.createRevision ?? 0));

  const groups = revisions.map(({ name: revisionName }): PlaceGroup => {
    const { isOlder = false, index: version = 0 } = revisionsOf(model.objects).get(`${namespace}/${revisionName}`) ?? {};
    const states = pods.filter(({ pod }) => pod.revisionName === revisionName).map(stateOf);
    const own = states.toSorted((a, b) => STATES.indexOf(a) - STATES.indexOf(b)).map((state) => ({ state, isOlder, version }));
    const places = isOlder ? own : [...own, ...repeated(wanted - own.length, 'empty')];
    return { name: revisionName, badge: revisionBadge({ namespace, revisionName }, model.objects), isOlder, places };
  });

  const isUsed = ({ places, isOlder }: PlaceGroup): boolean => places.length > 0 || !isOlder;
  const idleCount = hasIdle ? GROUPS_MAX - groups.filter(isUsed).length : 0;
  const idle = idleCount > 0 ? groups.filter((group) => !isUsed(group)).slice(-idleCount) : [];
  return groups.filter((group) => isUsed(group) || idle.includes(group));
}

/**
 * @param tiles the workload's own pods
 * @param showsRevisions a Deployment's places are grouped by revision even outside a rollout
 */
export function placesOf(
  workload: ClusterWorkload,
  tiles: readonly PodTile[],
  model: Model,
  showsRevisions: boolean,
): readonly PlaceGroup[] {
  const { progress, kind } = workload;
  if (progress.type === 'cron') return [];

  const together = (places: readonly Place[]): readonly PlaceGroup[] => [{ badge: '', isOlder: false, places }];
  const pods = tiles.filter(holdsPlace);
  const { wanted } = progress;
  if (progress.type === 'job') {
    const working = pods.filter(({ pod, look }) => pod.node !== '' && look !== 'failed');
    return together(countedPlaces(wanted, progress.succeeded, Array<Place['state']>(working.length).fill('starting')));
  }

  const isListed = Math.max(wanted, pods.length) <= PLACES_MAX;
  const isNumberedFromZero = pods.every(({ name }) => Number(name.slice(workload.name.length + 1)) < Math.max(wanted, pods.length));
  if (kind === 'StatefulSet' && isListed && isNumberedFromZero) return together(ordinalPlaces(workload, wanted, pods, model));

  const isRollout = pods.some(({ pod }) => isOlderPod(pod, model.objects));
  const isGrouped = isListed && (isRollout || (showsRevisions && kind === 'Deployment'));
  const groups = isGrouped ? revisionGroups(workload, wanted, pods, model, showsRevisions) : [];
  if (groups.length > 0) return groups;

  // The workload's status lags behind a pod that has just been deleted.
  const states = pods.map(stateOf);
  const ready =
    tiles.length > 0 && isListed ? Math.min(progress.ready, states.filter((state) => state === 'ready').length) : progress.ready;
  return together(countedPlaces(wanted, ready, states, pods.at(-1)?.version));
}

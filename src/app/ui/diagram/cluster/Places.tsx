// The places that a workload wants filled. In a rollout, each revision has its own.
import { Fragment } from 'react';
import type { DrawnWorkload } from '#app/scenes/cluster/scene.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import type { Place, PlaceGroup } from '#app/scenes/cluster/workload-places.ts';
import { shortTag } from '#app/scenes/diagram/names.ts';
import type { PodLook } from '#app/scenes/diagram/pods.ts';
import { textWidth } from '#app/scenes/diagram/text-width.ts';
import { Pod, PodBadge } from '../Pod.tsx';
import styles from './Places.module.css';
import { useClusterText } from './texts.ts';

const LOOKS: Readonly<Record<Place['state'], PodLook>> = { ready: 'ready', starting: 'notReady', failing: 'failed', empty: 'pending' };
/** The widths in px: of a place with its gap, of a bar, and those that a word, a badge and a group add. */
const WIDTH = { place: 19, bar: 56, word: 5, badge: 18, group: 16 };

export interface PlacesWording {
  /** The word for the kind of the revisions. */
  readonly namesRevisions: boolean;
  /** The words that explain the places, such as “old”. */
  readonly hasWords: boolean;
  /** The places are one bar, with the same shares. */
  readonly isBar: boolean;
}

function wordsOf({ isOlder, places }: PlaceGroup, { groups }: DrawnWorkload, t: ClusterText): readonly [before: string, after: string] {
  const failing = places.filter(({ state }) => state === 'failing').length;
  const isRollout = groups.some((group) => group.isOlder && group.places.length > 0);
  const age = isRollout && places.length > 0 ? t(isOlder ? 'places.old' : 'places.new') : '';

  if (isOlder && places.length === 0) return ['', t('places.idle')];
  return [age, failing > 0 ? t('places.failing', { count: failing }) : ''];
}

function kindText({ kind, groups }: DrawnWorkload, { namesRevisions }: PlacesWording, t: ClusterText): string {
  return namesRevisions && kind === 'Deployment' && groups[0]?.badge ? t('places.replicaSets', { count: groups.length }) : '';
}

const partitionText = ({ partition }: DrawnWorkload, { hasWords }: PlacesWording, t: ClusterText): string =>
  partition !== undefined && hasWords ? t('places.partition', { partition }) : '';

export function placesWidth(workload: DrawnWorkload, wording: PlacesWording, t: ClusterText): number {
  const wordWidth = (text: string): number => (text === '' ? 0 : textWidth(text) + WIDTH.word);

  const groupWidths = workload.groups.map((group) => {
    const places = wording.isBar ? Math.min(WIDTH.bar, group.places.length * WIDTH.place) : group.places.length * WIDTH.place;
    if (!wording.hasWords) return places + WIDTH.word;

    const [before, after] = wordsOf(group, workload, t);
    const badge = group.badge === '' ? 0 : textWidth(shortTag(group.badge)) + WIDTH.badge + WIDTH.group;
    return places + badge + wordWidth(before) + wordWidth(after);
  });
  const words = wordWidth(kindText(workload, wording, t)) + wordWidth(partitionText(workload, wording, t));
  return groupWidths.reduce((sum, width) => sum + width, words);
}

function Bar({ places }: { readonly places: readonly Place[] }): React.JSX.Element {
  const count = (state: Place['state'], isOlder: boolean): number =>
    places.filter((place) => place.state === state && place.isOlder === isOlder).length;
  const parts = [true, false].flatMap((isOlder) => (Object.keys(LOOKS) as Place['state'][]).map((state) => ({ state, isOlder })));

  return (
    <span className={styles['bar']} style={{ width: Math.min(WIDTH.bar, places.length * WIDTH.place) }}>
      {parts.map(({ state, isOlder }, index) => {
        const flexGrow = count(state, isOlder);
        return flexGrow > 0 && <Pod key={index} look={LOOKS[state]} isOlder={isOlder} style={{ flexGrow }} />;
      })}
    </span>
  );
}

export function Places({ workload, wording }: { readonly workload: DrawnWorkload; readonly wording: PlacesWording }): React.JSX.Element {
  const t = useClusterText();
  const { groups, partition, name } = workload;
  const line = <span className={styles['partition']} data-testid={`partition-${name}`} />;

  const draw = ({ state, isOlder, ordinal }: Place, index: number): React.JSX.Element => (
    <Fragment key={index}>
      {index === partition && line}
      <Pod look={LOOKS[state]} isOlder={isOlder} className={styles['place']} data-testid="cluster-place" data-state={state}>
        {state === 'failing' ? '×' : ordinal !== undefined && ordinal < 10 && ordinal}
      </Pod>
    </Fragment>
  );
  return (
    <span className={styles['places']} data-testid="cluster-places" aria-hidden>
      {kindText(workload, wording, t)}
      {groups.map((group, index) => {
        const [before, after] = wording.hasWords ? wordsOf(group, workload, t) : [];
        const hasBadge = wording.hasWords && group.badge !== '';
        return (
          <span key={index} className={styles['group']} data-framed={hasBadge || undefined} data-older={group.isOlder || undefined}>
            {before && <span>{before}</span>}
            {hasBadge && <PodBadge>{shortTag(group.badge)}</PodBadge>}
            {wording.isBar ? <Bar places={group.places} /> : group.places.map(draw)}
            {partition !== undefined && (wording.isBar || partition >= group.places.length) && line}
            {after && <span data-tone={group.places.length > 0 ? 'bad' : undefined}>{after}</span>}
          </span>
        );
      })}
      {partition !== undefined && <b>{partitionText(workload, wording, t)}</b>}
    </span>
  );
}

// Gathers what the learner has read, practised and checked.
import type { ClusterInfo } from '#app/state/clusters/cluster.ts';
import { type LessonStanding, betterStanding, standingOfAttempt, storeStanding, storedStandings } from './attempt-standing.ts';
import { lessonFor } from './lookup.ts';
import { explainerIdOf, isWholeCheck, storedCards } from './review/store.ts';
import { listClusters } from './saved-clusters.ts';
import { isInTest } from './state.ts';
import { addIds, storedIds } from './stored-progress.ts';
import { splitVariantId } from './variant.ts';

export type { LessonStanding };

export interface CourseProgress {
  /** By the lesson's id. A lesson without an entry is untouched. */
  readonly standings: ReadonlyMap<string, LessonStanding>;
  /** The explainers whose last paragraph the reader has reached. */
  readonly read: ReadonlySet<string>;
  /** The explainers whose check has been passed. */
  readonly checked: ReadonlySet<string>;
  readonly clusters: readonly ClusterInfo[];
}

/** Returns what a cluster proves. A link or a file may hold somebody else's work, so its records prove nothing. */
function standingOfCluster(info: ClusterInfo, finished: ReadonlySet<string>): LessonStanding | undefined {
  const { lesson: progress, origin, changeOrder, summary } = info;
  const lesson = lessonFor(progress);
  if (!progress || !lesson || isInTest(progress) || changeOrder === 0) return undefined;

  const { id, task, records = [] } = progress;
  const isOwnWork = origin === 'lesson' || origin === 'copy';
  if (task >= lesson.tasks.length && isOwnWork && finished.has(id)) return standingOfAttempt(lesson, records);

  const hasActed = task > 0 || records.length > 0 || summary.inputs > lesson.before.length;
  return hasActed ? 'started' : undefined;
}

/** Stores what the clusters prove, since earlier releases stored only which lessons were finished. */
function collectStandings(clusters: readonly ClusterInfo[]): ReadonlyMap<string, LessonStanding> {
  const standings = new Map(storedStandings());
  const finished = storedIds('finished');

  for (const info of clusters) {
    const standing = standingOfCluster(info, finished);
    if (!standing || !info.lesson) continue;

    const { baseId } = splitVariantId(info.lesson.id);
    storeStanding(info.lesson.id, standing);
    standings.set(baseId, betterStanding(standing, standings.get(baseId)));
  }
  return standings;
}

/** Stores what the review cards prove, since earlier releases kept nothing else of an explainer. */
function collectExplainers(): Pick<CourseProgress, 'read' | 'checked'> {
  const cards = storedCards();
  const read = cards.filter(({ isBeforeReading }) => !isBeforeReading).flatMap((card) => explainerIdOf(card) ?? []);
  const checked = cards.filter((card) => isWholeCheck(card) && card.streak > 0).flatMap((card) => explainerIdOf(card) ?? []);

  addIds('read', read);
  addIds('checked', checked);
  return { read: storedIds('read'), checked: storedIds('checked') };
}

/** Returns the best standing of the lesson in a cluster, without reading the other clusters. */
export function standingIn(info: ClusterInfo): LessonStanding | undefined {
  return collectStandings([info]).get(splitVariantId(info.lesson?.id ?? '').baseId);
}

/** Also stores what only the clusters and the review cards knew. Call it before they are deleted or exported. */
export async function loadCourseProgress(): Promise<CourseProgress> {
  const clusters = await listClusters();
  return { standings: collectStandings(clusters), ...collectExplainers(), clusters };
}

// The learner's progress in the browser's storage. It is apart from the clusters, so that deleting one loses none of it.
import { readStored, writeStored } from '#app/state/storage.ts';

/** Each list holds the ids of lessons, or of explainers. A lesson may be in several, and the best of them counts. */
const KEYS = {
  begun: 'lessons.begun',
  finished: 'lessons.finished',
  helped: 'lessons.helped',
  alone: 'lessons.alone',
  read: 'explainers.read',
  checked: 'explainers.checked',
  /** The two halves of a core topic's check, each done without help. Both together make it `checked`. */
  reasoned: 'checks.reasoned',
  solved: 'checks.solved',
  /** The topics that the learner already knows. */
  skipped: 'explainers.skipped',
} as const;

/** The key of the explainer or the check that was last opened on the path. */
export const LAST_STEP_KEY = 'explainers.last';

export type ProgressList = keyof typeof KEYS;

export const PROGRESS_LISTS = Object.keys(KEYS) as readonly ProgressList[];

export const storedIds = (list: ProgressList): ReadonlySet<string> => new Set(readStored(KEYS[list])?.split(' '));

/** The lists that take work to get into. Opening or reading something is not among them. */
const ACHIEVEMENTS: readonly ProgressList[] = ['finished', 'checked', 'reasoned', 'solved'];

/** Returns a stamp for each thing that the learner has passed, as on-disk.ts compares them. */
export const achievementStamps = (lists: (list: ProgressList) => Iterable<string> = storedIds): readonly string[] =>
  ACHIEVEMENTS.flatMap((list) => [...lists(list)].map((id) => `${list}:${id}`));

/** Adds ids to a list. Returns whether the list now has them all, which it does not if the browser refuses to store it. */
export function addIds(list: ProgressList, ids: readonly string[]): boolean {
  const before = storedIds(list);
  return ids.every((id) => before.has(id)) || writeStored(KEYS[list], [...new Set([...before, ...ids])].join(' '));
}

// Draws the items of a practice test.
import { Prng } from '#lib/base/prng.ts';
import '../content/built-in.ts';
import { FAULT_KINDS } from '../drills/plan.ts';
import { drillId } from '../drills/seed.ts';
import { isTaughtOnCorePath } from '../former-path.ts';
import { type AssignmentItem, VARIANT_SEEDS, itemOf, variantOf } from '../homework/assignment.ts';
import { latestLessonFor } from '../lookup.ts';
import { EXERCISE_LESSONS, lessonToRepeat } from './pool.ts';

export const SCOPES = ['core', 'course'] as const;
export type Scope = (typeof SCOPES)[number];

export const TEST_ITEMS = 8;
const CHALLENGES = 3;
const PUZZLES = 2;

const POOL = [...Object.keys(EXERCISE_LESSONS), ...FAULT_KINDS.map((_kind, index) => drillId(index + 1))];

const needsOnlyCore = (id: string): boolean => (EXERCISE_LESSONS[id] ?? [lessonToRepeat(id) ?? '']).every(isTaughtOnCorePath);

/** Drills with different faults fill the places that the challenges and puzzles leave. The same seed gives the same test. */
export function drawItems(scope: Scope, seed: number): readonly AssignmentItem[] {
  const random = Prng.stream(seed, 'practice-test');
  const shuffled = POOL.filter((id) => scope === 'course' || needsOnlyCore(id))
    .map((id) => ({ id, rank: random.uint32() }))
    .toSorted((a, b) => a.rank - b.rank);
  const first = (prefix: string, count: number): typeof shuffled => shuffled.filter(({ id }) => id.startsWith(prefix)).slice(0, count);
  const exercises = [...first('challenge-', CHALLENGES), ...first('puzzle-', PUZZLES)];
  return [...exercises, ...first('drill-', TEST_ITEMS - exercises.length)].flatMap(({ id }) => {
    const lesson = latestLessonFor({ id, task: 0 });
    return lesson ? { id: variantOf(itemOf(lesson), 1 + random.below(VARIANT_SEEDS)), revision: lesson.revision } : [];
  });
}

// Takes a student's site through the lessons of the core path, and wrecks it in seeded ways.
// Node loads this file itself, with its own copies of the lazy modules.
import '#app/lessons/format/with-includes.ts';
import { Prng } from '#lib/base/prng.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { type LessonWork, trySolution } from '#app/lessons/run/restart.ts';
import { setUp } from '#app/lessons/run/solve.ts';
import { lastUsedFiles, usedFiles } from '#app/lessons/run/used-files.ts';
import { readLeftSite } from '#app/lessons/site/left.ts';
import { MANIFEST, STAGE_NAMES, type SiteChoices, type StageName } from '#app/lessons/site/site.ts';
import { standardFiles } from '#app/lessons/site/standard.ts';
import type { SiteStart } from '#app/state/clusters/cluster.ts';
import type { ClusterDriver } from '#app/state/driver.ts';

/** Plays every task as "Do it for me" does. Throws at a task that it does not solve. */
export async function finishLesson(lesson: Lesson, driver: ClusterDriver): Promise<LessonWork> {
  await setUp(lesson, driver);
  let work: LessonWork = { lesson, at: 0, records: [], session: await driver.save() };

  for (const [at, task] of lesson.tasks.entries()) {
    const choices = task.kind === 'question' ? [task.options.findIndex(({ right }) => right)] : undefined;
    const record = choices ? { choices } : await trySolution(work, driver);
    if (!record) throw new Error(`The solution of ${lesson.id} does not solve task ${at + 1}.`);

    work = { lesson, at: at + 1, records: [...work.records, record], session: await driver.save() };
  }
  return work;
}

/** Reads the site as the page does. The editor has the files that were last used. */
export function leftSiteOf({ lesson, at, session }: LessonWork, driver: ClusterDriver): Promise<SiteStart | undefined> {
  const applied = usedFiles(lesson, session).findLast(({ name }) => name === MANIFEST)?.text;
  return readLeftSite({ lesson, applied, editorFiles: lastUsedFiles(lesson, at, session) }, driver);
}

type Wreck = (text: string, random: Prng) => string;

const withoutLine: Wreck = (text, random) => {
  const lines = text.split('\n');
  return lines.toSpliced(random.below(lines.length), 1).join('\n');
};

const withIndentedLine: Wreck = (text, random) => {
  const lines = text.split('\n');
  const index = random.below(lines.length);
  return lines.with(index, `   ${lines[index]}`).join('\n');
};

const WRECKS: readonly Wreck[] = [
  () => '',
  withoutLine,
  withIndentedLine,
  (text, random) => text.slice(0, random.below(text.length + 1)),
  (text) => text.replaceAll(/(?<=image: |FROM ).*/g, 'no-such-image:0'),
  (text) => text.replace(/replicas: \d+/, 'replicas: 0'),
  (text) => text.replace('app: site', 'app: other'),
  (text) => text.replaceAll('name: site', 'name: mine'),
  (text) => text.replace(/targetPort: \d+/, 'targetPort: 1').replace('exec ', 'exit '),
  (text) => `${text}---\n${text}`,
];

/**
 * Returns a site whose files are those of another stage, or are damaged, or both. It has as many replicas as a student may keep. The page
 * is the student's own text, which cannot be wrong, so it is only emptied.
 */
export function wreckedSite(stage: StageName, choices: SiteChoices, seed: number): SiteStart {
  const random = Prng.stream(seed, `wreck ${stage}`);
  const from = random.below(2) === 0 ? stage : (STAGE_NAMES[random.below(STAGE_NAMES.length)] ?? stage);

  const files = standardFiles(from, choices).map(({ name, text }) => {
    const wreck = WRECKS[random.below(WRECKS.length)] ?? withoutLine;
    return { name, text: name.endsWith('.html') ? '' : wreck(text.replace(/replicas: [23]\b/, 'replicas: 4'), random) };
  });
  return { ...choices, files };
}

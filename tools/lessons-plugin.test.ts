import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { CHECK_LESSON_IDS, LESSON_IDS } from '#app/lessons/content/course.ts';
import type { LessonModule } from '#app/lessons/content/on-demand.ts';
import { parseLesson } from '#app/lessons/format/parse.ts';
import { chapterChunkOf, compileLesson } from './lessons-plugin.ts';

const textOf = (id: string): string => readFileSync(new URL(`../src/app/lessons/content/${id}.yaml`, import.meta.url), 'utf8');

/** Gives the page's loader these lessons as the build has them. */
async function loaderWith(ids: readonly string[]) {
  const loader = await import('#app/lessons/content/on-demand.ts');
  for (const id of ids) {
    const code = Buffer.from(await compileLesson(id, textOf(id))).toString('base64');
    const module = (await import(/* @vite-ignore */ `data:text/javascript;base64,${code}`)) as LessonModule;
    loader.addModules({ [`./${id}.yaml`]: module });
  }
  return loader;
}

afterEach(() => void vi.resetModules());

test('every compiled lesson equals the parsed one', async () => {
  const ids = [...LESSON_IDS, ...CHECK_LESSON_IDS];
  const { loadBuiltInLesson } = await loaderWith(ids);

  // Each reading of a site's lesson has a function of its own.
  const startingFrom: unknown = expect.any(Function);
  for (const id of ids) {
    const parsed = parseLesson(textOf(id), { builtIn: true });
    const site = parsed.site && { site: { ...parsed.site, startingFrom } };
    expect(await loadBuiltInLesson(id)).toStrictEqual({ ...parsed, ...site });
  }
});

const chunkOf = (id: string): string | null => chapterChunkOf(`/src/app/lessons/content/${id}.yaml?raw`);

test('a check is downloaded with the chapter of its topic', () => {
  expect(CHECK_LESSON_IDS.map(chunkOf)).not.toContain(null);
  expect(['check-pod', 'check-volumes'].map(chunkOf)).toEqual(['first-pod', 'data-that-stays'].map(chunkOf));
});

test('the parser is loaded for an earlier revision, but not for the latest', async () => {
  await loaderWith(['first-pod']);
  const { parser } = await import('#app/lessons/lazy-modules.ts');
  const { loadLessonFor } = await import('#app/lessons/lookup.ts');
  const { id, revision } = parseLesson(textOf('first-pod'), { builtIn: true });

  expect(await loadLessonFor({ id, revision, task: 0 })).toMatchObject({ id, revision });
  expect(parser.value).toBeUndefined();
  expect(await loadLessonFor({ id, revision: 1, task: 0 })).toMatchObject({ id, revision: 1 });
});

test('the variants of a compiled lesson are available once it has been loaded', async () => {
  const { loadBuiltInLesson, loadedLesson } = await loaderWith(['challenge-shop']);
  await loadBuiltInLesson('challenge-shop');
  expect(loadedLesson('challenge-shop.v2')).toEqual(parseLesson(textOf('challenge-shop'), { builtIn: true, seed: 2 }));
});

test('an invalid lesson fails the build with its file, line and field', async () => {
  const text = 'id: broken\ntitle: Broken\ntasks:\n  - ask: Run it\n    goal: {ran: {command: "("}}\n';
  await expect(compileLesson('broken.yaml', text)).rejects.toThrow(/^broken\.yaml .*line 5: tasks\[0\]\.goal\.ran\.command: pattern/s);
});

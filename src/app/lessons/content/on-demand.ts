// The built-in lessons that have been downloaded. A link to one lesson downloads only its chapter.
import { lessonOf } from '../format/convert.ts';
import { manifestEdits } from '../format/lazy-edits.ts';
import { includes, siteLessons } from '../format/lazy-modules.ts';
import type { ValidDocument } from '../format/schema.ts';
import { parser } from '../lazy-modules.ts';
import type { Lesson } from '../lesson.ts';
import { withReleasedWords } from '../site/released-words.ts';
import { splitVariantId } from '../variant.ts';
import type * as earlierRevisions from './earlier-revisions.ts';

export interface LessonModule {
  /** The text of the lesson's file. */
  readonly default: string;
  /** The page's build adds this (tools/lessons-plugin.ts). The command, the tests and the development server parse the text instead. */
  readonly compiled?: ValidDocument;
}

const LOADERS = import.meta.glob<LessonModule>('./*.yaml', { query: '?raw' });
/** By path, as in `./first-pod.yaml`. */
const modules: Record<string, LessonModule> = {};
const parsed = new Map<string, Lesson>();
let earlier: typeof earlierRevisions | undefined;

const pathOf = (id: string): string => `./${splitVariantId(id).baseId}.yaml`;

export function addModules(byPath: Readonly<Record<string, LessonModule>>): void {
  Object.assign(modules, byPath);
}

const loadEdits = (): Promise<unknown> => Promise.all([manifestEdits.load(), siteLessons.load()]);

/** Downloads a built-in lesson, and returns its latest revision. */
export async function loadBuiltInLesson(id: string): Promise<Lesson | undefined> {
  const path = pathOf(id);
  const load = LOADERS[path];
  if (!load) return undefined;

  const module = modules[path] ?? (await load());
  const needsParser = module.compiled === undefined || module.compiled.variables !== undefined;
  const needsIncludes = module.default.includes('include:');
  const needsEdits = /^site:|\b(?:set|add|remove):/m.test(module.default);
  await Promise.all([needsParser && parser.load(), needsIncludes && includes.load(), needsEdits && loadEdits()]);

  modules[path] = module;
  return loadedLesson(id);
}

export async function loadEarlierRevisions(): Promise<void> {
  [earlier] = await Promise.all([import('./earlier-revisions.ts'), parser.load(), includes.load(), loadEdits()]);
}

/** An earlier revision may not say which of its goals are passing, so any may be. */
function withPassingGoals(lesson: Lesson): Lesson {
  return { ...lesson, tasks: lesson.tasks.map((task) => (task.kind === 'deed' ? { ...task, isPassing: true } : task)) };
}

function latestLesson({ default: source, compiled }: LessonModule, id: string): Lesson {
  const { seed } = splitVariantId(id);
  const isVariant = seed > 0 && compiled?.variables !== undefined;
  if (!compiled || isVariant) return parser.get().parseLesson(source, { builtIn: true, seed });

  return lessonOf(compiled, { id: compiled.id, aliases: [], source, builtIn: true });
}

function earlierLesson(latest: LessonModule, id: string, revision: number): Lesson | undefined {
  const { baseId, seed } = splitVariantId(id);
  const source = earlier?.earlierSource(baseId, revision, latest.default);
  if (source === undefined) return undefined;

  const lesson = parser.get().parseLesson(source, { builtIn: true, seed });
  return lesson.site ? lesson : withReleasedWords(withPassingGoals(lesson));
}

function lessonIn(id: string, earlierRevision?: number): Lesson | undefined {
  const key = `${id} ${earlierRevision}`;
  const module = modules[pathOf(id)];
  if (!module || parsed.has(key)) return parsed.get(key);

  const lesson = earlierRevision === undefined ? latestLesson(module, id) : earlierLesson(module, id, earlierRevision);
  if (lesson) parsed.set(key, lesson);
  return lesson;
}

/** Returns a lesson that has been downloaded, and parses it on first use. Any but its latest revision needs `loadEarlierRevisions`. */
export function loadedLesson(id: string, revision?: number): Lesson | undefined {
  const latest = lessonIn(id);
  return revision === undefined || revision === latest?.revision ? latest : lessonIn(id, revision);
}

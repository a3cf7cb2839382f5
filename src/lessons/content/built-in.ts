import { parseLesson } from '../format/parse.ts';
import type { Lesson } from '../lesson.ts';
import { splitVariantId } from '../variant.ts';
import type * as earlierRevisions from './earlier-revisions.ts';

const SOURCES = import.meta.glob<string>('./*.yaml', { query: '?raw', import: 'default', eager: true });
const parsed = new Map<string, Lesson>();
let earlier: typeof earlierRevisions | undefined;

export async function loadEarlierRevisions(): Promise<void> {
  earlier ??= await import('./earlier-revisions.ts');
}

function lessonIn(id: string, earlierRevision?: number): Lesson | undefined {
  const key = `${id} ${earlierRevision}`;
  const { baseId, seed } = splitVariantId(id);
  const latest = SOURCES[`./${baseId}.yaml`];
  if (latest === undefined || parsed.has(key)) return parsed.get(key);
  const source = earlierRevision === undefined ? latest : earlier?.earlierSource(baseId, earlierRevision, latest);
  if (source !== undefined) parsed.set(key, parseLesson(source, { builtIn: true, seed }));
  return parsed.get(key);
}

/** Returns a built-in lesson, which is parsed on first use. Any but its latest revision needs `loadEarlierRevisions`. */
export function builtInLesson(id: string, revision?: number): Lesson | undefined {
  const latest = lessonIn(id);
  return revision === undefined || revision === latest?.revision ? latest : lessonIn(id, revision);
}

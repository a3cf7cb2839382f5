import { parseLesson } from '../format/parse.ts';
import type { Lesson } from '../lesson.ts';

const SOURCES = import.meta.glob<string>('./*.yaml', { query: '?raw', import: 'default', eager: true });
const parsed = new Map<string, Lesson>();

/** Returns a built-in lesson, which is parsed on first use. */
export function builtInLesson(id: string): Lesson | undefined {
  const source = SOURCES[`./${id}.yaml`];
  if (source !== undefined && !parsed.has(id)) parsed.set(id, parseLesson(source, { builtIn: true }));
  return parsed.get(id);
}

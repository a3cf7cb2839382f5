// Checks and compiles the built-in lessons during the build, so that the page opens one without downloading the parser.
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { COURSE, checkLessonId } from '#app/lessons/content/course.ts';
import { LessonError } from '#app/lessons/format/problems.ts';
import { loadParserParts, parseWithDocument } from '#app/lessons/format/parse.ts';

/** Matches the latest revisions. Earlier ones are in subfolders. */
const LESSON_MODULE = /\/src\/app\/lessons\/content\/[^/]+\.yaml\?raw$/;

/** Returns the code of a `LessonModule`. It keeps the text, from which the page makes variants and earlier revisions. */
export async function compileLesson(path: string, text: string): Promise<string> {
  await loadParserParts();

  try {
    const { lesson, document } = parseWithDocument(text, { builtIn: true });
    return `export default ${JSON.stringify(lesson.source)};\nexport const compiled = ${JSON.stringify(document)};\n`;
  } catch (error) {
    if (!(error instanceof LessonError)) throw error;
    throw new Error(`${path} is not a valid lesson. \`wheelhouse check\` explains these problems:\n${error.message}`, { cause: error });
  }
}

/** Names the chunk of a lesson's file. Each chapter is one download, with the checks of its topics. */
export function chapterChunkOf(moduleId: string): string | null {
  const isModule = (id: string): boolean => moduleId.endsWith(`src/app/lessons/content/${id}.yaml?raw`);
  const index = COURSE.findIndex(({ ids, topics }) => [...ids, ...Object.keys(topics).map(checkLessonId)].some(isModule));
  return index < 0 ? null : `chapter-${index + 1}`;
}

export function compiledLessons(): Plugin {
  return {
    name: 'compiled-lessons',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: LESSON_MODULE },
      handler(id) {
        const path = id.replace('?raw', '');
        this.addWatchFile(path);
        return compileLesson(path, readFileSync(path, 'utf8'));
      },
    },
  };
}

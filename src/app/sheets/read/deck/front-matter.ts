// Finds a file's front matter, which is YAML between `---` or TOML between `+++`. The same marks also separate slides.
import { type Source, findLine, isBlank } from '../source.ts';

const OPENING = /^(?:-{3,}|\+{3})\s*$/;
const CLOSING = /^(?:-{3,}|\+{3}|\.{3})\s*$/;
const KEY = /^["']?[\p{L}_$][\p{L}\d_ .$-]{0,60}["']? ?[:=]/u;
/** An empty line, a comment, a further line of a value, or a table of TOML. */
const BETWEEN_KEYS = /^(?:$|[\s#\]}]|- |\[+[\w.-]+\]+\s*$)/;
/** A key as tools spell theirs, unlike `Goal: two pods`. */
const TOOL_KEY = /^[a-z_][\w-]* *[:=]/;
const COMMON_KEY =
  /^["']?(?:marp|title|author|date|description|theme|layout|paginate|headingDivider|_?class|style|weight|tags|id|slug|sidebar_\w+)["']? *[:=]/i;

/** Whether lines have the form of settings, and not of a slide's text. */
export const areSettings = (lines: Source): boolean =>
  lines.some(({ text }) => KEY.test(text)) && lines.every(({ text }) => KEY.test(text) || BETWEEN_KEYS.test(text));

/** Returns the index of the first line that is neither empty nor part of a comment, such as a licence. */
function firstContentIndex(source: Source): number {
  let index = findLine(source, 0, ({ text }) => !isBlank(text));
  while (source[index]?.text.startsWith('<!--')) {
    const last = findLine(source, index, ({ text }) => text.includes('-->'));
    index = findLine(source, last + 1, ({ text }) => !isBlank(text));
  }
  return index;
}

/** Returns the lines of the front matter with its marks, or none. */
export function frontMatterOf(source: Source): Source {
  const start = firstContentIndex(source);
  const end = findLine(source, start + 1, ({ text }) => CLOSING.test(text));
  const settings = source.slice(start + 1, end);
  if (!OPENING.test(source[start]?.text ?? '') || end >= source.length || !areSettings(settings)) return [];

  // `# Pods` and `replicas: how many` may as well be the first slide.
  const isCertain = TOOL_KEY.test(settings[0]?.text ?? '') || settings.some(({ text }) => COMMON_KEY.test(text));
  return isCertain ? source.slice(start, end + 1) : [];
}

/** Empties the lines of the front matter, so that the others keep their places. */
export function withoutFrontMatter(source: Source): Source {
  const frontMatter = new Set(frontMatterOf(source));
  return source.map((line) => (frontMatter.has(line) ? { ...line, text: '' } : line));
}

export function titleIn(frontMatter: Source): string | undefined {
  const titles = frontMatter.flatMap(({ text }) => /^title *[:=](.+)$/.exec(text)?.[1] ?? []);
  return titles[0]?.trim().replaceAll(/^["']|["']$/g, '');
}

// The manual's pages and pictures, bundled from docs/.
import type { Language } from '#app/i18n/index.ts';

const DOCS = '../../../../../docs';
const SOURCES = import.meta.glob<string>('../../../../../docs/*/{student,teacher}/*.md', { query: '?raw', import: 'default', eager: true });
const PICTURES = import.meta.glob<string>('../../../../../docs/pictures/*', { query: '?url', import: 'default', eager: true });

interface Reader {
  readonly title: Readonly<Record<Language, string>>;
  readonly pages: readonly string[];
}

export const READERS: readonly Reader[] = [
  {
    title: { en: 'Students', 'zh-CN': '学生' },
    pages: ['getting-started', 'explainers', 'views', 'problems', 'terminal', 'browser', 'trials', 'your-work', 'what-is-simulated'].map(
      (name) => `student/${name}.md`,
    ),
  },
  {
    title: { en: 'Teachers', 'zh-CN': '老师' },
    pages: ['first-class', 'demos', 'sheets', 'homework', 'projects', 'certifications', 'writing-lessons', 'hosting', 'handouts'].map(
      (name) => `teacher/${name}.md`,
    ),
  },
];

export interface Place {
  /** A path below the language's folder. */
  readonly page: string;
  readonly anchor?: string;
}

export const sourceOf = (language: Language, page: string): string => SOURCES[`${DOCS}/${language}/${page}`] ?? '';

export const titleOf = (language: Language, page: string): string => /^# (.*)/.exec(sourceOf(language, page))?.[1] ?? page;

export const pictureOf = (src: string): string | undefined => PICTURES[src.replace('../..', DOCS)];

/** Resolves a relative link on a page. Returns undefined for a contributor's page, which is not bundled. */
export function placeOf(href: string, from: string): Place | undefined {
  const { pathname, hash } = new URL(href, `file:///${from}`);
  const page = pathname.slice(1);
  return sourceOf('en', page) === '' ? undefined : { page, anchor: decodeURIComponent(hash.slice(1)) };
}

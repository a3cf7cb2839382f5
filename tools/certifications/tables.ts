// Derives the tables of the manual's page on certifications from curricula.yaml and the course.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import { explainerOfLesson } from '#app/explainers/links/lessons.ts';
import type { Language } from '#app/i18n/index.ts';
import { COURSE, LESSON_IDS } from '#app/lessons/content/course.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { readRecipes } from '../recipe-files.ts';

const text = z.strictObject(inEachLanguage(() => z.string()));

const competencySchema = z.strictObject({
  name: text,
  topics: z.array(z.enum(EXPLAINER_IDS)).default([]),
  lessons: z.array(z.enum(LESSON_IDS)).optional(),
  recipes: z.array(z.enum(readRecipes().map(({ id }) => id))).default([]),
  gap: text.optional(),
});
const domainSchema = z.strictObject({ title: text, percent: z.int(), competencies: z.array(competencySchema) });
const curriculaSchema = z.array(z.strictObject({ certification: z.string(), domains: z.array(domainSchema) }));

type Competency = z.output<typeof competencySchema>;
type Domain = z.output<typeof domainSchema>;

const WORDS = {
  en: {
    columns: ['Competency', 'Explainers', 'Lessons', 'Recipes', 'Not covered'],
    separator: ', ',
    heading: (title: string, percent: number) => `${title} (${percent}%)`,
  },
  'zh-CN': {
    columns: ['考点', '图解', '课程', '做法', '没有讲到'],
    separator: '、',
    heading: (title: string, percent: number) => `${title}（${percent}%）`,
  },
} as const;

/** Lists the topics' own lessons, and the other lessons that their explainers prepare, in the order of the course. */
function lessonsOf(topics: readonly string[]): readonly string[] {
  const own = COURSE.flatMap((chapter) => topics.flatMap((topic) => chapter.topics[topic] ?? []));
  return LESSON_IDS.filter((id) => own.includes(id) || topics.includes(explainerOfLesson(id) ?? ''));
}

const rowOf = (cells: readonly string[]): string => `|${cells.map((cell) => (cell === '' ? ' ' : ` ${cell} `)).join('|')}|`;

function competencyRow({ name, topics, lessons = [...lessonsOf(topics)], recipes, gap }: Competency, language: Language): string {
  const lists = [topics, lessons, recipes].map((ids) => ids.map((id) => `\`${id}\``).join(WORDS[language].separator));
  return rowOf([name[language], ...lists, gap?.[language] ?? '']);
}

function domainSection({ title, percent, competencies }: Domain, language: Language): string {
  const { columns, heading } = WORDS[language];
  const rows = [rowOf(columns), rowOf(columns.map(() => '---')), ...competencies.map((each) => competencyRow(each, language))];
  return `### ${heading(title[language], percent)}\n\n${rows.join('\n')}`;
}

export const certificationsPath = (language: Language): string =>
  resolve(import.meta.dirname, `../../docs/${language}/teacher/certifications.md`);

/** Keeps a page's introduction, and writes everything from its first section on anew. */
export function withCurrentTables(page: string, language: Language): string {
  const curricula = curriculaSchema.parse(parse(readFileSync(resolve(import.meta.dirname, 'curricula.yaml'), 'utf8')));
  const sections = curricula.flatMap(({ certification, domains }) => [
    `## ${certification}`,
    ...domains.map((domain) => domainSection(domain, language)),
  ]);

  const [introduction = ''] = page.split(/^## /m);
  return `${introduction}${sections.join('\n\n')}\n`;
}

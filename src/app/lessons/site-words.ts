// The words that the student has put on their site in its first lesson. The later lessons' sites show them too.
import { readStored, writeStored } from '#app/state/storage.ts';
import type { FileText, UserInput } from '#protocol/index.ts';
import type { Lesson } from './lesson.ts';

const KEY = 'lessons.siteWords';
const FIRST_SITE_LESSON = 'site-pod';
const DEFAULT_WORDS = 'Hello from my site';

/** Matches the value of the site's variable, as it is written in YAML. */
const WORDS = /(?<=- name: ECHO_TEXT\n +value: )\S.*$/m;

/** Call it with the files that the cluster has accepted, so that the words are valid YAML. */
export function keepSiteWords({ id }: Lesson, files: readonly FileText[]): void {
  const [words] = files.flatMap(({ text }) => WORDS.exec(text) ?? []);
  const isOneLine = words !== undefined && !/^[|>]/.test(words) && /^(?:"[^"]*"|'[^']*'|[^"'].*)$/.test(words);
  if (id === FIRST_SITE_LESSON && isOneLine) writeStored(KEY, words);
}

export function withSiteWords(text: string): string {
  return text.replace(WORDS, (words) => (words === DEFAULT_WORDS ? (readStored(KEY) ?? words) : words));
}

const withoutSiteWords = (text: string): string => text.replace(WORDS, DEFAULT_WORDS);

export const hasSameTextAsLesson = (text: string, lessonText: string | undefined): boolean =>
  lessonText !== undefined && (text === lessonText || text === withSiteWords(lessonText));

function changeFiles(input: UserInput, change: (text: string) => string): UserInput {
  return input.type === 'kubectl' ? { ...input, files: input.files.map((file) => ({ ...file, text: change(file.text) })) } : input;
}

export const inputWithSiteWords = (input: UserInput): UserInput => changeFiles(input, withSiteWords);

/** A set-up is the lesson's own whichever words its site has. */
export const inputWithoutSiteWords = (input: UserInput): UserInput => changeFiles(input, withoutSiteWords);

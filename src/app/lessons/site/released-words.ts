// Release 1.6.0 carried only the site's words. It stored them as YAML, and wrote them into the files of its lessons.
import { readStored } from '#app/state/storage.ts';
import type { FileText, UserInput } from '#protocol/index.ts';
import type { Lesson } from '../lesson.ts';
import { DEFAULT_CHOICES } from './site.ts';

/** Matches the value of the site's variable. */
const WORDS = /(?<=- name: ECHO_TEXT\n +value: )\S.*$/m;

const releasedWordsYaml = (): string | undefined => readStored('lessons.siteWords');

/** The stored YAML is one line: plain text that may end in a comment, or quoted text without its own kind of quote. */
export function releasedWords(): string | undefined {
  const yaml = releasedWordsYaml();
  const [, , quoted] = /^(["'])(.*)\1$/.exec(yaml ?? '') ?? [];
  return quoted ?? yaml?.replace(/ #.*/, '').trim();
}

/** Gives an earlier revision the files that the student saw in it. */
export function withReleasedWords(lesson: Lesson): Lesson {
  const stored = releasedWordsYaml();
  if (stored === undefined) return lesson;

  const withStored = (text: string): string => text.replace(WORDS, (words) => (words === DEFAULT_CHOICES.words ? stored : words));
  return { ...lesson, files: lesson.files.map(({ name, text }) => ({ name, text: withStored(text) })) };
}

const withDefaultWords = ({ text, ...file }: FileText): FileText => ({ ...file, text: text.replace(WORDS, DEFAULT_CHOICES.words) });

/** The set-up of such an attempt is the lesson's own whichever words its site has. */
export const withoutReleasedWords = (input: UserInput): UserInput =>
  input.type === 'kubectl' ? { ...input, files: input.files.map(withDefaultWords) } : input;

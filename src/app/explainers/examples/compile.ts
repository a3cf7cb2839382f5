// Compiles the file of a subject's examples. This runs at build time. example.ts describes the fields.
import { parse } from 'yaml';
import * as z from 'zod';
import type { Language } from '#app/i18n/index.ts';
import { clusterOf } from '#app/lessons/format/convert.ts';
import { command, word } from '#app/lessons/format/fields.ts';
import { INCLUDES } from '#app/lessons/format/includes.ts';
import { lessonSchema } from '#app/lessons/format/schema.ts';
import { inputOf } from '#app/lessons/lesson.ts';
import type { FileText, UserInput } from '#protocol/index.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { explainerId } from '../format/explainer-id.ts';
import { textUpTo } from '../format/texts.ts';
import { defaultFile } from './default-file.ts';
import type { Example, ExampleSubject } from './example.ts';

/** Matches a mark such as `#2` at the end of a line. The second of the file's `comments` replaces it, in the user's language. */
const COMMENT_MARK = /#(\d+)$/gm;

const includable = (language: Language): readonly FileText[] => [defaultFile(language), ...INCLUDES];

const includedFile = z.strictObject({ include: z.enum(includable('en').map(({ name }) => name)) });

const writtenFile = z
  .strictObject({ name: word, text: z.string().min(1), comments: z.array(textUpTo(140)).default([]) })
  .refine(({ text, comments }) => {
    const marks = [...text.matchAll(COMMENT_MARK)].map(([, number]) => Number(number));
    return marks.length === comments.length && comments.every((_, index) => marks.includes(index + 1));
  }, 'must have one mark for each comment: #1 for the first, #2 for the second');

/** A step that prepares a cluster before its file is applied: a command, another file, or a configuration of the scheduler. */
const setupStep = z.union([
  z.strictObject({ run: command }).transform(({ run }) => inputOf({ command: run }, [])),
  z.strictObject({ apply: word, text: z.string() }).transform(({ apply, text }) => inputOf({ apply }, [{ name: apply, text }])),
  z.strictObject({ scheduler: z.string() }).transform(({ scheduler }): UserInput => ({ type: 'schedulerConfigure', yaml: scheduler })),
]);

const flag = z.literal(true).optional();

const common = z.strictObject({
  id: z.string().regex(/^[a-z][a-zA-Z0-9-]*$/),
  title: textUpTo(40),
  about: textUpTo(200),
  topic: explainerId,
  file: z.union([writtenFile, includedFile]),
});

const example = z.discriminatedUnion('kind', [
  common.extend({ kind: z.literal('file'), expect: z.strictObject({ after: word.optional(), twice: flag, problem: flag }).default({}) }),
  common.extend({
    kind: z.literal('cluster'),
    cluster: lessonSchema.shape.cluster.unwrap(),
    setup: z.array(setupStep).default([]),
    pod: z.string().regex(/^[^/]+\/[^/]+$/, 'must be namespace/name'),
    expect: z.strictObject({ verdicts: z.array(word), victims: z.array(word).optional(), problem: flag }),
  }),
]);

type WrittenExample = z.output<typeof example>;

function fileIn(file: WrittenExample['file'], language: Language): FileText {
  if ('include' in file) {
    const text = includable(language).find(({ name }) => name === file.include)?.text ?? '';
    return { name: file.include, text };
  }

  const text = file.text.replace(COMMENT_MARK, (_, number: string) => `# ${file.comments[Number(number) - 1]?.[language]}`);
  return { name: file.name, text };
}

function compileExample(written: WrittenExample, subject: ExampleSubject): Example {
  const file = inEachLanguage((language) => fileIn(written.file, language));
  if (written.kind === 'file') return { ...written, subject, file };

  const { cluster, ...rest } = written;
  return { ...rest, subject, file, config: clusterOf(cluster, true) };
}

export function compileExamples(subject: ExampleSubject, source: string): readonly Example[] {
  const result = z.array(example).safeParse(parse(source));
  if (!result.success) throw new Error(`examples/content/${subject}.yaml is not valid:\n${z.prettifyError(result.error)}`);

  return result.data.map((written) => compileExample(written, subject));
}

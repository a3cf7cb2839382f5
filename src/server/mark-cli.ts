// `wheelhouse mark PATH...`: marks hand-ins without a browser.
import { accessSync, constants, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { createInstance } from 'i18next';
import en from '../i18n/en/homework.ts';
import zh from '../i18n/zh-CN/homework.ts';
import {
  type MarkBook,
  commonAssignment,
  emptyBook,
  marksIn,
  ownLessonOf,
  withEntries,
  withLessons,
  worksOf,
} from '../lessons/homework/book.ts';
import { classCsv, classRows, columnsOf } from '../lessons/homework/class-table.ts';
import { gradebookOf } from '../lessons/homework/gradebook.ts';
import { lessonCsv, lessonRows } from '../lessons/homework/lesson-table.ts';
import { LIMITS, RefusedError } from '../lessons/homework/limits.ts';
import { BookMarker } from '../lessons/homework/mark-book.ts';
import { readBatch } from '../lessons/homework/read-batch.ts';
import { type Wording, numberOf } from '../lessons/homework/remarks.ts';
import { summaryOf } from '../lessons/homework/summary.ts';
import { readTeacherFile } from '../lessons/homework/teacher-file.ts';
import { compressedStore, filesAt, timedDriver } from './mark-support.ts';
import { UsageError } from './users.ts';

const USAGE = `Usage: wheelhouse mark [OPTIONS] PATH...

Marks the hand-ins in files, folders and ZIP archives, and prints one table as CSV.
Progress and the class summary go to standard error.
  --out FILE          write the table to FILE
  --gradebook FILE    also write only the students and their marks to FILE, for a learning platform
  --assignment FILE   the assignment's file; by default, the one that most hand-ins name
  --lesson FILE       a lesson of your own that the assignment's file does not bring; may be repeated
  --lang en|zh-CN     the language of the table

It takes up to ${LIMITS.attempts} attempts in ${LIMITS.files} files, and ${LIMITS.totalMb} MB unpacked.
Exits with 0 if it made the table, 1 if no attempt could be marked, and 2 if the input was refused.`;

const OPTIONS = {
  help: { type: 'boolean', short: 'h' },
  out: { type: 'string', short: 'o' },
  gradebook: { type: 'string' },
  assignment: { type: 'string' },
  lesson: { type: 'string', multiple: true },
  lang: { type: 'string' },
} as const;

interface Output {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

async function wordingFor(language = process.env['LANG']?.startsWith('zh') ? 'zh-CN' : 'en'): Promise<Wording> {
  if (language !== 'en' && language !== 'zh-CN') throw new UsageError(`--lang ${language}: expected en or zh-CN`);
  const i18n = createInstance();
  await i18n.init({ lng: language, resources: { en: { homework: en }, 'zh-CN': { homework: zh } }, interpolation: { escapeValue: false } });
  return { t: i18n.getFixedT(language, 'homework'), language };
}

function csvOf(book: MarkBook, wording: Wording): string {
  const columns = columnsOf(book, wording);
  const lesson = !book.assignment && columns.length === 1 ? columns[0]?.lesson : undefined;
  if (lesson) return lessonCsv(lesson, lessonRows(book, lesson, wording), wording);
  return classCsv(columns, classRows(book, columns, wording), wording);
}

/** Control characters are replaced, so that a file's name cannot send escape sequences to the terminal. */
const printable = (csv: string): string => csv.replaceAll(/[^\P{Cc}\r\n]/gu, ' ');

/** Returns the lines of its warning. */
function writeGradebook(file: string, book: MarkBook, wording: Wording): readonly string[] {
  const columns = columnsOf(book, wording);
  const { csv, warning } = gradebookOf(columns, classRows(book, columns, wording), wording);
  writeFileSync(file, printable(csv));
  return warning === '' ? [] : ['', warning];
}

function summaryLines(book: MarkBook, { t, language }: Wording): readonly string[] {
  const { misses, polls } = summaryOf(book);
  const lines: string[] = [];
  if (misses.length > 0) lines.push('', t('summary.missed'));
  for (const { lesson, place, text, missed, reached } of misses)
    lines.push(`  ${missed}/${reached}  ${lesson.title[language]} ${numberOf(place)}: ${text[language]}`);
  if (polls.length > 0) lines.push('', t('summary.polls'));
  for (const { lesson, ask, options } of polls) {
    lines.push(`  ${lesson.title[language]}: ${ask[language]}`);
    for (const { count, right, text } of options) lines.push(`${String(count).padStart(7)} ${right ? '✓' : ' '} ${text[language]}`);
  }
  if (worksOf(book.entries).some(({ result }) => result === 'needsLesson')) lines.push('', t('needsLessonFlag'));
  return lines;
}

async function markPaths(paths: readonly string[], ownFiles: readonly string[], wording: Wording, stderr: Output): Promise<MarkBook> {
  const own: MarkBook[] = [];
  for (const file of ownFiles) {
    const read = await readTeacherFile(new Blob([readFileSync(file)]), file, wording);
    if (typeof read === 'string') throw new UsageError(read);
    own.push('entries' in read ? read : withLessons(emptyBook(), [ownLessonOf(read)]));
  }
  const store = compressedStore();
  const batch = await readBatch(filesAt(paths), store).catch((error: unknown) => {
    throw error instanceof RefusedError ? new UsageError(wording.t(error.code, LIMITS)) : error;
  });
  const empty = own.find(({ assignment }) => assignment) ?? emptyBook(commonAssignment(batch.entries, batch.assignments));
  const book = withEntries(
    withLessons(
      empty,
      own.flatMap(({ lessons }) => lessons),
    ),
    batch.entries,
  );
  const total = worksOf(book.entries).length;
  let done = 0;
  return new BookMarker(book, store, timedDriver).run(() => {
    const line = wording.t('attemptProgress', { done: ++done, total });
    if (stderr.isTTY && done < total) stderr.write(`${line}\r`);
    else if (done === 1 || done % 10 === 0 || done === total) stderr.write(`${line}\n`);
  });
}

/** Returns the exit code. */
export async function markHandIns(args: string[], stdout: Output = process.stdout, stderr: Output = process.stderr): Promise<number> {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS });
  if (values.help) {
    stdout.write(`${USAGE}\n`);
    return 0;
  }
  const wording = await wordingFor(values.lang);
  if (positionals.length === 0) throw new UsageError('expected a file, a folder or a ZIP archive: wheelhouse mark PATH');
  // Fail before the marking, which may take minutes.
  for (const file of [values.out ?? [], values.gradebook ?? []].flat()) accessSync(dirname(file), constants.W_OK);
  const book = await markPaths(positionals, [values.assignment ?? [], values.lesson ?? []].flat(), wording, stderr);

  const csv = printable(csvOf(book, wording));
  if (values.out === undefined) stdout.write(csv);
  else writeFileSync(values.out, csv);
  const warnings = values.gradebook === undefined ? [] : writeGradebook(values.gradebook, book, wording);
  for (const line of [...summaryLines(book, wording), ...warnings]) stderr.write(`${line.replaceAll(/\p{Cc}/gu, ' ')}\n`);
  return worksOf(book.entries).some(marksIn) ? 0 : 1;
}

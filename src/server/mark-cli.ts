// `wheelhouse mark PATH...`: marks hand-ins without a browser.
import { accessSync, constants, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { type MarkBook, commonAssignment, emptyBook, marksIn, ownLessonOf, withEntries, withLessons, worksOf } from '#app/marking/book.ts';
import { classCsv, classRows, columnsOf } from '#app/marking/class-table.ts';
import { canvasGradebookOf, gradebookOf } from '#app/marking/gradebook.ts';
import { lessonCsv, lessonRows } from '#app/marking/lesson-table.ts';
import { LIMITS, RefusedError } from '#app/marking/limits.ts';
import { BookMarker } from '#app/marking/mark-book.ts';
import { readExport } from '#app/marking/exports/read-export.ts';
import { DEFAULT_RUBRIC, type ProjectAssignment } from '#app/marking/projects/rubric.ts';
import { canvasProjectsGradebook, projectsCsv, projectsGradebook, reasonsCsv } from '#app/marking/projects/table.ts';
import { readBatch } from '#app/marking/read-batch.ts';
import { type Wording, numberOf } from '#app/marking/remarks.ts';
import { summaryOf } from '#app/marking/summary.ts';
import { readTeacherFile } from '#app/marking/teacher-file.ts';
import { PROJECT_LIMITS } from '#app/project/project.ts';
import { type Output, type Texts, printable, textsFor, writeLines, writeProgress } from './cli-texts.ts';
import { markSubmissions, readProjectAssignment, weaknessLines, writeGradebook } from './mark-projects.ts';
import { compressedStore, filesAt, timedDriver } from './mark-support.ts';
import { droppedFiles } from './project-files.ts';
import { UsageError } from './users.ts';
import { readingRemark } from '#app/marking/projects/remarks.ts';
import { LANG_USAGE } from './cli-language.ts';

const USAGE = `Usage: wheelhouse mark [OPTIONS] PATH...

Marks the hand-ins in files, folders and ZIP archives, and prints one table as CSV.
Progress and the class summary go to standard error.
  --out FILE          write the table to FILE
  --gradebook FILE    also write only the students and their marks to FILE, for a learning platform
  --canvas FILE       also write them to FILE as Canvas imports them
  --assignment FILE   the assignment's file; by default, the one that most hand-ins name
  --lesson FILE       a lesson of your own that the assignment's file does not bring; may be repeated
  ${LANG_USAGE}     the language of the table
  --projects          mark the students' own projects: PATH is a platform's export, with a ZIP or a folder
                      for each student. The rubric is that of --assignment, or else the default one.
  --reasons FILE      with --projects, also write each student's reasons to FILE

It takes up to ${LIMITS.attempts} attempts in ${LIMITS.files} files, and ${LIMITS.totalMb} MB unpacked.
A project may have ${PROJECT_LIMITS.megabytes} MB, ${PROJECT_LIMITS.objects} objects and ${PROJECT_LIMITS.pods} pods, and take ${PROJECT_LIMITS.seconds} s.
Exits with 0 if it made the table, 1 if nothing could be marked, and 2 if the input was refused.`;

const OPTIONS = {
  help: { type: 'boolean', short: 'h' },
  out: { type: 'string', short: 'o' },
  gradebook: { type: 'string' },
  canvas: { type: 'string' },
  projects: { type: 'boolean' },
  reasons: { type: 'string' },
  assignment: { type: 'string' },
  lesson: { type: 'string', multiple: true },
  lang: { type: 'string' },
} as const;

interface Request {
  readonly paths: readonly string[];
  readonly values: ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>['values'];
  readonly texts: Texts;
  readonly stderr: Output;
}

interface Marked {
  readonly csv: string;
  /** The summary and the warnings. */
  readonly lines: readonly string[];
  readonly hasMarks: boolean;
}

function explainRefusal(error: unknown, { t }: Wording): never {
  throw error instanceof RefusedError ? new UsageError(t(error.code, LIMITS)) : error;
}

function csvOf(book: MarkBook, wording: Wording): string {
  const columns = columnsOf(book, wording);
  const lesson = !book.assignment && columns.length === 1 ? columns[0]?.lesson : undefined;
  if (lesson) return lessonCsv(lesson, lessonRows(book, lesson, wording), wording);
  return classCsv(columns, classRows(book, columns, wording), wording);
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
    if ('rubric' in read) throw new UsageError(`${file}: ${wording.t('problems.isProject')}`);
    own.push('entries' in read ? read : withLessons(emptyBook(), [ownLessonOf(read)]));
  }
  const store = compressedStore();
  const batch = await readBatch(filesAt(paths), store).catch((error: unknown) => explainRefusal(error, wording));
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
    done++;
    writeProgress(stderr, wording.t('attemptProgress', { done, total }), done, total);
  });
}

async function markLessons({ paths, values, texts: { homework: wording }, stderr }: Request): Promise<Marked> {
  if (values.reasons !== undefined) throw new UsageError('--reasons: expected together with --projects');
  const book = await markPaths(paths, [values.assignment ?? [], values.lesson ?? []].flat(), wording, stderr);

  const columns = columnsOf(book, wording);
  const warnings = [
    ...writeGradebook(values.gradebook, () => gradebookOf(columns, classRows(book, columns, wording), wording)),
    ...writeGradebook(values.canvas, () => canvasGradebookOf(columns, classRows(book, columns, wording), wording)),
  ];
  return {
    csv: csvOf(book, wording),
    lines: [...summaryLines(book, wording), ...new Set(warnings)],
    hasMarks: worksOf(book.entries).some(marksIn),
  };
}

async function markProjects({ paths, values, texts, stderr }: Request, assignment: ProjectAssignment | undefined): Promise<Marked> {
  if (values.assignment !== undefined && !assignment)
    throw new UsageError(`--assignment ${values.assignment}: expected the file of a project's assignment, from this or an earlier release`);
  const { title = '', rubric = DEFAULT_RUBRIC } = assignment ?? {};
  const wording = texts.projects;

  const files = paths.flatMap((path) => [...droppedFiles(path)]);
  const submissions = await readExport(files).catch((error: unknown) => explainRefusal(error, texts.homework));
  const entries = await markSubmissions(submissions, rubric, wording, stderr);

  if (values.reasons !== undefined) writeFileSync(values.reasons, printable(reasonsCsv(rubric, entries, wording)));
  const warnings = [
    ...writeGradebook(values.gradebook, () => projectsGradebook(rubric, entries, wording)),
    ...writeGradebook(values.canvas, () => canvasProjectsGradebook(title, rubric, entries, wording)),
  ];
  return {
    csv: projectsCsv(rubric, entries, wording),
    lines: [...[readingRemark(entries, wording)].filter(Boolean), ...weaknessLines(rubric, entries, wording), ...new Set(warnings)],
    hasMarks: entries.some(({ result }) => typeof result === 'object'),
  };
}

/** Returns the exit code. */
export async function markHandIns(args: string[], stdout: Output = process.stdout, stderr: Output = process.stderr): Promise<number> {
  const { values, positionals: paths } = parseArgs({ args, allowPositionals: true, options: OPTIONS });
  if (values.help) {
    stdout.write(`${USAGE}\n`);
    return 0;
  }
  const texts = await textsFor(values.lang);
  if (paths.length === 0) throw new UsageError('expected a file, a folder or a ZIP archive: wheelhouse mark PATH');
  // Fail before the marking, which may take minutes.
  for (const file of [values.out, values.gradebook, values.canvas, values.reasons])
    if (file !== undefined) accessSync(dirname(file), constants.W_OK);

  const assignment = values.assignment === undefined ? undefined : await readProjectAssignment(values.assignment);
  if (assignment === 'damaged') throw new UsageError(`${values.assignment}: ${texts.homework.t('assignment.damaged')}`);
  const request = { paths, values, texts, stderr };
  const { csv, lines, hasMarks } = await (values.projects || assignment ? markProjects(request, assignment) : markLessons(request));

  if (values.out === undefined) stdout.write(printable(csv));
  else writeFileSync(values.out, printable(csv));
  writeLines(stderr, lines);
  return hasMarks ? 0 : 1;
}

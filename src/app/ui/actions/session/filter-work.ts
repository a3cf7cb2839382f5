// Says of each kind of work which files belong to it and what is public, and gives it to the filter.
import { mapStrings } from '#lib/base/map-strings.ts';
import { baseName } from '#lib/shell/paths.ts';
import { type CommandLine, type FileText, type SavedSession, isQuiet } from '#protocol/index.ts';
import type { Lecture } from '#app/lectures/lecture.ts';
import { backgroundCluster } from '#app/lessons/background.ts';
import type { Attempt } from '#app/lessons/homework/attempt.ts';
import { type Lesson, withStart } from '#app/lessons/lesson.ts';
import { loadLessonFor } from '#app/lessons/lookup.ts';
import { isCode } from '#app/project/images/file-kinds.ts';
import { hasMarkdownName, hasScenarioName } from '#app/project/markdown.ts';
import { projectOf } from '#app/project/paths.ts';
import { commandsForAll } from '#app/sharing/file-uses.ts';
import { type Choices, DEFAULT_CHOICES } from '#app/sharing/choices.ts';
import { type Work, commandsOf } from '#app/sharing/filter.ts';
import { type FilteredCluster, type OpenDriver, filterCluster } from '#app/sharing/same-cluster.ts';

type Context = Pick<Work, 'files' | 'planned' | 'isBrought' | 'publicText'>;

/** Joins all the strings in some data. */
function textOf(data: unknown): string {
  const texts: string[] = [];
  mapStrings(data, (text) => {
    texts.push(text);
    return text;
  });
  return texts.join('\n');
}

/** Returns a test of whether a text has a file's name as a word. A plain word such as `config` may be meant otherwise. */
function namedIn(text: string): (file: FileText) => boolean {
  const words = new Set(text.match(/[\w.-]*\w/g));
  return ({ name }) => {
    const own = baseName(name);
    return /[^\w.-]/.test(own) ? text.includes(own) : words.has(own) && /\.|file$/.test(own);
  };
}

/** A lesson brings its files, and those that it tells the student to write. */
function lessonContext(lesson: Lesson, files: readonly FileText[]): Context {
  const publicText = textOf(withStart(lesson, undefined));
  const isNamed = namedIn(publicText);
  const isBrought = (file: FileText): boolean => lesson.files.some(({ name }) => name === file.name) || isNamed(file);
  return { files, publicText, isBrought };
}

/** A sheet's commands may not have run yet, so it brings its manifests and the files that it names. Other sheets stay. */
function sheetContext({ name, text, reading }: NonNullable<SavedSession['sheet']>, all: readonly FileText[]): Context {
  const files = all.filter((file) => !hasMarkdownName(file.name));
  const ofScenario = hasScenarioName(name) ? (reading?.keptFiles ?? []) : [];
  const isNamed = namedIn(text);
  const isWritten = (file: FileText): boolean => text.includes(file.text.trim());
  const isBrought = (file: FileText): boolean => ofScenario.includes(file.name) || isWritten(file) || (isNamed(file) && !isCode(file.name));

  const secretCommands = text.match(/create secret (?:.*\\\r?\n)*.*/g) ?? [];
  const ofSecrets = secretCommands.flatMap((command) => command.split(/[\s=,'"`]+/).map(baseName));
  const creating = (file: FileText): CommandLine => ({ args: ['create', 'secret', `--from-file=${file.name}`], files: [file] });
  const planned = [...commandsForAll(files), ...files.filter((file) => ofSecrets.includes(baseName(file.name))).map(creating)];
  return { files, planned, isBrought };
}

/** The projects that kubectl or helm was given a file of. A command names its files from its own directory. */
function appliedProjects(session: SavedSession, open: readonly FileText[]): Context {
  const isNamed = ({ args }: CommandLine, { name }: FileText): boolean => args.some((word) => word.includes(projectOf(name) ?? name));
  const given = commandsOf(session).flatMap((command) => {
    const { program, files } = command;
    return program === 'helm' ? files : files.filter((file) => program === undefined && isNamed(command, file));
  });
  const names = new Set(given.map(({ name }) => name));
  const texts = new Set(given.map(({ text }) => text));

  const applied = open.filter(({ name, text }) => names.has(name) || (text !== '' && texts.has(text)));
  const projects = new Set(applied.flatMap(({ name }) => projectOf(name) ?? []));
  return { files: open.filter(({ name }) => projects.has(projectOf(name) ?? '')) };
}

/** A ready demo is locked, so its actions are its own. */
function readyDemoContext({ inputs, demo }: SavedSession): Context {
  const own = inputs.flatMap(({ input }) => (isQuiet(input) ? [] : input));
  const publicText = textOf([own, demo]);
  return { files: [], publicText, isBrought: ({ text }) => publicText.includes(text) };
}

type ClusterWork = Pick<Work, 'files' | 'progress' | 'extra'> & { readonly session: SavedSession };

/** `files` are all those that the editor shows with this cluster. */
export async function filterWork(
  work: ClusterWork,
  choices: Choices,
  openDriver: OpenDriver = backgroundCluster,
): Promise<FilteredCluster> {
  const { session, files, progress } = work;
  const lesson = await loadLessonFor(progress);

  let context = appliedProjects(session, files);
  if (lesson) context = lessonContext(lesson, files);
  else if (session.sheet) context = sheetContext(session.sheet, files);
  else if (session.demo?.readyId !== undefined) context = readyDemoContext(session);

  // A teacher's lesson is known by the hash of its source, so that must stay as it is.
  const { source, ...rest } = progress ?? { id: '', task: 0 };
  const filtered = await filterCluster({ ...work, ...context, progress: progress && rest }, choices, openDriver);
  return filtered.progress && source !== undefined ? { ...filtered, progress: { ...filtered.progress, source } } : filtered;
}

export async function filterAttempt(attempt: Attempt, openDriver?: OpenDriver): Promise<Attempt> {
  const { session, progress = attempt.progress } = await filterWork({ ...attempt, files: [] }, DEFAULT_CHOICES, openDriver);
  return { ...attempt, session, progress };
}

export interface FilteredLecture {
  readonly lecture: Lecture;
  /** One for each of the teacher's own entries. */
  readonly results: readonly FilteredCluster[];
}

export async function filterLecture(lecture: Lecture, choices: Choices, openDriver?: OpenDriver): Promise<FilteredLecture> {
  const entries: Lecture['entries'][number][] = [];
  const results: FilteredCluster[] = [];
  for (const entry of lecture.entries) {
    const { own } = entry;
    const result = own && (await filterWork({ session: own.session, files: own.files ?? [] }, choices, openDriver));
    entries.push(result ? { ...entry, own: { title: own.title, session: result.session, files: own.files && result.files } } : entry);
    if (result) results.push(result);
  }
  return { lecture: { ...lecture, entries }, results };
}

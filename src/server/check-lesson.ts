// `wheelhouse check FILE`: validates lessons and solves them, or rehearses sheets, without a browser.
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { type TFunction, createInstance } from 'i18next';
import { ALL_TEXTS } from '#app/i18n/all-texts.ts';
import { readLesson } from '#app/lessons/format/parse.ts';
import { LessonError } from '#app/lessons/format/problems.ts';
import { experimentsOf } from '#app/lessons/lesson.ts';
import { problemText, solveProblemLines, unprovedText } from '#app/lessons/messages.ts';
import { solveLesson } from '#app/lessons/run/solve.ts';
import { unprovedAnswers } from '#app/lessons/run/unproved.ts';
import { hasMarkdownName, hasScenarioName, isScenarioIndex } from '#app/project/markdown.ts';
import { LANG_USAGE, chosenLanguage } from './cli-language.ts';
import { hostDriver } from './host-driver.ts';
import { readTextFile } from './read-text-file.ts';
import { UsageError } from './users.ts';
import { CURRENT_BEHAVIOR, behaviorOf } from '#lib/base/compat/versions.ts';

const USAGE = `Usage: wheelhouse check [${LANG_USAGE}] FILE...
       wheelhouse check [${LANG_USAGE}] --json FILE.md

Validates each lesson, runs its set-up, and solves its tasks with their solutions.
Every goal must fail when its task begins and hold after the solution.
The experiment of a question must prove its right option. Answers that were not proved are listed.
A Markdown file is rehearsed as a sheet, with the manifests of its folder. It lists each line that fails or is not simulated,
and what was not used and might be a step. With --json, it prints every step with its result, and every line that was not used.
A Killercoda scenario is rehearsed as one sheet, given its folder, its index.json or one of its pages.
Exits with 0 if all lessons pass and each sheet has commands and none fails, 1 if not, and 2 if a file cannot be read.`;

interface Report {
  readonly isPassed: boolean;
  readonly lines: readonly string[];
}

async function check(file: string, t: TFunction<'lessons'>): Promise<Report> {
  try {
    const lesson = await readLesson(new Blob([readFileSync(file)]));
    if (!lesson) throw new UsageError(t('open.notText', { name: file }));
    const { problems, progress } = await solveLesson(lesson, hostDriver());
    const version = behaviorOf(lesson.config.options);
    const advice = version < CURRENT_BEHAVIOR ? [t('solve.olderVersion', { version, current: CURRENT_BEHAVIOR })] : [];

    const reached = problems.some(({ task }) => task < 0) ? 0 : progress.task + 1;
    const unproved = unprovedAnswers(lesson, reached).map((answer) => unprovedText(answer, t));
    if (problems.length > 0)
      return { isPassed: false, lines: [...problems.flatMap((problem) => solveProblemLines(problem, t)), ...unproved] };

    const answers = lesson.tasks.flatMap(experimentsOf).length;
    const summary = t(answers > 0 ? 'solve.proved' : 'solve.passed', { tasks: lesson.tasks.length, answers });
    return { isPassed: true, lines: [summary, ...unproved, ...advice] };
  } catch (error) {
    if (!(error instanceof LessonError)) throw error;
    return { isPassed: false, lines: error.problems.map((problem) => problemText(problem, t)) };
  }
}

/** Whether a path is a Markdown file, or the index or the folder of a Killercoda scenario. */
function isSheetPath(path: string): boolean {
  if (hasMarkdownName(path) || existsSync(join(path, 'index.json'))) return true;

  const name = basename(path);
  return hasScenarioName(name) && isScenarioIndex({ name, text: readTextFile(path) });
}

/** Returns the exit code. */
export async function checkLessons(args: string[], print: (line: string) => void = console.log): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { help: { type: 'boolean', short: 'h' }, lang: { type: 'string' }, json: { type: 'boolean', default: false } },
  });
  if (values.help) {
    print(USAGE);
    return 0;
  }
  const language = chosenLanguage(values.lang);
  if (positionals.length === 0) throw new UsageError('expected a lesson file: wheelhouse check FILE');
  if (values.json && (positionals.length > 1 || !positionals.every(isSheetPath)))
    throw new UsageError('--json takes one Markdown file: wheelhouse check --json FILE.md');

  const i18n = createInstance();
  await i18n.init({ lng: language, resources: ALL_TEXTS, interpolation: { escapeValue: false } });
  const t = i18n.getFixedT(language, 'lessons');
  let exitCode = 0;
  for (const file of positionals) {
    if (isSheetPath(file)) {
      if (!(await (await import('./check-sheet.ts')).checkSheet(file, { language, isJson: values.json }, print))) exitCode = 1;
      continue;
    }

    const { isPassed, lines } = await check(file, t);
    // Replace control characters, so that a lesson's text cannot send escape sequences to the terminal.
    for (const line of lines) print(`${file}: ${line.replaceAll(/\p{Cc}/gu, ' ')}`);
    if (!isPassed) exitCode = 1;
  }
  return exitCode;
}

import type { CommandProblem } from '#app/state/command-line.ts';

/** Each code has a message under `problem` in the lesson texts. */
export type ProblemCode =
  | CommandProblem
  | 'syntax'
  | 'colonInValue'
  | 'colonInText'
  | 'commaInText'
  | 'tooLarge'
  | 'tooComplex'
  | 'notALesson'
  | 'duplicate'
  | 'missing'
  | 'type'
  | 'unknown'
  | 'oneOfValues'
  | 'oneOfFields'
  | 'someOfFields'
  | 'notWith'
  | 'tooBig'
  | 'tooLong'
  | 'tooMany'
  | 'tooSmall'
  | 'empty'
  | 'id'
  | 'name'
  | 'fileName'
  | 'variable'
  | 'docs'
  | 'quantity'
  | 'pattern'
  | 'patternSize'
  | 'step'
  | 'noFile'
  | 'noText'
  | 'noObject'
  | 'objectKey'
  | 'needsAbove'
  | 'noRightOption'
  | 'fewOptions';

export interface LessonProblem {
  /** The 1-based line number. */
  readonly line: number;
  /** For example `tasks[0].goal.objects.kind`; empty for the file as a whole. */
  readonly field: string;
  readonly code: ProblemCode;
  readonly params: Readonly<Record<string, string | number>>;
}

/** A problem whose line is not known yet. */
export interface FieldIssue {
  readonly path: readonly PropertyKey[];
  readonly code: ProblemCode;
  readonly params?: LessonProblem['params'];
}

export class LessonError extends Error {
  readonly problems: readonly LessonProblem[];

  constructor(problems: readonly LessonProblem[]) {
    super(problems.map(({ line, field, code, params }) => `line ${line}: ${field}: ${code} ${JSON.stringify(params)}`).join('\n'));
    this.name = 'LessonError';
    this.problems = problems;
  }
}

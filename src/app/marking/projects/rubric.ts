// The assignment "deploy your own application": a rubric of checks with points. docs/formats.md lists its versions.
import { isObject } from '#lib/base/is-object.ts';
import { sha256Hex } from '#lib/base/sha256.ts';
import { PROJECT_CHECKS, type ProjectCheck } from '#protocol/review.ts';
import { TITLE_MAX } from '#app/lessons/homework/assignment.ts';
import { ASSIGNMENT_FORMAT } from '#app/lessons/homework/attempt.ts';
import { parseJson } from '#app/lessons/homework/text.ts';

/** Version 1 is an assignment of lessons. */
const VERSION = 2;
export const POINTS_MAX = 100;
export const MIN_READY_MAX = 50;

export interface RubricItem {
  readonly check: ProjectCheck;
  readonly points: number;
  /** Only for `ready`: the least number of workloads. */
  readonly min?: number;
}

/** Has each check at most once, in the order of `PROJECT_CHECKS`. */
export type Rubric = readonly RubricItem[];

export interface ProjectAssignment {
  /** A hash of the other fields. */
  readonly id: string;
  readonly title: string;
  readonly rubric: Rubric;
}

/** Every check, for 100 points. */
export const DEFAULT_RUBRIC: Rubric = [
  { check: 'applies', points: 10 },
  { check: 'ready', points: 10, min: 2 },
  { check: 'noProblem', points: 10 },
  { check: 'reachable', points: 10 },
  { check: 'namespace', points: 5 },
  { check: 'probes', points: 5 },
  { check: 'resources', points: 5 },
  { check: 'secrets', points: 5 },
  { check: 'configMap', points: 5 },
  { check: 'ingress', points: 5 },
  { check: 'autoscaler', points: 5 },
  { check: 'networkPolicy', points: 5 },
  { check: 'data', points: 10 },
  { check: 'update', points: 5 },
  { check: 'drain', points: 5 },
];

export function createProjectAssignment(title: string, items: Rubric): ProjectAssignment {
  const rubric = PROJECT_CHECKS.flatMap((check): RubricItem | [] => {
    const item = items.find((each) => each.check === check);
    return item ? { check, points: item.points, ...(check === 'ready' && { min: item.min ?? 1 }) } : [];
  });
  return { id: sha256Hex(JSON.stringify([title, rubric])).slice(0, 16), title, rubric };
}

export function formatProjectAssignment({ title, rubric }: ProjectAssignment): string {
  return `${JSON.stringify({ format: ASSIGNMENT_FORMAT, version: VERSION, title, rubric })}\n`;
}

const isWithin = (value: unknown, min: number, max: number): value is number => typeof value === 'number' && value >= min && value <= max;

function checkItem(value: unknown): RubricItem | undefined {
  if (!isObject(value)) return undefined;
  const { points, min = 1 } = value;
  const check = PROJECT_CHECKS.find((each) => each === value['check']);
  const isValid = check && isWithin(points, 0, POINTS_MAX) && isWithin(min, 1, MIN_READY_MAX) && Number.isInteger(min);
  return isValid ? { check, points, min } : undefined;
}

export function checkProjectAssignment(value: unknown): ProjectAssignment | undefined {
  if (!isObject(value)) return undefined;
  const { title, rubric: listed } = value;
  if (typeof title !== 'string' || title.length > TITLE_MAX || !Array.isArray(listed) || listed.length === 0) return undefined;

  const items = listed.flatMap((item) => checkItem(item) ?? []);
  const assignment = createProjectAssignment(title, items);
  return assignment.rubric.length === listed.length ? assignment : undefined;
}

/** Returns undefined for any other file, such as an assignment of lessons or one in a newer version. */
export function parseProjectAssignment(text: string): ProjectAssignment | 'damaged' | undefined {
  const value = parseJson(text);
  if (!isObject(value) || value['format'] !== ASSIGNMENT_FORMAT || value['version'] !== VERSION) return undefined;
  return checkProjectAssignment(value) ?? 'damaged';
}

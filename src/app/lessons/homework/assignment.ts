// A list of lessons with rules, which a teacher gives out as one link or file. docs/formats.md lists its versions.
import { isObject } from '#lib/base/is-object.ts';
import { sha256Hex } from '#lib/base/sha256.ts';
import { FAULT_KINDS, planDrill } from '../drills/plan.ts';
import { drillId, seedOf } from '../drills/seed.ts';
import type { Lesson } from '../lesson.ts';
import { splitVariantId, variantId } from '../variant.ts';
import { ASSIGNMENT_FORMAT } from './attempt.ts';
import { comparable, parseJson } from './text.ts';

const VERSION = 1;
export const ITEMS_MAX = 20;
export const TITLE_MAX = 100;
/** Divisible by 2 to 6, so that the values of a variable are given out equally often. */
export const VARIANT_SEEDS = 60;

export const RULES = ['hidesSolutions', 'countsFirstAnswers', 'variesByStudent'] as const;
export type Rule = (typeof RULES)[number];

export interface AssignmentItem {
  readonly id: string;
  readonly revision: number;
  readonly hasVariants?: true;
  /** The YAML of a lesson that is not built in. */
  readonly source?: string;
}

export interface Assignment {
  /** A hash of the other fields, so a hand-in with changed rules is for another assignment. */
  readonly id: string;
  readonly title: string;
  readonly rules: readonly Rule[];
  readonly items: readonly AssignmentItem[];
}

export function itemOf({ id, revision, hasVariants, builtIn, source }: Lesson): AssignmentItem {
  return { id, revision, ...(hasVariants && { hasVariants }), ...(!builtIn && { source }) };
}

export function createAssignment(title: string, items: readonly AssignmentItem[], chosen: readonly unknown[]): Assignment {
  const rules = RULES.filter((rule) => chosen.includes(rule));
  // The id of a lesson that is not built in already has a hash of its source.
  const content = [title, rules, items.map(({ id, revision, hasVariants = false }) => [id, revision, hasVariants])];
  return { id: sha256Hex(JSON.stringify(content)).slice(0, 16), title, rules, items };
}

export function formatAssignment({ title, rules, items }: Assignment): string {
  return `${JSON.stringify({ format: ASSIGNMENT_FORMAT, version: VERSION, title, rules, items })}\n`;
}

function checkItem(value: unknown): AssignmentItem | undefined {
  if (!isObject(value)) return undefined;
  const { id, revision, hasVariants, source } = value;
  if (typeof id !== 'string' || !/^[\w.-]{1,100}$/.test(id) || typeof revision !== 'number') return undefined;
  return { id, revision, ...(hasVariants === true && { hasVariants }), ...(typeof source === 'string' && { source }) };
}

export function checkAssignment(value: unknown): Assignment | undefined {
  if (!isObject(value)) return undefined;
  const { title, rules, items: listed } = value;
  if (typeof title !== 'string' || title.length > TITLE_MAX || !Array.isArray(rules) || !Array.isArray(listed)) return undefined;
  if (listed.length === 0 || listed.length > ITEMS_MAX) return undefined;
  const items = listed.flatMap((item) => checkItem(item) ?? []);
  return new Set(items.map(({ id }) => id)).size === listed.length ? createAssignment(title, items, rules) : undefined;
}

export function parseAssignment(text: string): Assignment | 'damaged' | 'newer' {
  const value = parseJson(text);
  if (!isObject(value) || value['format'] !== ASSIGNMENT_FORMAT) return 'damaged';
  if (typeof value['version'] === 'number' && value['version'] > VERSION) return 'newer';
  return checkAssignment(value) ?? 'damaged';
}

export const canVary = ({ id, hasVariants }: AssignmentItem): boolean => hasVariants === true || seedOf(id) !== undefined;

/** Returns the id of an item's variant. That of a drill is another drill with the same kind of fault. */
export function variantOf({ id, hasVariants }: AssignmentItem, seed: number): string {
  const drill = seedOf(id);
  if (drill === undefined) return hasVariants ? variantId(id, seed) : id;
  const { kind } = planDrill(drill);
  const round = FAULT_KINDS.map((_kind, index) => seed * FAULT_KINDS.length + index + 1);
  return drillId(round.find((each) => planDrill(each).kind === kind) ?? drill);
}

/** Whether a lesson is the item itself or one of its variants. */
export function isVariantOf(item: AssignmentItem, lessonId: string): boolean {
  const wanted = seedOf(item.id);
  const given = seedOf(lessonId);
  if (wanted === undefined || given === undefined) return splitVariantId(lessonId).baseId === item.id;
  return planDrill(wanted).kind === planDrill(given).kind;
}

/** Returns the id of the lesson that a student gets for an item. */
export function assignedLessonId({ id, rules }: Assignment, item: AssignmentItem, studentNumber: string): string {
  if (!rules.includes('variesByStudent')) return item.id;
  const hash = Number.parseInt(sha256Hex(`${id} ${item.id} ${comparable(studentNumber)}`).slice(0, 8), 16);
  return variantOf(item, 1 + (hash % VARIANT_SEEDS));
}

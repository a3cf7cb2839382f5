// Reads the explainers' files, for the build and the tests.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import type { Explainer } from '#app/explainers/explainer.ts';
import { compileExplainer } from '#app/explainers/format/compile.ts';
import type { OutlineItem } from '#app/explainers/outline.ts';
import type { RoomPlan } from '#app/explainers/room-plan.ts';
import { withVariables } from '#app/lessons/format/variables.ts';
import type { Text } from '#app/lessons/lesson.ts';

const pathOf = (folder: 'explainers' | 'lessons', id: string): string =>
  resolve(import.meta.dirname, `../src/app/${folder}/content/${id}.yaml`);

/** Reads a lesson's title and description, with its variables filled in. */
export function readLessonItem(id: string): OutlineItem {
  const written = parse(readFileSync(pathOf('lessons', id), 'utf8')) as Record<string, unknown>;
  const { title, about } = withVariables(written, 0) as OutlineItem;
  return { id, title, about };
}

const readLessonTitle = (id: string): Text => readLessonItem(id).title;

export const ROOM_PLANS_PATH = resolve(import.meta.dirname, '../src/app/explainers/room-plans.json');

/** Returns the plans by the explainers' ids. A new explainer has none yet. */
export function readRoomPlans(): Readonly<Partial<Record<string, RoomPlan>>> {
  return JSON.parse(readFileSync(ROOM_PLANS_PATH, 'utf8')) as Record<string, RoomPlan>;
}

const compiled = new Map<string, { readonly source: string; readonly explainer: Explainer }>();

/** Compiles an explainer once, and again whenever its file has changed. */
export function readExplainer(id: string): Explainer {
  const source = readFileSync(pathOf('explainers', id), 'utf8');
  const known = compiled.get(id);
  if (known?.source === source) return known.explainer;

  const explainer = compileExplainer(id, source, readLessonTitle);
  compiled.set(id, { source, explainer });
  return explainer;
}

/** Returns all explainers in reading order, each with its plan and a link to the next. */
export function readExplainers(): readonly Explainer[] {
  const explainers = EXPLAINER_IDS.map(readExplainer);
  const plans = readRoomPlans();
  return explainers.map((explainer, index) => {
    const next = explainers[index + 1];
    return { ...explainer, plan: plans[explainer.id], next: next && { id: next.id, question: next.question } };
  });
}

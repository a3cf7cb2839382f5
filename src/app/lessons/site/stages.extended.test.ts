import { expect, test } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { parseLesson } from '../format/parse.ts';
import '../format/with-includes.ts';
import { checkGoal } from '../goals/check.ts';
import { withStart } from '../lesson.ts';
import { setUp } from '../run/solve.ts';
import { STAGE_NAMES, hasVisitors, isAtLeast } from './site.ts';

const WORDS = `Ada's "tea": <b>$5</b> & $PRICE # 茶馆 🍵`;

const lessonAt = (stage: string) =>
  parseLesson(
    `
id: stage
title: A stage
site: ${stage}
tasks:
  - ask: Nothing
    goal: { objects: { kind: pods, where: { 'status.conditions[type=Ready].status': 'True' }, every: true } }
  - ask: Nothing
    goal:
      - traffic: { service: site, page: { contains: '{{words}}' } }
      - objects: { kind: service, name: site, where: { 'spec.ports[0].nodePort': '{{port}}' } }
`,
    { builtIn: true },
  );

test.each(STAGE_NAMES.filter((stage) => isAtLeast(stage, 'pod')))('the stage %s runs with any words and port', async (stage) => {
  const lesson = withStart(lessonAt(stage), { words: WORDS, nodePort: 31_234, files: [] });
  const driver = hostDriver();
  await setUp(lesson, driver);
  await driver.update({ type: 'advance', us: 10_000_000, maxMessages: 100_000 });

  expect((await driver.save()).failed ?? []).toEqual([]);
  for (const task of lesson.tasks.slice(0, hasVisitors(stage) ? 2 : 1)) {
    const check = task.kind === 'deed' && (await checkGoal(task.goal, driver, { setupInputs: lesson.before.length, fromPosition: 0 }));
    expect(check).toMatchObject({ holds: true });
  }
});

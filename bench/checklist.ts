// Measures how long a checklist's verdict takes after an outcome, against the action's own CPU time. A student tries a near miss, undoes it
// and applies the solution. A new worker in Chromium gets the page's commands for this without pauses.
import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { CORE_PATH, LESSON_IDS } from '#app/lessons/content/course.ts';
import { parseLesson } from '#app/lessons/format/parse.ts';
import '#app/lessons/format/with-includes.ts';
import type { Command, Reply } from '#protocol/index.ts';
import { withBrowser } from './browser.ts';
import { type SentCommand, recordAttempt, recordSlips } from './checklist-attempt.ts';
import { workerCpuSeconds } from './chromium-worker.ts';
import type { Reading } from './lib.ts';
import { openSimulator } from './rollouts.ts';

const EXERCISE_IDS = LESSON_IDS.filter((id) => /^(?:challenge|puzzle)-/.test(id));

interface Batch {
  readonly purpose: SentCommand['purpose'];
  readonly commands: Command[];
}

interface VerdictTime {
  readonly seconds: number;
  /** Twice the CPU time of the action, and at least a second. */
  readonly allowedSeconds: number;
}

function sendAll(page: Page, commands: readonly Command[]): Promise<void> {
  return page.evaluate(async (text) => {
    for (const command of JSON.parse(text) as readonly Command[]) {
      const reply = (await askWorker(command)) as Reply;
      if (reply.type === 'failure') throw new Error(reply.detail);
    }
  }, JSON.stringify(commands));
}

/** Joins consecutive commands that have one purpose. Each input starts a batch. */
function batchesOf(sent: readonly SentCommand[]): readonly Batch[] {
  const batches: Batch[] = [];
  for (const { command, purpose } of sent) {
    const last = batches.at(-1);
    if (last?.purpose === purpose && command.type !== 'input') last.commands.push(command);
    else batches.push({ purpose, commands: [command] });
  }
  return batches;
}

async function timeVerdicts(browser: Browser, url: string, id: string, record: typeof recordAttempt): Promise<readonly VerdictTime[]> {
  const lesson = parseLesson(readFileSync(`src/app/lessons/content/${id}.yaml`, 'utf8'), { builtIn: true });
  const batches = batchesOf(await record(lesson));
  const page = await openSimulator(browser, url);
  await sendAll(page, [{ type: 'open', config: lesson.config, session: undefined }]);
  const times: VerdictTime[] = [];
  let actionSeconds = 0;
  for (const { purpose, commands } of batches) {
    const seconds = await workerCpuSeconds(browser, () => sendAll(page, commands));
    if (commands[0]?.type === 'input') actionSeconds = 0;
    if (purpose === 'action') actionSeconds += seconds;
    if (purpose === 'verdict') times.push({ seconds, allowedSeconds: Math.max(2 * actionSeconds, 1) });
  }
  await page.close();
  if (times.length === 0) throw new Error(`${id} gave no verdict`);
  return times;
}

/** Returns the largest share of its allowance that a verdict takes. */
function measureVerdicts(name: string, ids: readonly string[], record: typeof recordAttempt): Promise<Reading> {
  return withBrowser(async (browser, url) => {
    const times: VerdictTime[] = [];
    for (const id of ids) times.push(...(await timeVerdicts(browser, url, id, record)));
    const slowest = Math.max(...times.map(({ seconds }) => seconds));
    return {
      value: Math.max(...times.map(({ seconds, allowedSeconds }) => seconds / allowedSeconds)),
      further: [{ name: `${name}: longest time to judge an attempt`, unit: 's CPU', better: 'lower', value: slowest }],
    };
  });
}

export const verdictDelay = (): Promise<Reading> => measureVerdicts('checklist', EXERCISE_IDS, recordAttempt);

export const causeDelay = (): Promise<Reading> => measureVerdicts('slips', CORE_PATH, recordSlips);

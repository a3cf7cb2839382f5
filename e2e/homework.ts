// Shared steps for submitting and grading homework.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { Attempt } from '#app/lessons/homework/attempt.ts';
import { expect } from './support.ts';

interface TextFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

export const fileOf = (name: string, text: string): TextFile => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

export async function openHomework(page: Page): Promise<void> {
  await page.getByTestId('lessons').click();
  await page.getByTestId('lessons-tab-homework').click();
}

/** Clicks a button and returns the file that it downloads. */
export async function downloadWith(page: Page, testId: string): Promise<TextFile> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId(testId).click()]);
  return fileOf(download.suggestedFilename(), await readFile(await download.path(), 'utf8'));
}

/** Downloads the attempt at the open lesson, and leaves the Homework tab open. */
export async function handIn(page: Page, student: string): Promise<TextFile> {
  await page.getByTestId('lesson-more').click();
  await page.getByTestId('lesson-hand-in').click();
  await page.getByTestId('attempt-name').fill(student);
  return downloadWith(page, 'attempt-download');
}

/** Grades a perfect attempt, a copy that claims every task but lacks its last command, and a truncated copy. */
export async function markClass(page: Page, perfect: TextFile, tasks: number): Promise<void> {
  const attempt = JSON.parse(perfect.buffer.toString()) as Attempt;
  const claim = { ...attempt, student: '=Claim', session: { ...attempt.session, inputs: attempt.session.inputs.slice(0, -1) } };
  const files = [perfect, fileOf('claim.json', JSON.stringify(claim)), fileOf('cut.json', perfect.buffer.toString().slice(0, 200))];
  await page.getByTestId('mark-files').setInputFiles(files);
  const row = (name: string) => page.getByTestId('mark-row').filter({ has: page.getByRole('rowheader', { name }) });
  await expect(row(attempt.student).getByTestId('mark-solved')).toHaveText(`${tasks} / ${tasks}`);
  await expect(row('=Claim')).toContainText('but the replay does not reach its goal');
  await expect(row('=Claim').getByTestId('mark-solved')).toHaveText(`${tasks - 1} / ${tasks}`);
  await expect(row('cut.json')).toContainText('damaged');
  const csv = await downloadWith(page, 'mark-csv');
  expect(csv.buffer.toString()).toContain(`"'=Claim","claim.json",${tasks - 1},${tasks},`);
}

/** The actions that a student can take on the page. */
import type { Locator, Page } from '@playwright/test';
import type { FileText } from '#protocol/index.ts';
import { writeFile } from '../world.ts';
import { click, restartCounts, visible, waitUntil, watchPlayback } from './wait.ts';
import { reach } from '../controls.ts';

export interface Step {
  /** Describes the step on the contact sheet. */
  readonly title: string;
  run(page: Page): Promise<void>;
}

export const exactly = (within: Locator, text: string): Locator => within.getByText(text, { exact: true });

/** Clicks controls one after another. A string is a test id. */
export function clicks(title: string, ...controls: readonly (string | ((page: Page) => Locator))[]): Step {
  return {
    title: `Click ${title}`,
    async run(page) {
      for (const control of controls) await click(typeof control === 'string' ? await find(page, control) : control(page));
    },
  };
}

export function fill(testId: string, text: string): Step {
  return { title: `Enter ${text}`, run: async (page) => (await visible(page.getByTestId(testId))).fill(text) };
}

export function choose(testId: string, label: string): Step {
  return {
    title: `Choose ${label}`,
    run: async (page) => {
      const select = await visible(page.getByTestId(testId));
      await select.selectOption({ label });
    },
  };
}

export function pressKey(key: string, testId?: string): Step {
  return {
    title: `Press ${key}`,
    run: async (page) => (testId ? (await visible(page.getByTestId(testId))).press(key) : page.keyboard.press(key)),
  };
}

export function commandButton(command: string): Step {
  return {
    title: `Click ${command}`,
    async run(page) {
      const entries = page.getByTestId('terminal-entry');
      const before = await entries.count();
      await click(exactly(page.getByTestId('lesson'), command));
      await waitUntil(page, `The terminal does not show ${command}`, async () => (await entries.count()) > before);
    },
  };
}

/** Closes the inspector if it lies over the editor and the terminal. */
async function uncoverTools(page: Page): Promise<void> {
  const close = page.locator('[data-tool]').getByTestId('inspector-close');
  if (await close.isVisible()) await close.click();
}

export function typeLine(line: string): Step {
  return {
    title: `Type ${line}`,
    async run(page) {
      if (await page.getByTestId('unfold-editor').isVisible()) await click(page.getByTestId('unfold-editor'));
      await uncoverTools(page);
      const toggle = await visible(page.getByTestId('terminal-toggle'));
      if ((await toggle.getAttribute('aria-pressed')) !== 'true') await click(toggle);
      const prompt = await visible(page.getByTestId('terminal-input'));
      await prompt.fill(line);
      await restartCounts(page);
      await prompt.press('Enter');
    },
  };
}

async function openFile(page: Page, name: string): Promise<void> {
  await uncoverTools(page);
  await click(exactly(page.getByTestId('file-tab'), name));
}

export function editFile({ name, text }: FileText): Step {
  return {
    title: `Edit ${name}`,
    async run(page) {
      await openFile(page, name);
      await page.getByTestId('monaco-editor').locator('.view-lines').waitFor();
      await writeFile(page, text);
    },
  };
}

export function applyFile(name: string): Step {
  return {
    title: `Apply ${name}`,
    async run(page) {
      await openFile(page, name);
      await click(page.getByTestId('apply'));
    },
  };
}

/** Enters an answer, or else the output of a command. */
export function giveAnswer(answer: string | { readonly from: string }): Step {
  return {
    title: `Answer with ${typeof answer === 'string' ? answer : `the output of ${answer.from}`}`,
    async run(page) {
      const text = typeof answer === 'string' ? answer : await outputOf(page, answer.from);
      await fill('lesson-answer', text).run(page);
      await click(page.getByTestId('lesson-check'));
    },
  };
}

async function outputOf(page: Page, command: string): Promise<string> {
  await typeLine(command).run(page);
  await watchPlayback(page);
  const output = await visible(page.getByTestId('terminal-entry').last().locator('pre').last());
  return output.innerText();
}

/** A view that the lesson does not open by itself has its tab in a menu. */
async function find(page: Page, testId: string): Promise<Locator> {
  return testId.startsWith('view-tab-') ? reach(page, testId) : page.getByTestId(testId);
}

/** Drives Firefox over WebDriver BiDi. `$FIREFOX_PATH` names the browser. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { launch } from 'puppeteer-core';
import { type Driver, TIMEOUT_MS, WINDOW_SIZE } from './driver.ts';

export function findFirefox(): string {
  const folders = process.env['PATH']?.split(delimiter) ?? [];
  const candidates = ['firefox-esr', 'firefox'].flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = process.env['FIREFOX_PATH'] ?? candidates.find((path) => existsSync(path));
  if (found === undefined) throw new Error('Firefox was not found. Install firefox-esr, or set FIREFOX_PATH.');
  return found;
}

export async function startFirefox(): Promise<Driver> {
  const browser = await launch({ browser: 'firefox', executablePath: findFirefox(), defaultViewport: WINDOW_SIZE, timeout: TIMEOUT_MS });
  const page = await browser.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  page.setDefaultTimeout(TIMEOUT_MS);
  // Leaving a page interrupts its downloads, which is no fault of the page.
  const navigate = async (go: () => Promise<unknown>): Promise<void> => {
    const count = errors.length;
    await go();
    errors.length = count;
  };
  return {
    version: await browser.version(),
    errors: () => Promise.resolve(errors),
    open: (url) => navigate(() => page.goto(url)),
    reload: () => navigate(() => page.reload()),
    evaluate: (script, argument) => page.evaluate(script, argument),
    click: (selector) => page.click(selector),
    type: (text) => page.keyboard.type(text),
    press: (key) => page.keyboard.press(key),
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  };
}

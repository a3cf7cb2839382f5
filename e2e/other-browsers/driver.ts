/** The browser interface that the journey uses, and the waits that are built on it. */
import { setTimeout } from 'node:timers/promises';

/** Generous, because it should catch hangs and not slow runs. */
export const TIMEOUT_MS = 240_000;
const POLL_MS = 100;

export const WINDOW_SIZE = { width: 1440, height: 900 };

export interface Driver {
  readonly version: string;
  /** The page's uncaught and logged errors so far. */
  readonly errors: () => Promise<readonly string[]>;
  readonly open: (url: string) => Promise<unknown>;
  readonly reload: () => Promise<unknown>;
  /** Runs a function in the page. It cannot use variables from outside. */
  readonly evaluate: <T>(script: (argument: string) => T, argument: string) => Promise<T>;
  readonly click: (selector: string) => Promise<unknown>;
  readonly type: (text: string) => Promise<unknown>;
  readonly press: (key: 'Enter' | 'Escape') => Promise<unknown>;
  readonly screenshot: () => Promise<Uint8Array>;
  readonly close: () => Promise<void>;
}

/** Polls from outside, because Puppeteer's own waits call `Function()` in the page, which the page's policy forbids. */
export async function waitUntil(what: string, holds: () => Promise<boolean>): Promise<void> {
  const deadlineMs = Date.now() + TIMEOUT_MS;
  while (!(await holds())) {
    if (Date.now() > deadlineMs) throw new Error(`Timed out waiting for ${what}`);
    await setTimeout(POLL_MS);
  }
}

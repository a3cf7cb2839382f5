import type { Page } from '@playwright/test';

/** Holds back the files that match, until the returned function is called. */
export async function holdBack(page: Page, pattern: RegExp | ((url: URL) => boolean)): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(pattern, (route) => released.then(() => route.fallback()));
  return release;
}

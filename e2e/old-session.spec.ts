import type { Page } from '@playwright/test';
import { decodeSession, encodeSession } from '#app/state/share.ts';
import type { SavedSession } from '#protocol/index.ts';
import { expect, expectAccessible, expectStored, test } from './support.ts';
import { applyAndRun, openMessages, openWorld, pause, playheadSaved, pods } from './world.ts';

/** Opens a link in the same tab. Goes through about:blank, because changing only the fragment would not reload the page. */
async function follow(page: Page, session: SavedSession): Promise<void> {
  await page.goto('about:blank');
  await openWorld(page, `?level=messages#s=${encodeSession(session)}`);
}

function sessionIn(address: string): SavedSession {
  const session = decodeSession(new URL(address).hash.slice('#s='.length));
  if (typeof session === 'string') throw new Error(`the link is no session: ${session}`);
  return session;
}

/** Stores a session as the one that a new tab resumes. */
function store(page: Page, session: SavedSession): Promise<void> {
  return page.evaluate(
    (kept) =>
      new Promise<void>((resolve) => {
        const opening = indexedDB.open('wheelhouse');
        opening.onsuccess = () => {
          const writing = opening.result.transaction('sessions', 'readwrite');
          writing.objectStore('sessions').put(kept, 'current');
          writing.oncomplete = () => resolve();
        };
      }),
    session,
  );
}

test('a session of another simulator says that it may differ, and one that cannot be replayed costs nothing', async ({ page, context }) => {
  await openMessages(page);
  await applyAndRun(page, 3);
  await pause(page);
  // The page returns to this cluster when a link cannot be replayed.
  await playheadSaved(page);
  await page.getByTestId('share').click();
  const saved = sessionIn(await page.getByTestId('share-address').inputValue());
  const notice = page.getByTestId('notice');

  await follow(page, saved);
  await expect(pods(page, 'Running')).toHaveCount(3);
  await expect(notice).toHaveCount(0);

  // Pretend that the saving simulator sent fewer messages during boot.
  await follow(page, { ...saved, inputs: saved.inputs.map((given) => ({ ...given, position: given.position - 7 })) });
  await expect(pods(page, 'Running')).toHaveCount(3);
  await expect(notice).toHaveCount(0);

  // Pretend that the saving simulator gave the pods different names.
  await follow(page, { ...saved, config: { ...saved.config, seed: 2 } });
  await expect(notice).toContainText('The simulator has changed since this cluster was saved');
  await expect(pods(page, 'Running')).toHaveCount(3);
  await expectAccessible(page, '[data-testid="notice"]');

  const impossible = { ...saved, config: { ...saved.config, options: { 'etcd.members': '7' } } };
  await follow(page, impossible);
  await expect(notice).toContainText('cannot replay the cluster in this link');
  await expect(pods(page, 'Running')).toHaveCount(3);

  await store(page, impossible);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await context.clock.install();
  const tab = await context.newPage();
  await openMessages(tab);

  // Start any delayed save. The worker answers in order, so it has answered that save once the link is there.
  await tab.clock.fastForward('01:00');
  await tab.getByTestId('share').click();
  await expect(tab.getByTestId('share-address')).toHaveValue(/#s=/);
  await expectStored(tab, '"etcd.members":"7"');

  await tab.reload();
  await expect(tab.getByTestId('notice')).toContainText('cannot replay your saved cluster');
  await tab.getByRole('button', { name: 'Copy its link' }).click();
  await expect(tab.getByTestId('notice')).toContainText('Copied');
  expect(sessionIn(await tab.evaluate(() => navigator.clipboard.readText()))).toMatchObject({
    config: impossible.config,
    inputs: saved.inputs,
  });
  await applyAndRun(tab, 3);
});

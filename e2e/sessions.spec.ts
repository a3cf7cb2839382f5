import { steps, test } from './journey.ts';
import { expect, expectStored } from './support.ts';
import { openMessages, openWorld, pause, playheadSaved, pods, setSpeed } from './world.ts';

test(
  'a session across reloads, tabs and links',
  steps({
    'a reload during playback returns to the playhead': async (page) => {
      await openMessages(page);
      await setSpeed(page, 'beats 8');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('created');
      const clock = page.getByTestId('clock');
      await expect(clock).not.toHaveText((await clock.textContent()) ?? '');
      const before = (await clock.textContent()) ?? '';
      await page.reload();
      await expect(page.getByTestId('node-node-3')).toHaveAttribute('data-state', 'ready');
      await expect(clock).not.toHaveText('0:00.000');
      expect((await clock.textContent()) ?? '').toMatch(/^0:\d\d\.\d{3}$/);
      expect(Number(((await clock.textContent()) ?? '').slice(2))).toBeGreaterThanOrEqual(Number(before.slice(2)));
      await setSpeed(page, 'beats 256');
      await pause(page);
      await page.getByTestId('play').click();
      await expect(pods(page, 'Running')).toHaveCount(3);
      await pause(page);
      await playheadSaved(page);
    },
    'a duplicated tab continues from the first one, and a reload finds each its own session': async (page) => {
      const stored = await page.evaluate(() => Object.fromEntries(Object.entries(sessionStorage)));
      const copy = await page.context().newPage();
      await copy.addInitScript((entries) => {
        if (sessionStorage.length === 0) Object.assign(sessionStorage, entries);
      }, stored);
      await openMessages(copy);
      await expect(pods(copy, 'Running')).toHaveCount(3);
      await copy.getByTestId('undo').click();
      await expect(pods(copy, 'Running')).toHaveCount(0);
      await page.reload();
      await expect(pods(page, 'Running')).toHaveCount(3);
      await copy.reload();
      await expect(pods(copy, 'Running')).toHaveCount(0);
      await copy.close();
    },
    'a link opens the session elsewhere, and replaces no session while it is only viewed': async (page) => {
      await page.getByTestId('share').click();
      const address = await page.getByTestId('share-address').inputValue();
      await page.keyboard.press('Escape');
      await page.getByTestId('undo').click();
      await expect(pods(page, 'Running')).toHaveCount(0);
      const linked = await page.context().newPage();
      await linked.goto(address);
      await expect(pods(linked, 'Running')).toHaveCount(3);
      await expectStored(linked, await linked.evaluate(() => sessionStorage.getItem('wheelhouse.tab') ?? 'no key'));
      await linked.reload();
      await expect(pods(linked, 'Running')).toHaveCount(3);
      await linked.close();
      const fresh = await page.context().newPage();
      await openWorld(fresh);
      await expect(pods(fresh, 'Running')).toHaveCount(0);
      await fresh.close();
    },
  }),
);

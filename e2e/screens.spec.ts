import type { Locator, Page } from '@playwright/test';
import { revealed } from './cards.ts';
import { steps, test } from './journey.ts';
import { expect, expectAccessible, openPage, settled } from './support.ts';
import { applyAndPause, applyAndRun, moved, openMessages, pause, pods, resetCluster, setSpeed, writeFile } from './world.ts';

/** Returns the smallest on-screen font size of the visible text on the stage. */
async function smallestLetters(page: Page): Promise<number> {
  return page.getByTestId('stage').evaluate((stage) => {
    const zoom = new DOMMatrix(getComputedStyle(stage.querySelector('.react-flow__viewport') as Element).transform).a;
    const sizes = [...stage.querySelectorAll('.react-flow__node *')]
      .filter((each) => each.childNodes.length === 1 && each.firstChild?.nodeType === Node.TEXT_NODE)
      .map((each) => Number.parseFloat(getComputedStyle(each).fontSize) * zoom);
    return Math.min(...sizes);
  });
}

/** Returns the transport's controls that overflow it or are covered. */
async function coveredControls(page: Page): Promise<readonly string[]> {
  return page
    .getByRole('toolbar')
    .locator('button, select')
    .evaluateAll((controls) =>
      controls
        .filter((control) => {
          const { left, top, width, height } = control.getBoundingClientRect();
          const above = document.elementFromPoint(left + width - 2, top + height / 2);
          return !control.contains(above);
        })
        .map((control) => control.getAttribute('data-testid') ?? ''),
    );
}

/** The text of cards that a parked message covers. */
async function coveredText(page: Page): Promise<readonly string[]> {
  return page.getByTestId('parked-message').evaluateAll((capsules) =>
    capsules.flatMap((capsule) => {
      const box = capsule.getBoundingClientRect();
      const texts = [...document.querySelectorAll('[data-testid=stage] .react-flow__node *')].filter(
        (each) => each.childNodes.length === 1 && each.firstChild?.nodeType === Node.TEXT_NODE,
      );
      return texts
        .filter((each) => {
          const range = document.createRange();
          range.selectNodeContents(each);
          const letters = range.getBoundingClientRect();
          return (
            Math.min(box.right, letters.right) - Math.max(box.left, letters.left) > 1 &&
            Math.min(box.bottom, letters.bottom) - Math.max(box.top, letters.top) > 3
          );
        })
        .map((each) => `${capsule.textContent ?? ''} over ${each.textContent ?? ''}`);
    }),
  );
}

async function expectLegible(page: Page, smallestPx: number): Promise<void> {
  await expect.poll(() => smallestLetters(page)).toBeGreaterThanOrEqual(smallestPx);
  await expect.poll(() => coveredControls(page)).toEqual([]);
  await page.getByTestId('component-kube-scheduler').getByRole('button').first().click();
  await expect(page.getByTestId('inspector')).toBeVisible();
  await settled(page);
  await expect.poll(() => coveredControls(page)).toEqual([]);
  await expectAccessible(page);
}

/** The inspector opens at once, covers no node, and leaves the node in place for the second click of a double click. */
async function expectRoomForInspector(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await settled(page);
  const head = page.getByTestId('node-node-3').getByRole('button').first();
  const box = await head.boundingBox();
  await head.click({ position: { x: (box?.width ?? 0) - 20, y: 10 } });
  await expect(page.getByTestId('inspector')).toContainText('node-3');
  // The view makes room only after the time for a second click has passed.
  await expect(async () => {
    const [card, inspector] = await Promise.all(['node-node-3', 'panel-inspector'].map((id) => page.getByTestId(id).boundingBox()));
    expect((card?.x ?? 0) + (card?.width ?? 9_999)).toBeLessThanOrEqual(inspector?.x ?? 0);
  }).toPass({ timeout: 30_000 });
  await settled(page);
  const node = await page.getByTestId('node-node-3').boundingBox();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('unfold-editor')).toHaveCount(0);
  await settled(page);
  await head.dblclick({ position: { x: (box?.width ?? 0) - 20, y: 10 }, delay: 60, modifiers: ['Shift'] });
  await expect.poll(async () => (await page.getByTestId('node-node-3').boundingBox())?.height).toBeGreaterThan((node?.height ?? 0) * 1.3);
  await expect(page.getByTestId('inspector')).toContainText('node-3');
  await page.keyboard.press('Escape');
  await page.getByTestId('zoom-fit').click();
}

test(
  'nothing is too small, cut or covered',
  steps({
    'on a laptop': async (page) => {
      await openMessages(page);
      await expectLegible(page, 11.9);
      await expect(page.getByTestId('clock')).toBeVisible();
      await expectRoomForInspector(page);
    },
    'focus behind the inspector does not scroll the panels': async (page) => {
      await page.getByTestId('node-node-1').getByRole('button').first().click();
      await expect(page.getByTestId('inspector')).toBeVisible();
      await (
        await revealed(page, 'open-scheduling-card')
      ).evaluate((button) => {
        button.scrollIntoView();
        button.focus();
      });
      expect(
        await page.evaluate(
          () =>
            [...document.querySelectorAll('[data-group], [data-panel], [data-panel] > div')].filter(
              (each) => each.scrollLeft !== 0 || each.scrollTop !== 0,
            ).length,
        ),
      ).toBe(0);
      await page.keyboard.press('Escape');
    },
    'on a small laptop': async (page) => {
      await page.setViewportSize({ width: 1024, height: 768 });
      await expectLegible(page, 11.9);
      await expect(page.getByTestId('clock')).toBeVisible();
      await expectRoomForInspector(page);
    },
    'on a projector': async (page) => {
      await page.setViewportSize({ width: 1920, height: 1080 });
      await page.getByTestId('presenter').click();
      await expectLegible(page, 16.5);
    },
  }),
);

async function expectAllInView(page: Page, count: number, last: Locator): Promise<void> {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openPage(page, `?level=messages&nodes=${count}`);
  await expect(page.getByTestId('stage')).toContainText(`zone-c · ${count / 3}`, { timeout: 120_000 });
  await expect(last).toBeInViewport({ ratio: 0.999 });
  await expect.poll(() => smallestLetters(page)).toBeGreaterThanOrEqual(11.9);
}

test(
  '30 nodes',
  steps({
    'all are in view and legible on a small laptop': async (page) => {
      await expectAllInView(page, 30, page.getByTestId('node-node-30'));
    },
    'zooming in shows the parts of a node, then the contents of its pods': async (page) => {
      await page.setViewportSize({ width: 1440, height: 900 });
      const tile = page.getByTestId('node-node-15');
      await expect(tile).toHaveAttribute('data-state', 'ready', { timeout: 60_000 });
      await expect(tile.getByTestId('part-kubelet/node-15')).toHaveCount(0);
      await applyAndRun(page, 3);
      await pause(page);
      const full = page
        .getByTestId('stage')
        .locator('section[data-testid^="node-"]')
        .filter({ has: page.locator('[data-phase=Running]') })
        .first();
      const name = await full.getAttribute('data-testid');
      await page
        .getByTestId(name ?? '')
        .getByRole('button')
        .first()
        .dblclick({ modifiers: ['Shift'] });
      await expect(page.getByTestId(name ?? '').locator('[data-testid^="part-kubelet"]')).toBeVisible();
      await expect(page.getByTestId(name ?? '').getByTestId('sandbox-container')).toContainText('running');
      await page.getByTestId('zoom-fit').click();
      await expect(tile.getByTestId('part-kubelet/node-15')).toHaveCount(0);
    },
  }),
);

test('300 nodes are all in view and legible on a small laptop', async ({ page }) => {
  await expectAllInView(page, 300, page.getByTestId('stage').getByRole('img', { name: /300/ }));
});

test('in a low window the timeline starts collapsed so that every node is visible, and stays open once opened', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openMessages(page);
  await expect(page.getByTestId('node-node-3')).toBeInViewport({ ratio: 1 });
  await expect.poll(() => smallestLetters(page)).toBeGreaterThanOrEqual(11.9);
  await page.getByRole('button', { name: 'Expand the timeline' }).click();
  await openMessages(page);
  await expect(page.getByRole('button', { name: 'Collapse the timeline' })).toBeVisible();
});

const TWENTY_PODS = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 20
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}
`;

test('the scheduler counts the pending pods that its card has no room for', async ({ page }) => {
  await openPage(page, '?level=messages&nodes=0');
  await writeFile(page, TWENTY_PODS);
  await setSpeed(page, 'beats 256');
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.getByTestId('apply').click();
  const tray = page.getByTestId('pending-pods');
  await expect(tray).toHaveAccessibleName(/20/);
  await expect(tray.getByText(`+${20 - (await tray.getByRole('button').count())}`)).toBeInViewport({ ratio: 1 });
});

async function expectTextUncovered(page: Page): Promise<void> {
  for (let step = 0; step < 25; step++) {
    await moved(page, () => page.getByTestId('step').click());
    expect(await coveredText(page), `step ${step}`).toEqual([]);
  }
}

test(
  'parked messages cover no text',
  steps({
    'on a laptop': async (page) => {
      await openMessages(page);
      await applyAndPause(page);
      await expectTextUncovered(page);
    },
    'with reduced motion they are shown too': async (page) => {
      await resetCluster(page);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await applyAndPause(page);
      await page.getByTestId('step').click();
      await expect(page.getByTestId('parked-message').first()).toBeVisible();
    },
    'on a small laptop': async (page) => {
      await page.setViewportSize({ width: 1024, height: 768 });
      await settled(page);
      await expectTextUncovered(page);
    },
  }),
);

test(
  'pods on the stage',
  steps({
    'the first apply is one keystroke away, and the keyboard finds and opens objects': async (page) => {
      await openMessages(page);
      await setSpeed(page, 'beats 256');
      await page.getByTestId('stage').click({ position: { x: 5, y: 5 } });
      await page.keyboard.press('ControlOrMeta+Enter');
      await expect(pods(page, 'Running')).toHaveCount(3);
      await page.keyboard.press('ControlOrMeta+K');
      await expect(page.getByTestId('search-input')).toBeFocused();
      await page.keyboard.type('deploy web');
      await expect(page.getByTestId('search-row')).toHaveCount(1);
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('inspector')).toContainText('web');
      await expect(page.getByTestId('search-dialog')).toHaveCount(0);
      // The requested element has the keyboard focus.
      await page.keyboard.press('Tab');
      await expect(page.getByTestId('inspector').locator(':focus')).toHaveCount(1);
      await page.keyboard.press('Escape');
    },
    'an unschedulable pod waits at the scheduler and says why': async (page) => {
      await writeFile(
        page,
        'apiVersion: v1\nkind: Pod\nmetadata: {name: huge}\nspec:\n  containers:\n    - {name: c, image: nginx, resources: {requests: {cpu: "64"}}}\n',
      );
      await page.getByTestId('apply').click();
      const pod = page.getByTestId('pending-pods').getByTestId('pod-huge');
      await expect(pod).toBeVisible();
      await pause(page);
      await pod.hover();
      await expect(pod).toHaveAttribute('title', /3 Insufficient cpu/);
    },
    'zoomed in, a pod shows its sandbox, containers and volumes': async (page) => {
      await page
        .getByTestId('node-node-2')
        .getByRole('button')
        .first()
        .dblclick({ modifiers: ['Shift'] });
      const inside = page.getByTestId('node-node-2').locator('[data-testid^="pod-"]').first();
      await expect(inside.getByTestId('sandbox')).toContainText(/pause\s*10\.244\./);
      await expect(inside.getByTestId('sandbox-container')).toContainText('running');
      await expect(inside.getByTestId('sandbox-volume').first()).toContainText('mounted');
    },
  }),
);

test('presenter mode on a small screen gives the room to the stage and the narration, and returns it', async ({ page }) => {
  // Set the speed through storage, because the small toolbar has no speed field.
  await page.evaluate(() => sessionStorage.setItem('wheelhouse.pace', 'beats 8'));
  await page.setViewportSize({ width: 1024, height: 768 });
  await openMessages(page, '?presenter=on');
  await expect(page.getByTestId('unfold-editor')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(pods(page, 'Pending').or(pods(page, 'Creating')).first()).toBeVisible({ timeout: 60_000 });
  await pause(page);
  await page.getByTestId('component-kube-apiserver').getByRole('button').first().click();
  await expect(page.getByTestId('recent-messages')).toContainText('POST pods');
  await settled(page);
  expect((await page.getByTestId('narrator').boundingBox())?.width).toBeGreaterThan(200);
  await expect.poll(() => coveredControls(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByTestId('presenter').click();
  await expect(page.getByTestId('unfold-editor')).toHaveCount(0);
});

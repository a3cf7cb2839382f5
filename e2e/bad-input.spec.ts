import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { chooseItem, expect, expectAccessible, expectStored } from './support.ts';
import { applyAndRun, openLessonAt, openMessages, openWorld, pods, setSpeed, worldWorker, writeFile } from './world.ts';

const GOOD = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  a: b\n';

async function applied(page: Page, text: string): Promise<void> {
  await writeFile(page, text);
  await page.getByTestId('apply').click();
}

/** Checks that an ordinary file can still be applied after bad input. */
async function expectAlive(page: Page): Promise<void> {
  await applied(page, GOOD);
  await expect(page.getByTestId('answer')).toContainText(/configmap\/settings (created|unchanged)/);
  await expect(page.getByTestId('session-failed')).toHaveCount(0);
}

const REFUSED: readonly { readonly name: string; readonly text: string; readonly says: readonly string[] }[] = [
  {
    name: 'an unknown kind',
    text: 'apiVersion: apps/v1\nkind: Deploiment\nmetadata:\n  name: web\n',
    says: ['no matches for kind "Deploiment" in version "apps/v1"'],
  },
  { name: 'an unknown field', text: `${GOOD}dato: {}\n`, says: ['unknown field "dato"', '7'] },
  {
    name: 'an invalid object',
    says: ['spec.containers', 'Required value'],
    text: 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: Not_Valid\nspec:\n  containers: []\n',
  },
  {
    name: 'a field of the wrong type',
    says: ['spec.replicas', '6'],
    text: 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: three\n  selector: {matchLabels: {a: b}}\n  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}\n',
  },
  { name: 'binary', text: `\u0000\u0001\u0002PNG\u0007${'\u001f\u007f'.repeat(50)}`, says: ['error'] },
  {
    name: 'an alias bomb',
    text: `${GOOD}${['a: &a [x,x,x,x,x,x,x,x,x]', ...'bcdefghi'.split('').map((name, i) => `${name}: &${name} [${Array.from({ length: 9 }, () => `*${'abcdefgh'[i] ?? ''}`).join(',')}]`)].join('\n')}\n`,
    says: ['excessive aliasing'],
  },
];

/** Builds a manifest of ConfigMaps that ends with an unknown kind. src/worker/session/bulk-input.extended.test.ts applies 10,000. */
const manyDocuments = (name: string, count: number): string =>
  Array.from({ length: count }, (_, i) =>
    i === count - 1
      ? 'apiVersion: v1\nkind: Nothing\nmetadata: {name: last}'
      : `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}${i}}`,
  ).join('\n---\n');

test(
  'bad and long files are answered, and the page keeps working',
  steps({
    'a long file shows its progress, and one click skips to its end': async (page) => {
      await openMessages(page);
      await applied(page, manyDocuments('c', 300));
      await expect(page.getByTestId('apply-progress')).toHaveText(/^\d+ of 299 applied$/);
      await page.getByTestId('hurry').click();
      // The page stays responsive while the worker is busy.
      await chooseItem(page, 'search');
      await expect(page.getByTestId('search-dialog')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(page.getByTestId('answer')).toContainText('no matches for kind "Nothing"');
    },
    'many errors are counted, and the first ones link to their lines': async (page) => {
      await setSpeed(page, 'beats 256');
      await applied(page, manyDocuments('Not_valid_', 100));
      await expect(page.getByTestId('answer')).toContainText('60 more');
      await expect(page.getByTestId('answer-problem')).toHaveCount(40);
      await page.getByTestId('answer-problem').nth(1).getByRole('button').click();
      await expect(page.getByTestId('monaco-editor')).toContainText('Not_valid_1');
    },
    'an extra dash in a Service that exists is an ordinary error with a fix': async (page) => {
      const service = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  type: NodePort\n  ports:\n  - port: 80\n';
      await applied(page, service);
      await expect(page.getByTestId('answer')).toContainText('service/web created');
      await applied(page, `${service}  - nodePort: 30080\n`);
      await expect(page.getByTestId('answer')).toContainText('does not contain declared merge key: port');
      await expect(page.getByTestId('answer-advice')).toContainText('The dash before nodePort');
      await page.getByTestId('answer-advice').getByRole('button', { name: 'Fix' }).click();
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('service/web configured');
    },
    'a Service with the address of another cluster is told the range, and has a fix': async (page) => {
      const header = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: menu\nspec:\n';
      await applied(page, `${header}  clusterIP: 10.105.31.7\n  ports:\n  - port: 80\n`);
      await expect(page.getByTestId('answer-advice')).toContainText('picks one from 10.96.0.0/16.');
      await page.getByTestId('answer-advice').getByRole('button', { name: 'Fix' }).click();
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('service/menu created');
    },
    'an accepted file that loses an object gets advice': async (page) => {
      await applied(page, GOOD.replace('settings', 'lost') + GOOD);
      await expect(page.getByTestId('answer-advice')).toContainText('Another object begins on line 7');
      await expectAccessible(page, '[data-testid=answer]');
      await page.getByTestId('answer-advice').getByRole('button', { name: 'Fix' }).click();
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('configmap/lost created');
    },
    'each kind of error names its place': async (page) => {
      for (const { name, text, says } of REFUSED) {
        await test.step(name, async () => {
          await applied(page, text);
          for (const each of says) await expect(page.getByTestId('answer')).toContainText(each);
        });
      }
      await expectAlive(page);
    },
    'the terminal offers a corrected line, and does not run it': async (page) => {
      await page.getByRole('button', { name: 'Terminal' }).click();
      const prompt = page.getByTestId('terminal-input');
      const entry = page.getByTestId('terminal-entry').last();
      await prompt.fill('$ kubectl get configmap "setings”');
      for (const corrected of ['kubectl get configmap "setings"', 'kubectl get configmap "settings"']) {
        await prompt.press('Enter');
        await entry.getByRole('button', { name: 'Fix' }).click();
        await expect(prompt).toHaveValue(corrected);
        await expect(prompt).toBeFocused();
      }
      await expect(entry).toContainText('(NotFound)');
      await expectAccessible(page, '[data-testid=terminal]');
    },
  }),
);

const pod = (name: string, more = ''): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n    - name: server\n      image: nginx:1.27\n${more}`;
const NO_PODS = 'apiVersion: v1\nkind: ResourceQuota\nmetadata:\n  name: none\nspec:\n  hard:\n    pods: "0"\n';

test('a lesson explains a refused file before its story has ended, and the editor stays in its place', async ({ page }) => {
  const because = page.getByTestId('verdict-because');
  const editorTop = async (): Promise<number | undefined> => (await page.getByTestId('panel-editor').boundingBox())?.y;
  await page.setViewportSize({ width: 1366, height: 768 });
  await openLessonAt(page, '?lesson=first-pod&lang=en');
  await setSpeed(page, 'beats 256');
  const top = await editorTop();
  await applied(page, NO_PODS);
  await expect(page.getByTestId('narrator')).toHaveAttribute('data-result');
  await setSpeed(page, 'beats 0.25');

  for (const [text, says] of [
    [pod('小明'), 'lower-case letters'],
    [pod('hello', '      comand: [nginx]\n'), 'command'],
    [pod('hello', '      ports: 80\n'), 'is a list'],
    [pod('hello', '   ports: []\n'), 'indentation'],
    [pod('hello'), 'quota'],
  ] as const) {
    await applied(page, text);
    await expect(because).toContainText(says, { ignoreCase: true });
    await expect(because).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('play')).toHaveAttribute('data-playing');
    expect(await editorTop()).toBe(top);
  }

  await page.getByTestId('play').click();
  await expect(page.getByTestId('play')).not.toHaveAttribute('data-playing');
  await expect(because).toBeVisible();
});

test('a paste of 5 MB is kept whole and answered', async ({ page }) => {
  await openMessages(page);
  await setSpeed(page, 'beats 256');
  const text = `${GOOD}  big: "${'x'.repeat(5_000_000)}"\n`;
  await applied(page, text);
  await expect(page.getByTestId('answer')).toContainText(/Too long|too large|Invalid/i, { timeout: 60_000 });
  await expectStored(page, 'x'.repeat(1_000));
  await openMessages(page);
  await expect(page.getByTestId('large-file')).toBeVisible();
  await expectAlive(page);
  await expect(pods(page, 'Running')).toHaveCount(0);
});

test.describe('with a bug in the simulator', () => {
  test.use({ expectedErrors: ['injected bug'] });

  test('only the action that runs into it is undone', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await openWorld(page);
    await applyAndRun(page, 3);
    const worker = await worldWorker(page);
    await worker.evaluate(() => {
      const { entries } = Object;
      Object.entries = (object: object) => {
        if (Object.hasOwn(object, 'poison')) throw new Error('injected bug');
        return entries(object);
      };
    });
    await setSpeed(page, 'beats 1');
    await applied(page, `${GOOD}  poison: b\n`);
    const banner = page.getByTestId('internal-error');
    await expect(banner).toContainText(/bug in Wheelhouse.*kubectl apply.*was undone/);
    await expect(page.getByTestId('monaco-editor')).toContainText('poison');
    await expect(pods(page, 'Running')).toHaveCount(3);
    await expectAccessible(page, '[data-testid="internal-error"]');
    await banner.getByRole('button', { name: 'Copy the report' }).click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/injected bug.*poison: b/s);
    await page.getByRole('button', { name: 'Terminal' }).click();
    await page.getByTestId('terminal-input').fill('kubectl create configmap served --from-literal=poison=b');
    await page.keyboard.press('Enter');
    // This time the exception is in the API server, which refuses the request.
    await expect(banner).toContainText('could not be completed');
    await page.getByTestId('terminal-close').click();
    await expectAlive(page);
  });
});

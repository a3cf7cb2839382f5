import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { FILE_END_KEY, chooseItem, expect, expectAccessible } from './support.ts';
import { applyAndRun, openMessages, openWorld, pause, pods, setSpeed, writeFile } from './world.ts';

const deployment = (replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - {name: nginx, image: "nginx:1.27"}
`;

/** Hovers over a word of the file until its explanation shows. */
async function hoverWord(page: Page, word: string, text: string | RegExp = /\S/): Promise<void> {
  const letters = page.getByTestId('monaco-editor').locator('.view-line span', { hasText: word }).last();
  await expect(async () => {
    await page.mouse.move(5, 5);
    await expect(page.locator('.monaco-hover').filter({ hasText: /\S/, visible: true })).toHaveCount(0);
    await letters.hover();
    await expect(page.locator('.monaco-hover').filter({ hasText: text }).first()).toBeVisible({ timeout: 3_000 });
  }).toPass({ timeout: 40_000 });
}

async function expectHelp(page: Page, text: string): Promise<void> {
  await writeFile(page, deployment(3));
  await hoverWord(page, 'replicas');
  await expect(page.locator('.monaco-hover').filter({ hasText: text }).first()).toBeVisible();
  await writeFile(page, 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: one\nspec:\n  ');
  await page.keyboard.press(FILE_END_KEY);
  await page.keyboard.type('cont');
  await page.keyboard.press('Control+Space');
  await expect(page.locator('.suggest-widget')).toContainText('containers');
  await page.keyboard.press('Escape');
}

test(
  'writing and applying built-in kinds',
  steps({
    'a dry run stores nothing, and the diff shows what an apply would change': async (page) => {
      await openMessages(page);
      await setSpeed(page, 'beats 256');
      await chooseItem(page, 'dry-run', 'apply-menu');
      await expect(page.getByTestId('answer')).toContainText('deployment.apps/web created (server dry run)');
      await expect(page.getByTestId('undo')).toHaveCount(0);
      await applyAndRun(page, 3);
      await pause(page);
      await chooseItem(page, 'diff', 'apply-menu');
      const dialog = page.getByTestId('diff-dialog');
      await expect(dialog).toContainText('No difference');
      await page.keyboard.press('Escape');
      await writeFile(page, deployment(5));
      await chooseItem(page, 'diff', 'apply-menu');
      await expect(dialog).toContainText('replicas: 3');
      await expect(dialog).toContainText('replicas: 5');
      await expectAccessible(page, '[data-testid=diff-dialog]');
      await page.getByTestId('diff-apply').click();
      await expect(page.getByTestId('answer')).toContainText('deployment.apps/web configured');
      await expect(pods(page, 'Running')).toHaveCount(5, { timeout: 60_000 });
    },
    'fields are explained and completed': async (page) => {
      await expectHelp(page, 'How many pods should run');
    },
    'unknown fields and validation errors are marked on their lines': async (page) => {
      const marks = page.getByTestId('monaco-editor').locator('.squiggly-error, .squiggly-warning');
      await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndato: {}\n');
      await expect(marks.first()).toBeVisible();
      // This passes the schema; only the API server rejects it.
      await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: Not_Valid\ndata: {a: b}\n');
      await expect(marks).toHaveCount(0);
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-problem')).toContainText('metadata.name');
      await expect(page.getByTestId('answer-problem').getByRole('button')).toHaveText('Line 4');
      await expect(marks.first()).toBeVisible();
      const lines = page.getByTestId('monaco-editor').locator('.view-line');
      const [mark, line] = [await marks.first().boundingBox(), await lines.filter({ hasText: 'Not_Valid' }).boundingBox()];
      expect(Math.abs((mark?.y ?? 0) - (line?.y ?? 99))).toBeLessThan(12);
      // Fixing the line removes the marker.
      await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: valid\ndata: {a: b}\n');
      await expect(marks).toHaveCount(0);
    },
    'a full-width colon is explained, and fixed with one click': async (page) => {
      await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata：\n  name: settings\n');
      await page.getByTestId('apply').click();
      const advice = page.getByTestId('answer-advice');
      await expect(advice).toContainText('Line 3 has a full-width “：”');
      await expectAccessible(page, '[data-testid=answer]');
      await advice.getByRole('button', { name: 'Fix' }).click();
      await expect(advice).toBeHidden();
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-line')).toHaveText('configmap/settings created');
    },
    'a misspelled field gets a suggestion while typing and after an apply, and is fixed with one click': async (page) => {
      const text = page.getByTestId('monaco-editor');
      await writeFile(page, deployment(1).replaceAll('web', 'shop').replace('replicas', 'replcias').replace('containers', 'contianers'));
      const meant = /Did you mean replicas instead of replcias\?.*Fix/s;
      await hoverWord(page, 'replcias', meant);
      await page.locator('.monaco-hover').filter({ hasText: meant }).first().getByText('Fix', { exact: true }).click();
      await expect(text).toContainText('replicas: 1');
      await page.keyboard.press('ControlOrMeta+Z');
      await expect(text).toContainText('replcias: 1');

      await page.getByTestId('apply').click();
      const advice = page.getByTestId('answer-advice');
      await expect(advice).toContainText([/replicas instead of replcias/, /containers instead of contianers/]);
      await expectAccessible(page, '[data-testid=answer]');
      // The other error stays until it is fixed too.
      await advice.first().getByRole('button', { name: 'Fix' }).click();
      await expect(advice).toHaveCount(1);
      await advice.getByRole('button', { name: 'Fix' }).click();
      await expect(page.getByTestId('answer')).toBeHidden();
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-line')).toHaveText('deployment.apps/shop created');
    },
    'several documents are applied in order, and each is answered': async (page) => {
      await writeFile(
        page,
        `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: colours}\ndata: {a: b}\n---\n${deployment(1).replaceAll('web', 'blog')}---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n`,
      );
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-line')).toHaveText([
        'configmap/colours created',
        'deployment.apps/blog created',
        'service/web created',
      ]);
    },
  }),
);

test('fields are explained and completed in Chinese', async ({ page }) => {
  await openWorld(page, '?lang=zh-CN');
  await expectHelp(page, '应该运行多少个 Pod');
});

const definition = (more = ''): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: courses.school.example}
spec:
  group: school.example
  scope: Namespaced
  names: {plural: courses, singular: course, kind: Course}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                seats: {type: integer, minimum: 1, description: How many people may come.}
                level: {type: string, enum: [beginner, advanced]}
${more}`;
const course = (spec: string, version = 'v1'): string =>
  `apiVersion: school.example/${version}\nkind: Course\nmetadata: {name: sailing}\nspec:\n  ${spec}\n`;

test(
  'writing and applying custom kinds',
  steps({
    'a custom kind is known while its definition is in the file or in the cluster': async (page) => {
      await openMessages(page);
      await setSpeed(page, 'beats 256');
      const marks = page.getByTestId('monaco-editor').locator('.squiggly-error, .squiggly-warning');
      const explained = page
        .locator('.monaco-hover')
        .filter({ hasText: 'The cluster has no kind Course in school.example/v1. Apply its CustomResourceDefinition first' });
      await writeFile(page, course('seats: 12'));
      await expect(marks).toHaveCount(1);
      await hoverWord(page, 'Course');
      await expect(explained.first()).toBeVisible();

      // With the CRD in the same file, each served version has its own schema.
      const second =
        '    - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {places: {type: integer}}}}}}}\n';
      await writeFile(page, `${definition(second)}---\n${course('seats: 12')}---\n${course('places: 12', 'v2')}`);
      await expect(marks).toHaveCount(0);
      await writeFile(page, `${definition(second)}---\n${course('seats: many')}---\n${course('seats: 12', 'v2')}`);
      await expect(marks).toHaveCount(2);

      // Once the cluster serves the CRD, it need not be in the file.
      await writeFile(page, definition());
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-line')).toHaveText(
        'customresourcedefinition.apiextensions.k8s.io/courses.school.example created',
      );
      await writeFile(page, course('seats: 0'));
      await hoverWord(page, 'seats');
      await expect(page.locator('.monaco-hover').filter({ hasText: 'How many people may come.' }).first()).toBeVisible();
      await writeFile(page, course('level: '));
      await page.keyboard.press(FILE_END_KEY);
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('Control+Space');
      await expect(page.locator('.suggest-widget')).toContainText('advanced');
      await page.keyboard.press('Escape');
      await writeFile(page, course('seats: 12'));
      await expect(marks).toHaveCount(0);

      // Without the CRD the kind is unknown again.
      await page.getByTestId('undo').click();
      await expect(marks).toHaveCount(1);
      await hoverWord(page, 'Course');
      await expect(explained.first()).toBeVisible();
    },
    'the custom resource sample is valid, and does what its comments say': async (page) => {
      const lines = page.getByTestId('answer-line');
      await page.getByTestId('add-file').click();
      await page.getByTestId('open-samples').click();
      await page.getByTestId('sample-customResource').click();
      await page.getByTestId('sample-open').click();
      await expect(page.getByTestId('monaco-editor')).toContainText('CustomResourceDefinition');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('ensure CRDs are installed first');
      // Retry, because the CRD is served only a moment after it is created.
      await expect(async () => {
        await page.getByTestId('apply').click();
        await expect(lines).toHaveText(
          [
            'customresourcedefinition.apiextensions.k8s.io/crews.harbor.example unchanged',
            /crew.harbor.example\/aurora (created|unchanged)/,
          ],
          { timeout: 5_000 },
        );
      }).toPass({ timeout: 40_000 });
      await expect(page.getByTestId('monaco-editor').locator('.squiggly-error, .squiggly-warning')).toHaveCount(0);

      await page.getByTestId('component-etcd').getByRole('button').first().click();
      await page.getByTestId('objects-Crew').click();
      await expect(page.getByTestId('objects-Crew').getByRole('listitem')).toHaveText('default/aurora · Aurora');
      await page.getByTestId('objects-Crew').getByRole('button').click();
      await expect(page.getByTestId('inspector')).toContainText('Sailors');

      const crew = (sailors: number): string =>
        `apiVersion: harbor.example/v1\nkind: Crew\nmetadata: {name: aurora}\nspec: {ship: Aurora, sailors: ${sailors}}\n`;
      await writeFile(page, crew(1));
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('a ship does not sail without its smallest crew');
    },
  }),
);

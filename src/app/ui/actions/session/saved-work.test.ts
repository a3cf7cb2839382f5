// Tests the storage code against fake-indexeddb: migrations, and changes made by other tabs and releases.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { deleteDB, openDB } from 'idb';
import { describe, expect, test, vi } from 'vitest';
import '#worker/all-modules.ts';
import { configOf } from '#app/state/config.ts';
import { type OriginState, TestBrowser, TestPage } from '#testing/saved-work/browser.ts';
import { VERSION_NUMBER, withBehavior } from '#lib/base/compat/versions.ts';
import { WorldHost } from '#worker/host.ts';
import type { FileText, SavedSession } from '#protocol/index.ts';
import { withFile, withText, withoutFile } from '../files/files.ts';

const fixture = (name: string): unknown =>
  JSON.parse(readFileSync(new URL(`../../../../testing/saved-work/${name}.json`, import.meta.url), 'utf8'));
const storageOf = (version: number): OriginState => (fixture(`version-${version}.storage`) as { origins: [OriginState] }).origins[0];
const textsOf = ({ editor }: TestPage): readonly FileText[] => editor.files.map(({ name, text }) => ({ name, text }));

const { format: _format, ...V1_CONFIG } = configOf(1);
const sessionOf = (...nodes: string[]): SavedSession => ({
  version: 1,
  config: V1_CONFIG,
  inputs: nodes.map((node) => ({ position: 1, atUs: 1, input: { type: 'nodeStop', node } })),
  position: 1,
  nowUs: 1,
});

async function browserWith(state: OriginState): Promise<TestBrowser> {
  const browser = new TestBrowser();
  await browser.restore(state);
  return browser;
}

function version1(sessions: Record<string, unknown>): OriginState {
  const records = Object.entries(sessions).map(([key, value]) => ({ key, value }));
  return { localStorage: [], indexedDB: [{ name: 'wheelhouse', version: 1, stores: [{ name: 'sessions', records }] }] };
}

test.each([1, 2])('opens the files and the cluster that version %i stored', async (version) => {
  const expected = fixture(`version-${version}.expected`) as { files: FileText[]; pods: string[] };
  const browser = await browserWith(storageOf(version));
  await (await browser.open()).library.list();
  const page = await browser.open();
  expect(textsOf(page)).toEqual(expected.files);
  const { config, session } = (await page.library.findResumed()) ?? assert.fail('no cluster');
  const host = new WorldHost(config);
  expect(host.restore(session ?? assert.fail('no cluster'))).toBeUndefined();
  const pods = host.fullUpdate().pods.filter(({ namespace }) => namespace === 'default');
  expect(pods.map(({ name, node, phase }) => `${name} ${node} ${phase}`).toSorted()).toEqual(
    expected.pods.map((pod) => pod.replace(/ \S+$/, '')),
  );
  expect(page.problems).toEqual({});
});

test('keeps the names and lesson progress that version 2 stored', async () => {
  const { library } = await (await browserWith(storageOf(2))).open();
  const clusters = await library.list();
  expect(clusters.map(({ name }) => name)).toContain('作业 1');
  expect(clusters.flatMap(({ lesson }) => lesson ?? [])).toEqual([{ id: 'first-deployment', task: 1 }]);
});

describe('version 1', () => {
  test('keeps the session of every tab, however old, and lists none that was empty', async () => {
    const browser = await browserWith(
      version1({ current: 'tab-2', 'tab-1': sessionOf('a'), 'tab-2': sessionOf('b'), 'tab-3': sessionOf() }),
    );
    const { library } = await browser.open();
    expect((await library.list()).map(({ id }) => id)).toEqual(['tab-1', 'tab-2']);
    expect((await library.findResumed())?.session).toEqual(sessionOf('b'));
    expect((await (await browser.open([['tab', 'tab-1']])).library.findResumed())?.session).toEqual(sessionOf('a'));
  });

  test('resumes the cluster that was stashed for a lesson, and the lesson in its own tab', async () => {
    const browser = await browserWith(version1({ current: 'tab-1', 'tab-1': sessionOf('lesson'), 'tab-1-aside': sessionOf('own') }));
    const { library } = await browser.open(Object.entries({ tab: 'tab-1', lesson: 'first-pod' }));
    expect(await library.findResumed()).toMatchObject({ session: sessionOf('lesson'), info: { lesson: { id: 'first-pod' } } });
    expect((await library.findOwn())?.session).toEqual(sessionOf('own'));
    expect((await (await browser.open()).library.findResumed())?.session).toEqual(sessionOf('own'));
  });

  test('opens when storage is too full to migrate', async () => {
    const browser = await browserWith(version1({ current: 'tab-1', 'tab-1': sessionOf('a') }));
    browser.fail('full');
    expect((await (await browser.open()).library.findResumed())?.session).toEqual(sessionOf('a'));
  });

  test('recovers files that the order does not list, and edits in the journal', async () => {
    const [a, b] = ['a', 'b'].map((id) => ({ id, name: id, text: id }));
    const stores = [
      { name: 'files', keyPath: 'id', records: [{ value: a }, { value: b }] },
      { name: 'order', records: [{ key: 'order', value: { ids: ['b'], activeId: 'b' } }] },
    ];
    const browser = await browserWith({
      localStorage: [
        { name: 'wheelhouse.journal', value: JSON.stringify({ ids: ['b'], activeId: 'b', files: [{ ...b, text: 'typed' }] }) },
      ],
      indexedDB: [{ name: 'wheelhouse-files', version: 1, stores }],
    });
    await (await browser.open()).fileSync.sync();
    expect([...browser.localStorage.keys()]).toEqual([]);
    expect(textsOf(await browser.open())).toEqual([
      { name: 'b', text: 'typed' },
      { name: 'a', text: 'a' },
    ]);
  });
});

describe('other releases', () => {
  test('reports that an older tab blocks the upgrade, and continues when it closes', async () => {
    const browser = await browserWith(version1({ current: sessionOf('a') }));
    const older = await openDB('wheelhouse', 1);
    const page = new TestPage(browser.localStorage, new Map());
    const resumed = page.library.findResumed();
    await vi.waitFor(() => expect(page.problems.clusters).toBe('blocked'), { timeout: 60_000 });
    older.close();
    expect((await resumed)?.session).toEqual(sessionOf('a'));
    expect(page.problems.clusters).toBeUndefined();
  });

  test('lets a newer tab upgrade, and reports that changes are no longer saved', async () => {
    const page = await new TestBrowser().open();
    await page.library.list();
    await Promise.all([openDB('wheelhouse', 3), openDB('wheelhouse-files', 3)]);
    expect(page.problems).toEqual({ clusters: 'outdated', files: 'outdated' });
    const cluster = page.library.add(sessionOf('a'), { origin: 'link' });
    await Promise.all([page.library.flush(), page.fileSync.sync()]);
    expect(page.problems).toEqual({ clusters: 'outdated', files: 'outdated' });
    expect(page.library.unsaved()).toEqual([cluster]);
  });

  test('keeps a cluster of a newer simulator out of sight of older releases, which go on with their own', async () => {
    const { library } = await new TestBrowser().open();
    const released = { ...sessionOf('a'), config: withBehavior(V1_CONFIG, 12) };
    const own = library.add(released, { origin: 'new' });
    const newer = library.add({ ...sessionOf('b'), config: { ...V1_CONFIG, options: { [VERSION_NUMBER]: '999' } } }, { origin: 'new' });
    for (const cluster of [own, newer]) await library.update(cluster, 'work');

    expect((await library.list()).map(({ id }) => id)).toEqual([own.info.id]);
    expect((await library.findResumed())?.session).toEqual(released);
    const asRelease170 = await openDB('wheelhouse', 2);
    expect(await asRelease170.getAllKeys('clusters')).toEqual([own.info.id]);
    expect(await asRelease170.get('sessions', newer.info.id)).toEqual(newer.session);
    asRelease170.close();
  });

  test('lists, renames and deletes a cluster of the present simulator', async () => {
    const { library } = await new TestBrowser().open();
    const cluster = library.add({ ...sessionOf('a'), version: 2, config: configOf(1) }, { origin: 'new' });
    await library.update(cluster, 'work');
    await library.rename(cluster.info.id, 'mine');
    expect(await library.list()).toMatchObject([{ name: 'mine' }]);
    expect((await library.findResumed())?.session).toEqual(cluster.session);

    await library.remove(cluster.info.id);
    expect(await library.list()).toEqual([]);
  });

  test('stores the open files again after the database was deleted', async () => {
    const browser = new TestBrowser();
    const page = await browser.open();
    page.editor = withFile(page.editor, { id: 'a', name: 'a.yaml', text: 'kept' });
    await page.fileSync.sync();
    await deleteDB('wheelhouse-files');
    await page.fileSync.sync();
    expect(textsOf(await browser.open())).toContainEqual({ name: 'a.yaml', text: 'kept' });
  });
});

describe('closed files', () => {
  const notes = { id: 'notes', name: 'notes.txt', text: 'kept' };
  const record = { id: 'record', closedAt: 1, lesson: undefined, files: [{ ...notes, index: 1 }] };
  const namesOf = (page: TestPage): readonly string[] => textsOf(page).map(({ name }) => name);

  /** Returns a page that has stored a file, and then closed it without storing that yet. */
  async function closingPage(browser: TestBrowser): Promise<TestPage> {
    const page = await browser.open();
    page.editor = withFile(page.editor, notes);
    await page.fileSync.sync();
    page.editor = withoutFile(page.editor, notes.id);
    page.closed = [record];
    return page;
  }

  test.each([
    ['the database', (page: TestPage) => page.fileSync.sync()],
    ['the journal of a closing page', async (page: TestPage) => page.hide()],
  ])('reach the next page through %s', async (_title, leave) => {
    const browser = new TestBrowser();
    await leave(await closingPage(browser));
    // Release 1.7.0 would take the deletion from a key with this prefix.
    expect([...browser.localStorage.keys()].filter((key) => key.startsWith('journal'))).toEqual([]);

    await (await browser.open()).fileSync.sync();
    expect([...browser.localStorage.keys()]).toEqual([]);
    const next = await browser.open();
    expect([namesOf(next), next.closed]).toEqual([['sample.yaml'], [record]]);
  });

  test('stay open for the next page if storage is too full to keep them', async () => {
    const browser = new TestBrowser();
    const page = await closingPage(browser);
    browser.fail('full');
    await page.fileSync.sync();
    browser.fail(undefined);
    expect(namesOf(await browser.open())).toContain('notes.txt');
  });

  test('are restored by the journal of a closing page', async () => {
    const browser = new TestBrowser();
    const page = await closingPage(browser);
    await page.fileSync.sync();
    page.editor = withFile(page.editor, notes);
    page.closed = [];
    page.hide();
    const next = await browser.open();
    expect([namesOf(next), next.closed]).toEqual([['sample.yaml', 'notes.txt'], []]);
  });

  test('appear in another tab, whose edit is kept too, and which can delete them', async () => {
    const browser = new TestBrowser();
    const first = await closingPage(browser);
    const second = await browser.open();
    second.editor = withText(second.editor, notes.id, 'edited');
    for (const page of [first, second]) await page.fileSync.sync();
    expect(second.closed).toEqual([record]);

    second.closed = [];
    for (const page of [second, first]) await page.fileSync.sync();
    expect([textsOf(first).at(-1), first.closed]).toEqual([{ name: 'notes.txt', text: 'edited' }, []]);
  });

  test('are out of sight of release 1.7.0, which can still open the database', async () => {
    await (await closingPage(new TestBrowser())).fileSync.sync();
    const older = await openDB('wheelhouse-files', 2);
    expect(await older.getAll('files')).toMatchObject([{ name: 'sample.yaml' }]);
    older.close();
  });
});

describe('two tabs', () => {
  test('keep both versions of a file that both edited', async () => {
    const browser = new TestBrowser();
    const first = await browser.open();
    await first.fileSync.sync();
    const second = await browser.open();
    for (const [page, text] of [[first, 'one'] as const, [second, 'two'] as const]) {
      page.editor = withText(page.editor, page.editor.activeId ?? '', text);
      await page.fileSync.sync();
    }
    expect(textsOf(second)).toEqual([
      { name: 'sample.yaml', text: 'two' },
      { name: 'sample-2.yaml', text: 'one' },
    ]);
    expect(second.conflicts).toEqual([{ name: 'sample.yaml', copy: 'sample-2.yaml' }]);
  });

  test.each([
    ['make a copy while the first is open', false, 2],
    ['make no copy once the first has closed', true, 1],
  ])('%s', async (_title, closes, count) => {
    const browser = new TestBrowser();
    const first = await browser.open();
    const cluster = first.library.create(V1_CONFIG, { origin: 'new' });
    first.library.select(cluster);
    await first.library.update(cluster, 'work', { session: sessionOf('a') });
    const { library } = await browser.open();
    const continued = (await library.findResumed()) ?? assert.fail('no cluster');
    library.select(continued);
    if (closes) first.hide();
    await library.update(continued, 'work', { session: sessionOf('a', 'b') });
    expect(await library.list()).toHaveLength(count);
  });
});

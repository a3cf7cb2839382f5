import 'fake-indexeddb/auto';
import type { DBSchema } from 'idb';
import { expect, test, vi } from 'vitest';
import { eventually } from '#testing/eventually.ts';
import { Database } from './database.ts';

interface Schema extends DBSchema {
  notes: { key: string; value: string };
}

/** Opens the database in a new page. */
function openPage(): { readonly page: EventTarget; readonly database: Database<Schema> } {
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const database = new Database<Schema>({
    name: 'test',
    version: 1,
    stores: ['notes'],
    upgrade: (db) => void db.createObjectStore('notes'),
    onProblem: () => undefined,
    onCleared: () => undefined,
  });
  return { page, database };
}

test('a page in the back/forward cache holds no transaction, and finishes its writes when it is shown again', async () => {
  const other = openPage().database;
  const { page, database } = openPage();
  const stored = (): Promise<string[]> => other.transact((transaction) => transaction.objectStore('notes').getAll());
  const hide = vi.fn<() => void>().mockImplementationOnce(() => {
    page.dispatchEvent(Object.assign(new Event('pagehide'), { persisted: true }));
  });
  const interrupted = database.transact(async (transaction) => {
    await transaction.objectStore('notes').put('interrupted', 'a');
    hide();
  });
  await eventually(() => expect(hide).toHaveBeenCalled());
  const later = database.transact((transaction) => transaction.objectStore('notes').put('later', 'b'));
  expect(await stored()).toEqual([]);

  page.dispatchEvent(new Event('pageshow'));
  await Promise.all([interrupted, later]);
  expect(await stored()).toEqual(['interrupted', 'later']);
});

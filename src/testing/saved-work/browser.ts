// A fake browser for tests of the storage code. Its tabs share one IndexedDB and one localStorage, and failures can be injected.
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { vi } from 'vitest';
import { ClusterLibrary } from '#app/state/clusters/library.ts';
import type { SaveProblem } from '#app/state/database.ts';
import type { KeyValueStore } from '#app/state/storage.ts';
import type { FileConflict } from '#app/ui/actions/files/file-changes.ts';
import { FileSync } from '#app/ui/actions/files/file-sync.ts';
import type { ClosedFiles, FilesState } from '#app/ui/actions/files/files.ts';

/** `full`: writes throw. `aborted`: writes appear to succeed, but the transaction fails. `denied`: reads fail too. */
export type Failure = 'full' | 'aborted' | 'denied';

/** The output of Playwright's `storageState({ indexedDB: true })` for one origin. */
export interface OriginState {
  readonly localStorage: readonly { readonly name: string; readonly value: string }[];
  readonly indexedDB: readonly {
    readonly name: string;
    readonly version: number;
    readonly stores: readonly {
      readonly name: string;
      readonly keyPath?: string;
      readonly records: readonly { readonly key?: string; readonly value: unknown }[];
    }[];
  }[];
}

function storeOver(map: Map<string, string>): KeyValueStore {
  return {
    get: (key) => map.get(key),
    set: (key, value) => {
      if (value === undefined) map.delete(key);
      else map.set(key, value);
    },
    keys: () => [...map.keys()],
  };
}

/** One load of the page in a tab. */
export class TestPage {
  readonly sessionStorage: Map<string, string>;
  readonly library: ClusterLibrary;
  readonly fileSync: FileSync;
  readonly problems: { clusters?: SaveProblem | undefined; files?: SaveProblem | undefined } = {};
  readonly conflicts: FileConflict[] = [];
  editor: FilesState = { files: [], activeId: undefined };
  closed: readonly ClosedFiles[] = [];

  constructor(localStorage: Map<string, string>, sessionStorage: Map<string, string>) {
    this.sessionStorage = sessionStorage;
    const storage = { browser: storeOver(localStorage), tab: storeOver(sessionStorage) };
    this.library = new ClusterLibrary(storage, { onProblem: (problem) => (this.problems.clusters = problem), onStored: () => undefined });
    this.fileSync = new FileSync(storage, {
      getState: () => this.editor,
      setState: (state) => (this.editor = state),
      getClosed: () => this.closed,
      setClosed: (closed) => (this.closed = closed),
      onProblem: (problem) => (this.problems.files = problem),
      onConflict: (conflict) => this.conflicts.push(conflict),
      onWritten: () => undefined,
    });
  }

  /** Simulates `pagehide`, without the writes to the database, which may never finish. */
  hide(): void {
    this.fileSync.writeJournal();
    this.library.leave();
  }
}

export class TestBrowser {
  readonly localStorage = new Map<string, string>();

  constructor() {
    vi.restoreAllMocks();
    globalThis.indexedDB = new IDBFactory();
  }

  /** Loads the page in a new tab or, given a tab's sessionStorage, in that tab or a duplicate of it. */
  async open(sessionStorage: Iterable<readonly [string, string]> = []): Promise<TestPage> {
    const page = new TestPage(this.localStorage, new Map(sessionStorage));
    await page.fileSync.load(() => ({ name: 'sample.yaml', text: '' }));
    return page;
  }

  fail(failure: Failure | undefined): void {
    vi.restoreAllMocks();
    if (failure === 'denied')
      vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(() => {
        throw new DOMException('denied', 'SecurityError');
      });
    else if (failure)
      vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore) {
        if (failure === 'full') throw new DOMException('full', 'QuotaExceededError');
        const request = this.count();
        request.addEventListener('success', () => this.transaction.abort());
        return request as unknown as IDBRequest<IDBValidKey>;
      });
  }

  async restore(state: OriginState): Promise<void> {
    for (const { name, value } of state.localStorage) this.localStorage.set(name.replace(/^wheelhouse\./, ''), value);
    for (const { name, version, stores } of state.indexedDB) {
      const db = await openDB(name, version, {
        upgrade(upgrading) {
          for (const { name: store, keyPath } of stores) upgrading.createObjectStore(store, keyPath === undefined ? {} : { keyPath });
        },
      });
      for (const store of stores) for (const { key, value } of store.records) await db.put(store.name, value, key);
      db.close();
    }
  }
}

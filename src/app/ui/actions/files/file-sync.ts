// Syncs one tab's files with the `wheelhouse-files` database, which all tabs share. See docs/formats.md.
import type { DBSchema } from 'idb';
import { Database, type SaveProblem, type Transaction, saveProblemOf } from '#app/state/database.ts';
import { type WebStorage, randomId } from '#app/state/storage.ts';
import {
  type ClosedChanges,
  NO_CHANGES,
  applyClosedChanges,
  closedChangesBetween,
  isEmpty,
  parseClosingJournal,
} from './closed-changes.ts';
import { type FileChange, type FileConflict, applyChanges, changesBetween, digestOf, inOrder, parseJournal } from './file-changes.ts';
import { type ClosedFiles, type EditorFile, type FilesState, isOwnFile } from './files.ts';

interface FilesSchema extends DBSchema {
  files: { key: string; value: EditorFile };
  /** Has the key `order`, and the closed files under their ids. A store of their own would need a version that locks out older releases. */
  order: { key: string; value: TabOrder | ClosedFiles };
}

/** Used only for sorting. Version 1 also deleted the files that were not listed here. */
interface TabOrder {
  readonly ids: readonly string[];
  readonly activeId: string | undefined;
}

/** The prefix of the journals in localStorage. Version 1 had one journal with exactly this key. */
const JOURNAL = 'journal';
/** The prefix of the journals that close or restore files. Release 1.7.0 must not find them, because it would only delete the files. */
const CLOSING_JOURNAL = 'closing';
/** The sessionStorage key of the active file. */
const ACTIVE_FILE = 'file';

export interface FileSyncHost {
  /** Returns the files as they are on screen. */
  getState(): FilesState;
  setState(state: FilesState): void;
  getClosed(): readonly ClosedFiles[];
  setClosed(closed: readonly ClosedFiles[]): void;
  onProblem(problem: SaveProblem | undefined): void;
  onConflict(conflict: FileConflict): void;
  /** Called after a write, so that other tabs can be notified to sync. */
  onWritten(): void;
}

async function readFiles(transaction: Transaction<FilesSchema>): Promise<FilesState> {
  const order = (await transaction.objectStore('order').get('order')) as TabOrder | undefined;
  return { files: inOrder(await transaction.objectStore('files').getAll(), order?.ids ?? []), activeId: order?.activeId };
}

/** Stores the changes, and returns all closed files. Only the records that are not `known` are read. */
async function exchangeClosed(
  transaction: Transaction<FilesSchema>,
  { added, removedIds }: ClosedChanges,
  known: readonly ClosedFiles[],
): Promise<readonly ClosedFiles[]> {
  const store = transaction.objectStore('order');
  for (const record of added) await store.put(record, record.id);
  for (const id of removedIds) await store.delete(id);

  const byId = new Map(known.map((record) => [record.id, record]));
  const closed: ClosedFiles[] = [];
  for (const key of await store.getAllKeys()) if (key !== 'order') closed.push(byId.get(key) ?? ((await store.get(key)) as ClosedFiles));
  return closed;
}

const idsOf = (files: readonly EditorFile[]): readonly string[] => files.map(({ id }) => id);

export class FileSync {
  private readonly database: Database<FilesSchema>;
  private readonly storage: WebStorage;
  private readonly host: FileSyncHost;
  private readonly journalKey = `${JOURNAL}.${randomId()}`;
  private readonly closingKey = `${CLOSING_JOURNAL}.${randomId()}`;
  /** The files as this tab last saw them in the database. */
  private base: readonly EditorFile[] = [];
  private closedBase: readonly ClosedFiles[] = [];
  /** The files as they were when the write in progress began. */
  private inFlight: readonly EditorFile[] = [];
  private closedInFlight: readonly ClosedFiles[] = [];
  /** Journals of closed pages, which are removed once their changes are in the database. */
  private readonly adopted = new Map<string, string>();
  private syncing: Promise<void> = Promise.resolve();

  constructor(storage: WebStorage, host: FileSyncHost) {
    this.storage = storage;
    this.host = host;
    this.database = new Database<FilesSchema>({
      name: 'wheelhouse-files',
      version: 2,
      stores: ['files', 'order'],
      upgrade(db, oldVersion) {
        // Version 2 has the same stores. The version bump locks out the first release, which would delete other tabs' files.
        if (oldVersion > 0) return;
        db.createObjectStore('files', { keyPath: 'id' });
        db.createObjectStore('order');
      },
      onProblem: (problem) => host.onProblem(problem),
      onCleared: () => {
        this.base = [];
        this.closedBase = [];
      },
    });
  }

  /** Loads the stored files and the edits that closed pages could not store. If the user has no file, starts with `first`. */
  async load(first: () => Pick<EditorFile, 'name' | 'text'>): Promise<void> {
    const stored = await this.database.transact(readFiles).catch((): FilesState => ({ files: [], activeId: undefined }));
    this.base = stored.files;
    this.closedBase = await this.database.transact((transaction) => exchangeClosed(transaction, NO_CHANGES, [])).catch(() => []);
    let { files } = stored;
    let closed = this.closedBase;
    for (const key of this.storage.browser.keys().filter((each) => each.startsWith(JOURNAL) || each.startsWith(CLOSING_JOURNAL))) {
      const journal = this.storage.browser.get(key) ?? '';
      this.adopted.set(key, journal);
      // Merge the journal, because the database may have changed since it was written.
      const merged = applyChanges(files, parseJournal(journal, files), 'files');
      for (const conflict of merged.conflicts) this.host.onConflict(conflict);
      files = merged.files;
      closed = applyClosedChanges(closed, parseClosingJournal(journal));
    }
    this.host.setClosed(applyClosedChanges(closed, closedChangesBetween([], this.host.getClosed())));

    const added = this.host.getState();
    files = applyChanges(files, changesBetween([], added.files), 'files').files;
    if (!files.some(isOwnFile)) files = [{ id: randomId(), ...first() }, ...files];
    const wanted = [added.activeId, this.storage.tab.get(ACTIVE_FILE), stored.activeId];
    this.host.setState({ files, activeId: wanted.find((id) => files.some((file) => file.id === id)) ?? files[0]?.id });
  }

  /** Stores this tab's changes and loads those of other tabs. Never rejects: a failure is reported, and the next sync retries. */
  sync(): Promise<void> {
    this.syncing = this.syncing
      .then(() => this.exchange())
      .then(
        () => this.host.onProblem(undefined),
        (error: unknown) => this.host.onProblem(saveProblemOf(error)),
      )
      .finally(() => {
        this.inFlight = [];
        this.closedInFlight = [];
      });
    return this.syncing;
  }

  /** Writes unsaved changes to localStorage. Call it when the page may be closing and cannot wait for the database. */
  writeJournal(): void {
    const { files, activeId } = this.host.getState();
    this.storage.tab.set(ACTIVE_FILE, activeId);
    const changes = changesBetween(this.base, files).map((change): FileChange => {
      // The write in progress may or may not complete.
      const written = this.inFlight.find(({ id }) => id === change.id);
      const isExtra = written !== undefined && written.text !== change.file?.text;
      return isExtra ? { ...change, baseDigests: [digestOf(written.text), ...change.baseDigests] } : change;
    });

    const closed = this.host.getClosed();
    const { added } = closedChangesBetween(this.closedBase, closed);
    const { removedIds } = closedChangesBetween([...this.closedBase, ...this.closedInFlight], closed);
    const isClosing = !isEmpty({ added, removedIds });

    // One value holds both halves of a closing, so that a full storage takes both or neither.
    this.storage.browser.set(this.closingKey, isClosing ? JSON.stringify({ changes, added, removedIds }) : undefined);
    this.storage.browser.set(this.journalKey, !isClosing && changes.length > 0 ? JSON.stringify(changes) : undefined);
  }

  private async exchange(): Promise<void> {
    const before = this.host.getState();
    const changes = changesBetween(this.base, before.files);
    const closedBefore = this.host.getClosed();
    const closedChanges = closedChangesBetween(this.closedBase, closedBefore);
    this.inFlight = before.files;
    this.closedInFlight = closedBefore;
    const { files, conflicts, closed } = await this.database.transact(async (transaction) => {
      const stored = await readFiles(transaction);
      const merged = applyChanges(stored.files, changes);
      const ordered = inOrder(merged.files, idsOf(before.files));
      const store = transaction.objectStore('files');
      for (const { id, file } of changesBetween(stored.files, ordered)) await (file ? store.put(file) : store.delete(id));
      const order = { ids: idsOf(ordered), activeId: before.activeId };
      if (changes.length > 0 || order.activeId !== stored.activeId) await transaction.objectStore('order').put(order, 'order');
      return { files: ordered, conflicts: merged.conflicts, closed: await exchangeClosed(transaction, closedChanges, closedBefore) };
    });
    this.base = files;
    this.closedBase = closed;
    this.inFlight = [];
    this.closedInFlight = [];
    this.rebaseClosed(closedBefore);
    for (const [key, journal] of this.adopted) if (this.storage.browser.get(key) === journal) this.storage.browser.set(key, undefined);
    this.adopted.clear();
    for (const conflict of [...conflicts, ...this.rebase(before.files)]) this.host.onConflict(conflict);
    if ([this.journalKey, this.closingKey].some((key) => this.storage.browser.get(key) !== undefined)) this.writeJournal();
    if (changes.length > 0 || !isEmpty(closedChanges)) this.host.onWritten();
  }

  private rebaseClosed(sent: readonly ClosedFiles[]): void {
    const now = this.host.getClosed();
    const merged = applyClosedChanges(this.closedBase, closedChangesBetween(sent, now));
    if (!isEmpty(closedChangesBetween(now, merged))) this.host.setClosed(merged);
  }

  /** Shows the stored files, and reapplies the edits made since `sent` was written. */
  private rebase(sent: readonly EditorFile[]): readonly FileConflict[] {
    const now = this.host.getState();
    const merged = applyChanges(this.base, changesBetween(sent, now.files));
    if (changesBetween(now.files, merged.files).length === 0) return merged.conflicts;
    const files = inOrder(merged.files, idsOf(now.files));
    this.host.setState({ files, activeId: files.some(({ id }) => id === now.activeId) ? now.activeId : files[0]?.id });
    return merged.conflicts;
  }
}

// Syncs one tab's files with the `wheelhouse-files` database, which all tabs share. See docs/formats.md.
import type { DBSchema } from 'idb';
import { Database, type SaveProblem, type Transaction, saveProblemOf } from '#app/state/database.ts';
import { type WebStorage, randomId } from '#app/state/storage.ts';
import { type FileChange, type FileConflict, applyChanges, changesBetween, digestOf, inOrder, parseJournal } from './file-changes.ts';
import { type EditorFile, type FilesState, isOwnFile } from './files.ts';

interface FilesSchema extends DBSchema {
  files: { key: string; value: EditorFile };
  /** Used only for sorting. Version 1 also deleted the files that were not listed here. */
  order: { key: 'order'; value: { readonly ids: readonly string[]; readonly activeId: string | undefined } };
}

/** The prefix of the journals in localStorage. Version 1 had one journal with exactly this key. */
const JOURNAL = 'journal';
/** The sessionStorage key of the active file. */
const ACTIVE_FILE = 'file';

export interface FileSyncHost {
  /** Returns the files as they are on screen. */
  getState(): FilesState;
  setState(state: FilesState): void;
  onProblem(problem: SaveProblem | undefined): void;
  onConflict(conflict: FileConflict): void;
  /** Called after a write, so that other tabs can be notified to sync. */
  onWritten(): void;
}

async function readFiles(transaction: Transaction<FilesSchema>): Promise<FilesState> {
  const order = await transaction.objectStore('order').get('order');
  return { files: inOrder(await transaction.objectStore('files').getAll(), order?.ids ?? []), activeId: order?.activeId };
}

const idsOf = (files: readonly EditorFile[]): readonly string[] => files.map(({ id }) => id);

export class FileSync {
  private readonly database: Database<FilesSchema>;
  private readonly storage: WebStorage;
  private readonly host: FileSyncHost;
  private readonly journalKey = `${JOURNAL}.${randomId()}`;
  /** The files as this tab last saw them in the database. */
  private base: readonly EditorFile[] = [];
  /** The files as they were when the write in progress began. */
  private inFlight: readonly EditorFile[] = [];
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
      },
    });
  }

  /** Loads the stored files and the edits that closed pages could not store. If the user has no file, starts with `first`. */
  async load(first: () => Pick<EditorFile, 'name' | 'text'>): Promise<void> {
    const stored = await this.database.transact(readFiles).catch((): FilesState => ({ files: [], activeId: undefined }));
    this.base = stored.files;
    let { files } = stored;
    for (const key of this.storage.browser.keys().filter((each) => each.startsWith(JOURNAL))) {
      const journal = this.storage.browser.get(key) ?? '';
      this.adopted.set(key, journal);
      // Merge the journal, because the database may have changed since it was written.
      const merged = applyChanges(files, parseJournal(journal, files), 'files');
      for (const conflict of merged.conflicts) this.host.onConflict(conflict);
      files = merged.files;
    }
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
    this.storage.browser.set(this.journalKey, changes.length > 0 ? JSON.stringify(changes) : undefined);
  }

  private async exchange(): Promise<void> {
    const before = this.host.getState();
    const changes = changesBetween(this.base, before.files);
    this.inFlight = before.files;
    const { files, conflicts } = await this.database.transact(async (transaction) => {
      const stored = await readFiles(transaction);
      const merged = applyChanges(stored.files, changes);
      const ordered = inOrder(merged.files, idsOf(before.files));
      const store = transaction.objectStore('files');
      for (const { id, file } of changesBetween(stored.files, ordered)) await (file ? store.put(file) : store.delete(id));
      const order = { ids: idsOf(ordered), activeId: before.activeId };
      if (changes.length > 0 || order.activeId !== stored.activeId) await transaction.objectStore('order').put(order, 'order');
      return { files: ordered, conflicts: merged.conflicts };
    });
    this.base = files;
    this.inFlight = [];
    for (const [key, journal] of this.adopted) if (this.storage.browser.get(key) === journal) this.storage.browser.set(key, undefined);
    this.adopted.clear();
    for (const conflict of [...conflicts, ...this.rebase(before.files)]) this.host.onConflict(conflict);
    if (this.storage.browser.get(this.journalKey) !== undefined) this.writeJournal();
    if (changes.length > 0) this.host.onWritten();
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

import { openDB } from 'idb';
import type { DBSchema, IDBPDatabase } from 'idb';
import { holdIfFree } from '../protocol/liveness.ts';
import type { SavedSession } from '../protocol/index.ts';
import { checkSession } from './saved-session.ts';
import { readStored, writeStored } from './storage.ts';

/** Each tab keeps its session under a key of its own; under `LATEST` stands the key of the one that was worked on last. */
interface Schema extends DBSchema {
  sessions: { key: string; value: SavedSession | string };
}
const LATEST = 'current';
/** Sessions of tabs that are this old belong to none any more, most likely. */
const KEPT_MS = 7 * 24 * 3_600_000;

/** Keeps the session over reloads. Where the browser has no storage (private windows), it keeps nothing and says so. */
export interface SessionStore {
  /** The tab's own session; for a new tab the one that was worked on last. */
  load(): Promise<SavedSession | undefined>;
  /** `worked`: a person has changed it, so that a new tab goes on with it. A link that is only looked at takes nobody's place. */
  save(session: SavedSession, worked: boolean): Promise<boolean>;
  /** Keeps the tab's session until it is taken back, while the tab has another one. */
  setAside(session: SavedSession): Promise<boolean>;
  takeBack(): Promise<SavedSession | undefined>;
}

/** The key that this tab has used before a reload; a tab that was duplicated has that of the first one. */
const inherited = readStored('tab', 'tab');
let claimed: Promise<string> | undefined;
const ownKey = (): Promise<string> => (claimed ??= claimKey());

async function claimKey(): Promise<string> {
  const isOwn = inherited !== undefined && (await holdIfFree(`wheelhouse-${inherited}`));
  const key = isOwn ? inherited : `tab-${Date.now()}`;
  if (!isOwn) await holdIfFree(`wheelhouse-${key}`);
  writeStored('tab', key, 'tab');
  return key;
}

/** Where a tab's session waits meanwhile. */
const asideOf = (key: string): string => `${key}-aside`;

const sound = (kept: unknown): SavedSession | undefined => {
  const checked = checkSession(kept);
  return typeof checked === 'string' ? undefined : checked;
};

async function forgetOld(db: IDBPDatabase<Schema>, latest: SavedSession | string | undefined): Promise<void> {
  const old = await db.getAllKeys('sessions', IDBKeyRange.bound('tab-', `tab-${Date.now() - KEPT_MS}`));
  await Promise.all(old.filter((key) => key !== latest).map((key) => db.delete('sessions', key)));
}

export function browserSessionStore(): SessionStore {
  let database: Promise<IDBPDatabase<Schema>> | undefined;
  const open = (): Promise<IDBPDatabase<Schema>> =>
    (database ??= openDB<Schema>('wheelhouse', 1, {
      upgrade: (db) => {
        db.createObjectStore('sessions');
      },
    }));
  const attempt = async <T>(work: (db: IDBPDatabase<Schema>) => Promise<T>, otherwise: T): Promise<T> => {
    try {
      return await work(await open());
    } catch {
      return otherwise;
    }
  };
  return {
    load: () =>
      attempt(async (db) => {
        const latest = await db.get('sessions', LATEST);
        await forgetOld(db, latest);
        return sound(
          (await db.get('sessions', await ownKey())) ??
            (inherited && (await db.get('sessions', inherited))) ??
            (typeof latest === 'string' ? await db.get('sessions', latest) : latest),
        );
      }, undefined),
    save: (session, worked) =>
      attempt(async (db) => {
        const key = await ownKey();
        await db.put('sessions', session, key);
        if (worked) await db.put('sessions', key, LATEST);
        return true;
      }, false),
    setAside: (session) =>
      attempt(async (db) => {
        await db.put('sessions', session, asideOf(await ownKey()));
        return true;
      }, false),
    takeBack: () =>
      attempt(async (db) => {
        const key = asideOf(await ownKey());
        const kept = await db.get('sessions', key);
        await db.delete('sessions', key);
        return sound(kept);
      }, undefined),
  };
}

const PLAYHEAD = 'playhead';

/** For a page that is closing, which cannot wait for the database: where the playhead of a session of so many inputs is. */
export function notePlayhead({ inputs, position, nowUs }: Pick<SavedSession, 'inputs' | 'position' | 'nowUs'>): void {
  writeStored(PLAYHEAD, [inputs.length, position, nowUs].join(), 'tab');
}

/** The kept session, at the playhead that the closing page noted after it had been kept. */
export function withNotedPlayhead(kept: SavedSession): SavedSession {
  const [inputs, position = Number.NaN, nowUs = Number.NaN] = (readStored(PLAYHEAD, 'tab') ?? '').split(',').map(Number);
  return inputs === kept.inputs.length && Number.isSafeInteger(position) && Number.isSafeInteger(nowUs) && position > 0
    ? { ...kept, position, nowUs }
    : kept;
}

/** What is kept is newer now. */
export function forgetPlayhead(): void {
  writeStored(PLAYHEAD, undefined, 'tab');
}

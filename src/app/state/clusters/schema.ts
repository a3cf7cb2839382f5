// The `wheelhouse` database and its migration. docs/formats.md describes each version.
import type { IDBPDatabase } from 'idb';
import type { SavedSession } from '#protocol/index.ts';
import type { Transaction } from '../database.ts';
import { checkSession } from '../saved-session.ts';
import { randomId } from '../storage.ts';
import { type ClusterInfo, summaryOf } from './cluster.ts';
import { type ClusterSchema, allRecords } from './records.ts';

/** Keep this version. Older one files share the database, and a higher one would stop them from saving. */
export const CLUSTER_DATABASE = { name: 'wheelhouse', version: 2 } as const;

export function upgrade(db: IDBPDatabase<ClusterSchema>, oldVersion: number): void {
  if (oldVersion < 1) db.createObjectStore('sessions');
  if (oldVersion < 2) db.createObjectStore('clusters', { keyPath: 'id' });
}

/** In version 1, holds the key of the session that was changed last, or that session itself. */
const V1_LATEST = 'current';

/** In version 1, the key of a tab's own session while the tab was in a lesson. */
export const v1OwnKey = (tab: string): string => `${tab}-aside`;

export function validSession(value: unknown): SavedSession | undefined {
  const checked = checkSession(value);
  return typeof checked === 'string' ? undefined : checked;
}

/** Returns the next cluster number and change order, both higher than any in `clusters`. */
export function nextCounters(clusters: readonly ClusterInfo[]): Pick<ClusterInfo, 'number' | 'changeOrder'> {
  return {
    number: clusters.reduce((highest, { number }) => Math.max(highest, number), 0) + 1,
    changeOrder: clusters.reduce((highest, { changeOrder }) => Math.max(highest, changeOrder), 0) + 1,
  };
}

/** Describes the sessions that version 1 stored, which have no record in `clusters`. */
export async function describeV1Sessions(
  transaction: Transaction<ClusterSchema>,
  known: readonly ClusterInfo[],
): Promise<readonly ClusterInfo[]> {
  const sessions = transaction.objectStore('sessions');
  const ids = new Set(known.map(({ id }) => id));
  const keys = (await sessions.getAllKeys()).filter((key) => !ids.has(key));
  const pointer = keys.includes(V1_LATEST) ? await sessions.get(V1_LATEST) : undefined;
  const latestTab = typeof pointer === 'string' ? pointer : V1_LATEST;
  const latest = keys.includes(v1OwnKey(latestTab)) ? v1OwnKey(latestTab) : latestTab;
  const next = nextCounters(known);
  const described: ClusterInfo[] = [];
  for (const id of keys) {
    const session = validSession(await sessions.get(id));
    const inLesson = keys.includes(v1OwnKey(id));
    // Version 1 stored a session for every tab, even if nothing was done in it.
    if (!session || (session.inputs.length === 0 && id !== latest && !inLesson)) continue;
    described.push({
      id,
      number: next.number + described.length,
      origin: inLesson ? 'lesson' : 'new',
      summary: summaryOf(session),
      savedAt: Number(/^tab-(\d+)/.exec(id)?.[1] ?? Date.now()),
      changeOrder: id === latest ? next.changeOrder : 0,
      revision: 'v1',
    });
  }
  return described;
}

/** Adds the version 1 sessions to `clusters`. They keep their keys, so a tab that reloads into this release finds its session. */
export async function migrateV1Sessions(transaction: Transaction<ClusterSchema>): Promise<void> {
  const [clusters, sessions] = [transaction.objectStore('clusters'), transaction.objectStore('sessions')];
  for (const info of await describeV1Sessions(transaction, await allRecords(transaction))) {
    const id = info.id === V1_LATEST ? randomId() : info.id;
    if (id !== info.id) await sessions.put(await sessions.get(info.id), id);
    await clusters.put({ ...info, id });
  }
  if ((await sessions.getKey(V1_LATEST)) !== undefined) await sessions.delete(V1_LATEST);
}

// Reads and writes the clusters' records. The one files of several releases share them, and each sees the clusters that it can open.
//
// Release 1.7.0 takes every record in `clusters` for one of its own, and starts empty if it cannot open the latest. So the record of a
// later simulator's cluster is in `sessions`, where that release skips what is no session.
import type { DBSchema } from 'idb';
import { VERSION_NUMBER, isNewerBehavior } from '#lib/base/compat/versions.ts';
import type { SavedSession } from '#protocol/index.ts';
import type { Transaction } from '../database.ts';
import type { ClusterInfo } from './cluster.ts';

export interface ClusterSchema extends DBSchema {
  /** Keyed by cluster id, or by `laterKey`. Version 1 had only this store, keyed by tab. */
  sessions: { key: string; value: unknown };
  clusters: { key: string; value: ClusterInfo };
}

type Stores = Transaction<ClusterSchema>;

interface LaterRecord {
  readonly info: ClusterInfo;
  readonly behavior: number;
}

const BEHAVIOR_OF_1_7_0 = 12;

const laterKey = (id: string): string => `record:${id}`;

const getLater = async (stores: Stores, id: string): Promise<LaterRecord | undefined> =>
  (await stores.objectStore('sessions').get(laterKey(id))) as LaterRecord | undefined;

export async function getRecord(stores: Stores, id: string): Promise<ClusterInfo | undefined> {
  return (await stores.objectStore('clusters').get(id)) ?? (await getLater(stores, id))?.info;
}

export async function allRecords(stores: Stores): Promise<readonly ClusterInfo[]> {
  const later = (await stores.objectStore('sessions').getAll(IDBKeyRange.bound(laterKey(''), laterKey('\uFFFF')))) as LaterRecord[];
  const readable = later.filter(({ behavior }) => !isNewerBehavior({ [VERSION_NUMBER]: behavior }));
  return [...(await stores.objectStore('clusters').getAll()), ...readable.map(({ info }) => info)];
}

export async function deleteRecord(stores: Stores, id: string): Promise<void> {
  await stores.objectStore('clusters').delete(id);
  await stores.objectStore('sessions').delete(laterKey(id));
}

export async function putRecord(stores: Stores, info: ClusterInfo, { config }: SavedSession): Promise<void> {
  const behavior = Number(config.options[VERSION_NUMBER]);
  await deleteRecord(stores, info.id);
  if (behavior > BEHAVIOR_OF_1_7_0) await stores.objectStore('sessions').put({ info, behavior } satisfies LaterRecord, laterKey(info.id));
  else await stores.objectStore('clusters').put(info);
}

export async function renameRecord(stores: Stores, id: string, name: string): Promise<void> {
  const [info, later] = [await stores.objectStore('clusters').get(id), await getLater(stores, id)];
  if (info) await stores.objectStore('clusters').put({ ...info, name });
  if (later) await stores.objectStore('sessions').put({ ...later, info: { ...later.info, name } }, laterKey(id));
}

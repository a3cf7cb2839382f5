import type { ApiObject } from '../../api/meta.ts';
import type { BackoffRecord } from './backoff.ts';

/** A sync's access to controller state. */
export interface SyncHost {
  expectCreations(count: number): void;
  notCreated(count: number): void;
  expectDeletions(keys: readonly string[]): void;
  notDeleted(key: string): void;
  expectReleases(uids: readonly string[]): void;
  notReleased(uid: string): void;
  keepBackoff(record: BackoffRecord): void;
  finished(): void;
  wrote(informer: string, object: ApiObject): void;
}

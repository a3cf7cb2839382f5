// Read-your-writes consistency (models pkg/controller/util/consistency, StaleControllerConsistency*): a controller does not sync an object
// again until its caches have caught up with its writes for that object.
import { qualifiedName } from '../api/meta.ts';
import type { Informer } from '../client/informer.ts';

interface WrittenVersions {
  readonly uid: string;
  /** The latest resourceVersion written, by informer name. */
  readonly versions: ReadonlyMap<string, number>;
}

export class ConsistencyStore {
  private written = new Map<string, WrittenVersions>();

  /** Records a write made for the owner. `informer` names the informer that will observe it. */
  wroteAt(key: string, uid: string, informer: string, resourceVersion: string | undefined): void {
    const version = Number(resourceVersion);
    if (!(version > 0)) return;
    const before = this.written.get(key);
    const versions = new Map(before?.uid === uid ? before.versions : undefined);
    versions.set(informer, Math.max(version, versions.get(informer) ?? 0));
    this.written.set(key, { uid, versions });
  }

  /** Forgets an owner. If `uid` is given, only when it matches. */
  clear(key: string, uid?: string): void {
    if (uid === undefined || this.written.get(key)?.uid === uid) this.written.delete(key);
  }

  /** Returns the reason that the caches are too stale to sync the owner, or undefined if they have caught up. */
  staleness(key: string, informerOf: (name: string) => Informer): string | undefined {
    const written = this.written.get(key);
    if (!written) return undefined;
    for (const [name, version] of written.versions) {
      const { resourceVersion, spec } = informerOf(name);
      if (Number(resourceVersion) >= version) continue;
      const resource = qualifiedName(spec.gvr.resource, spec.gvr.group);
      return `read version: ${resourceVersion} is not as new as written version: ${version} for group resource ${resource}`;
    }
    this.written.delete(key);
    return undefined;
  }

  clone(): ConsistencyStore {
    const copy = new ConsistencyStore();
    copy.written = new Map(this.written);
    return copy;
  }
}

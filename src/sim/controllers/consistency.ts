// Read-your-writes: a controller does not sync an owner until its informers have seen what it wrote for that owner.
import { qualifiedName } from '../api/meta.ts';
import type { Informer } from '../client/informer.ts';

interface AwaitedWrite {
  readonly uid: string;
  readonly informer: string;
  readonly version: number;
}

export class ConsistencyStore {
  /** By the owner's key: the newest write for each informer, in the order of the first ones. The lists are immutable. */
  private awaited = new Map<string, readonly AwaitedWrite[]>();

  clone(): ConsistencyStore {
    const copy = new ConsistencyStore();
    copy.awaited = new Map(this.awaited);
    return copy;
  }

  /** Also forgets the writes for an earlier owner with this key. */
  wroteAt(key: string, uid: string, informer: string, resourceVersion: string | undefined): void {
    const write = { uid, informer, version: Number(resourceVersion) };
    if (!(write.version > 0)) return;
    const writes = (this.awaited.get(key) ?? [])
      .filter((each) => each.uid === uid)
      .map((each) => (each.informer === informer && each.version < write.version ? write : each));
    this.awaited.set(key, writes.some((each) => each.informer === informer) ? writes : [...writes, write]);
  }

  /** With a uid, the writes for another owner with this key stay. */
  clear(key: string, uid?: string): void {
    if (uid === undefined || this.awaited.get(key)?.every((write) => write.uid === uid)) this.awaited.delete(key);
  }

  /** Says why a sync has to wait. If it need not, the key's writes are forgotten. */
  staleness(key: string, informerOf: (name: string) => Informer): string | undefined {
    const unseen = this.awaited.get(key)?.find(({ informer, version }) => Number(informerOf(informer).resourceVersion) < version);
    if (!unseen) {
      this.clear(key);
      return undefined;
    }
    const { resourceVersion, spec } = informerOf(unseen.informer);
    return `read version: ${resourceVersion} is not as new as written version: ${unseen.version} for group resource ${qualifiedName(spec.gvr.resource, spec.gvr.group)}`;
  }
}

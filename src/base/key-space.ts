import { CowMap } from './cow-map.ts';

/** Returns the first key after all keys that begin with `prefix` (models clientv3.GetPrefixRangeEnd). */
export function prefixEnd(prefix: string): string {
  return prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
}

/** Directory metadata. Replaced when keys are added or removed, so that clones can share it. */
interface Directory {
  readonly size: number;
  /** The directory's sorted keys, computed lazily. */
  sorted: readonly string[] | undefined;
}

/**
 * An ordered key space. Each directory is sorted lazily on a range read, and again only after its keys change, so writes pay nothing for
 * ordering.
 */
export class KeySpace<V> {
  private entries = new CowMap<V>();
  private directories = new Map<string, Directory>();
  private sortedDirectories: readonly string[] | undefined;

  get size(): number {
    return this.entries.size;
  }

  get(key: string): V | undefined {
    return this.entries.get(key);
  }

  set(key: string, value: V): void {
    const { entries } = this;
    const before = entries.size;
    entries.set(key, value);
    if (entries.size > before) this.resize(directoryOf(key), 1);
  }

  delete(key: string): void {
    if (this.entries.delete(key)) this.resize(directoryOf(key), -1);
  }

  /** Keys in [from, to), in order. */
  keysIn(from: string, to: string): readonly string[] {
    const parts: (readonly string[])[] = [];
    this.sortedDirectories ??= [...this.directories.keys()].sort();
    for (const path of this.sortedDirectories) {
      if (path >= to || prefixEndsBefore(path, from)) continue;
      parts.push(this.keysOf(path, from, to));
    }
    const keys = parts.length === 1 ? (parts[0] as readonly string[]) : parts.flat();
    // Nested directories can leave the keys out of order. That is rare, so only sort when it happens.
    for (let i = 1; i < keys.length; i++) if ((keys[i] as string) < (keys[i - 1] as string)) return keys.toSorted();
    return keys;
  }

  clone(): KeySpace<V> {
    const copy = new KeySpace<V>();
    copy.entries = this.entries.clone();
    copy.directories = new Map(this.directories);
    copy.sortedDirectories = this.sortedDirectories;
    return copy;
  }

  private resize(path: string, change: 1 | -1): void {
    const before = this.directories.get(path)?.size ?? 0;
    const size = before + change;
    if (before === 0 || size === 0) this.sortedDirectories = undefined;
    if (size === 0) this.directories.delete(path);
    else this.directories.set(path, { size, sorted: undefined });
  }

  private keysOf(path: string, from: string, to: string): readonly string[] {
    if (!this.directories.get(path)?.sorted) this.sort();
    const keys = this.directories.get(path)?.sorted ?? [];
    const first = lowerBound(keys, from);
    const last = lowerBound(keys, to);
    return first === 0 && last === keys.length ? keys : keys.slice(first, last);
  }

  /** Sorts all unsorted directories, because one pass over the keys serves them all. */
  private sort(): void {
    const unsorted = new Map<string, string[]>();
    for (const [path, { sorted }] of this.directories) if (!sorted) unsorted.set(path, []);
    this.entries.forEach((_, key) => unsorted.get(directoryOf(key))?.push(key));
    for (const [path, keys] of unsorted) (this.directories.get(path) as Directory).sorted = keys.sort();
  }
}

/** Returns the key up to its last slash, such as `/registry/pods/default/`. */
function directoryOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/') + 1);
}

/** Whether all keys of a directory come before `from`. */
function prefixEndsBefore(directory: string, from: string): boolean {
  return directory !== '' && prefixEnd(directory) <= from;
}

function lowerBound(sorted: readonly string[], key: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

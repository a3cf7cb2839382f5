// Converts between API versions that share storage. etcd and the cache hold the storage version; clients get the version they requested.
import type { Kind } from '../api/kind.ts';
import type { ApiObject } from '../api/meta.ts';
import type { Resource } from './scheme.ts';

/** Conversions cached by kind and stored object, so that all watchers and readers of a version share one object. */
const seen = new WeakMap<Kind, WeakMap<ApiObject, ApiObject>>();

/** Converts a stored object to the resource's version. */
export function asVersion({ kind }: Resource, stored: ApiObject): ApiObject {
  if (!kind.storedAs) return stored;
  let known = seen.get(kind);
  if (!known) seen.set(kind, (known = new WeakMap()));
  let object = known.get(stored);
  if (!object) known.set(stored, (object = kind.storedAs.fromStored(stored)));
  return object;
}

/** Converts an object to the storage version. */
export function asStored({ kind }: Resource, object: ApiObject): ApiObject {
  return kind.storedAs ? kind.storedAs.toStored(object) : object;
}

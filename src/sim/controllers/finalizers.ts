// Helpers to add and remove finalizers.
import type { ApiObject } from '../api/meta.ts';

export function hasFinalizer({ metadata }: ApiObject, finalizer: string): boolean {
  return metadata.finalizers?.includes(finalizer) ?? false;
}

/** Whether the object is being deleted and still has the finalizer. */
export function isHeld(object: ApiObject, finalizer: string): boolean {
  return object.metadata.deletionTimestamp !== undefined && hasFinalizer(object, finalizer);
}

/** Returns a copy with the finalizer added, or undefined if it is already present. */
export function addedFinalizer<T extends ApiObject>(object: T, finalizer: string): T | undefined {
  const { finalizers = [] } = object.metadata;
  if (finalizers.includes(finalizer)) return undefined;
  return { ...object, metadata: { ...object.metadata, finalizers: [...finalizers, finalizer] } };
}

/** Returns a copy with the finalizer removed, or undefined if it is not present. */
export function removedFinalizer<T extends ApiObject>(object: T, finalizer: string): T | undefined {
  const { finalizers = [], ...metadata } = object.metadata;
  if (!finalizers.includes(finalizer)) return undefined;
  const left = finalizers.filter((name) => name !== finalizer);
  return { ...object, metadata: left.length > 0 ? { ...metadata, finalizers: left } : metadata };
}

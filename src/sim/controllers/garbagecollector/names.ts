// The garbage collector's name, queue keys and finalizers.

export const NAME = 'garbage-collector-controller';
/** Marks the queue keys of owners whose dependents are to be orphaned. */
export const ORPHAN_PREFIX = 'orphan/';

/** Keeps a deleted owner until its dependents no longer refer to it. */
export const ORPHAN_FINALIZER = 'orphan';
/** Keeps a deleted owner until its dependents with blockOwnerDeletion are gone. */
export const FOREGROUND_FINALIZER = 'foregroundDeletion';

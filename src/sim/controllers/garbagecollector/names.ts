// The garbage collector's name and queue keys.

export const NAME = 'garbage-collector-controller';
/** Marks the queue keys of owners whose dependents are to be orphaned. */
export const ORPHAN_PREFIX = 'orphan/';

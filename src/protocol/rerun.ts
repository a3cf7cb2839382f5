// Runs a session again in a cluster of its own, and compares it with another run. A shared session is checked in this way.
import type { SavedSession } from './session.ts';

/** An object whose name or address may depend on a hash of its content. */
export interface GeneratedObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** For a pod: the name of its owner, its node, its address, and its phase and readiness in one text. */
  readonly owner?: string | undefined;
  readonly node?: string | undefined;
  readonly address?: string | undefined;
  readonly state?: string | undefined;
}

export interface Course {
  /** The objects before each input, at the playhead, and a while later. Each list is in the order of creation. */
  readonly moments: readonly (readonly GeneratedObject[])[];
  /** The indexes of the commands that failed. */
  readonly failed: readonly number[];
}

export interface RerunQuery {
  readonly type: 'rerun';
  readonly session: SavedSession;
  /** The course of the session from which this one was made. Its names in the inputs are replaced with those of this run. */
  readonly like?: Course | undefined;
}

export interface RerunAnswer {
  readonly type: 'rerun';
  /** The session as this run saves it. */
  readonly saved: SavedSession;
  readonly course: Course;
  /** The names and addresses of this run, by those in `like`. */
  readonly renames: Readonly<Record<string, string>>;
  /** `same`: the pods have the same states and nodes at every moment. `similar`: they end in the same states. */
  readonly likeness: 'same' | 'similar' | 'different';
  /** Everything that the commands have printed. */
  readonly printed: string;
}

// The interface between `npm run parity:record` and the recorder of each suite.

/** One field in which a new recording differs from the committed one. */
export interface Difference {
  /** The Kubernetes kind, such as `Deployment`. The report groups by kind, and then by field. */
  readonly kind: string;
  /** A path without list indexes or names that vary, such as `spec.containers[].image`. */
  readonly field: string;
  /** The id of the case, as `--only` takes it. */
  readonly case: string;
  /** The place within the case, such as the name of a step. */
  readonly step?: string;
  /** The committed value, or undefined if the field was absent. */
  readonly recorded: unknown;
  /** The new value, or undefined if the field is absent. It must be the same in every run, because the report prints it. */
  readonly new: unknown;
  /** If the set-up and not the Kubernetes release causes the difference: a sentence that says why. The report lists these apart. */
  readonly setUpReason?: string;
}

export interface UnplayableCase {
  readonly case: string;
  readonly reason: string;
}

export interface SuiteResult {
  /** The ids of the cases that were played and compared. */
  readonly played: readonly string[];
  readonly unplayable: readonly UnplayableCase[];
  readonly differences: readonly Difference[];
  /** Sentences that say what the comparison leaves out. */
  readonly notes?: readonly string[];
}

export interface RecordRequest {
  /** Writes a new recording into the output folder. `path` is that of the committed file, from the repository's root. */
  readonly write: (path: string, content: string | Uint8Array) => void;
  /** The output folder, which mirrors the repository. */
  readonly outFolder: string;
  /** Tells whether `--only` selects a case. Without that flag, all are selected. */
  readonly isSelected: (caseId: string) => boolean;
}

/**
 * Plays a suite's selected cases against the real programs, writes new recordings, and compares them with the committed ones.
 * A recorder starts its own control plane with `withControlPlane`, unless no case is selected.
 */
export type Recorder = (request: RecordRequest) => Promise<SuiteResult>;

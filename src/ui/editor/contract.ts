// The editor's interface to a session: apply, diff, and the available kinds.
import type { FieldProblem, Progress } from '../../protocol/index.ts';
import type { Live } from '../shared/live.ts';

export type { FieldProblem } from '../../protocol/index.ts';

export interface ApplyRequest {
  readonly fileName: string;
  /** The whole file: YAML or JSON, any number of documents. Parsed by the receiver, never on the page. */
  readonly text: string;
  /** Everything is checked and nothing is stored, as `--dry-run=server`. */
  readonly dryRun: boolean;
}

export interface ApplyAnswer {
  /** kubectl's output, line by line. An error line may repeat one of `problems`. */
  readonly lines: readonly { readonly text: string; readonly problem: boolean }[];
  /** The errors and their positions in the file. If the line is 0, `document` and `field` give the position. */
  readonly problems: readonly FieldProblem[];
}

export interface DiffDocument {
  /** As kubectl prints it: `deployment.apps/web`. */
  readonly object: string;
  /** YAML of the live object; empty where there is none yet. */
  readonly live: string;
  /** YAML of what the API server would hold after applying, as `kubectl diff` compares it. */
  readonly proposed: string;
}

export interface DiffAnswer {
  readonly documents: readonly DiffDocument[];
  readonly answer: ApplyAnswer;
}

/**
 * Both promises resolve when the command ends in virtual time, which may require playing or stepping. They reject if the session fails or
 * the command is undone. API server errors are part of the result.
 */
export interface EditorPort {
  /** The CustomResourceDefinitions in the cluster at the playhead. */
  readonly definitions: Live<readonly object[]>;
  /** `hear` receives progress updates for a file with several objects. */
  apply(request: ApplyRequest, hear?: (progress: Progress) => void): Promise<ApplyAnswer>;
  /** Plays the running command to its end at full speed. */
  hurry(): void;
  diff(request: Omit<ApplyRequest, 'dryRun'>): Promise<DiffAnswer>;
}

/** The points at which a script has relied on something that is not simulated. */
export interface Guesses {
  /** The latest program that was assumed to succeed, and that may have written files. */
  readonly program?: string;
  /** The latest of those programs that may be a server. */
  readonly server?: GuessedServer | undefined;
  /** A program whose output, or a file whose content, the script has used without knowing it. */
  readonly input?: string;
}

export interface GuessedServer {
  readonly name: string;
  readonly args: readonly string[];
  readonly atUs: number;
  readonly isInBackground: boolean;
}

export const NO_GUESSES: Guesses = {};

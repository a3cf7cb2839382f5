// What commands of the terminal answer.

/** What a command has printed so far, and how it ended; exitCode is undefined while it runs. */
export interface Said {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number | undefined;
  /** It waits for what happens, perhaps for ever: nobody has to wait for its end. */
  readonly follows?: boolean;
  /** It reads what is typed, at a terminal of its own or as it comes. */
  readonly reads?: 'terminal' | 'stream' | undefined;
  /** Sentences and not a table: long lines are broken. */
  readonly isProse?: boolean;
}
export type Ended = Said & { readonly exitCode: number };

export const SILENT: Ended = { stdout: '', stderr: '', exitCode: 0 };
export const out = (stdout: string, exitCode = 0): Ended => ({ stdout, stderr: '', exitCode });
export const failed = (stderr: string, exitCode = 1): Ended => ({ stdout: '', stderr: `${stderr}\n`, exitCode });

/** The exit code of a command that Ctrl+C ended. */
export const EXIT_CODE_INTERRUPTED = 130;

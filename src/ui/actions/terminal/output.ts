// The output types of terminal commands.

/** A command's output so far. `exitCode` is undefined while it runs. */
export interface ProgramOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number | undefined;
  /** The command may run indefinitely, like a watch, so the next line need not wait for it. */
  readonly follows?: boolean;
  /** The command reads typed input, either through a TTY or as a stream. */
  readonly reads?: 'terminal' | 'stream' | undefined;
  /** A program such as top fills the screen, and `q` ends it. */
  readonly isFullScreen?: boolean;
  /** The output is prose rather than a table, so long lines wrap. */
  readonly isProse?: boolean;
}
export type ProgramResult = ProgramOutput & { readonly exitCode: number };

export const NO_OUTPUT: ProgramResult = { stdout: '', stderr: '', exitCode: 0 };
export const out = (stdout: string, exitCode = 0): ProgramResult => ({ stdout, stderr: '', exitCode });
export const failed = (stderr: string, exitCode = 1): ProgramResult => ({ stdout: '', stderr: `${stderr}\n`, exitCode });

/** The exit code of a command that Ctrl+C ended. */
export const EXIT_CODE_INTERRUPTED = 130;

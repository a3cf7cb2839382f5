// The shell of a container, as the programs of its image use it.
import type { Guesses } from '../../linux/guesses.ts';
import type { Userland } from '../../linux/host.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import type { Program } from '#lib/shell/program.ts';

export interface ImageShell extends ProgramProcess {
  readonly userland: Userland;
  readonly isOnMachine: boolean;
  /** Whether it runs a step of `docker build`. */
  readonly isBuild: boolean;
  /** Whether a user waits for the output, at a prompt or through exec. */
  readonly isWatched: boolean;
  readonly isTyped: boolean;
  readonly isBackground: boolean;
  /** The program of the innermost shell, as its command named it. */
  shellProgram: string | undefined;
  guesses: Guesses;
  /** Records that a program has not really run. Its output is unknown, and it may have written to the container's volumes. */
  guessProgram(name: string, args: readonly string[], mayBeServer: boolean): void;
  command(words: readonly string[]): number;
  script(text: string, name: string, args: readonly string[]): number;
  /** Runs a builtin or a simulated tool. Returns undefined if there is none of that name. */
  simulate(name: string, args: readonly string[]): number | undefined;
}

export type ImageProgram = Program<ImageShell>;

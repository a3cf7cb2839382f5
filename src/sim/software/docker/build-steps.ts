// The result and the duration of a step of a build.
import type { FileEvent } from '../../wire/files.ts';

export interface StepResult {
  readonly files: readonly FileEvent[];
  readonly hasUnknownFiles?: boolean;
  readonly durationUs: number;
  readonly output?: string;
  /** The step's differences from a real build. */
  readonly warnings?: readonly string[];
}

export const COPY_US = 50_000;
export const RUN_US = 200_000;

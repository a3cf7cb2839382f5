// Reads a program's environment variables.
import type { ProgramArgs } from '../../wire/programs.ts';

export const variableOf = ({ variables }: ProgramArgs, name: string): string | undefined =>
  variables.findLast((variable) => variable.name === name)?.value;

export interface NumberSetting {
  readonly name: string;
  readonly fallback: number;
  readonly min: number;
  readonly max: number;
}

export const numberOf = (args: ProgramArgs, { name, fallback }: NumberSetting): number => Number(variableOf(args, name) ?? fallback);

/** Returns an error message for the first setting that is out of range. */
export function settingsError(args: ProgramArgs, settings: readonly NumberSetting[]): string | undefined {
  for (const setting of settings) {
    const { name, min, max } = setting;
    const value = numberOf(args, setting);
    if (!Number.isInteger(value) || value < min || value > max)
      return `${name} is "${variableOf(args, name)}". Set it to a whole number from ${min} to ${max}.`;
  }
  return undefined;
}

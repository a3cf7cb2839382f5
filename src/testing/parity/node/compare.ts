// Reports the differences between two recordings as readable diffs.
import { createTwoFilesPatch } from 'diff';
import { withoutVolatile } from './normalise.ts';
import type { Output, Recording } from './scenario.ts';

export interface Difference {
  /** `kubectl logs app`, `events Pod/app`, `pods app` */
  readonly part: string;
  /** Lines only in the real cluster's result start with `-`, and lines only in the simulated one with `+`. */
  readonly patch: string;
}

const HEADER_LINES = 5;

function difference(part: string, real: string, simulated: string): readonly Difference[] {
  if (real === simulated) return [];
  const lines = createTwoFilesPatch('', '', real, simulated, '', '', { context: 2 }).split('\n');
  return [{ part, patch: lines.slice(HEADER_LINES).join('\n').trimEnd() }];
}

/** Sorts a drain's rejection messages, which come in any order because it handles pods concurrently. */
const inOrder = (text: string): string =>
  text
    .split(/\n|; |, |[[\]]|Warning: /)
    .sort()
    .join('\n');

function shown({ command, code, stdout, stderr }: Output): string {
  const text = withoutVolatile(`${stdout}${stderr}exit ${code}\n`);
  return command.startsWith('drain') ? inOrder(text) : text;
}

const lines = (entries: Recording['pods' | 'events'][string] = []): string =>
  entries.map((entry) => (typeof entry === 'string' ? `${entry}\n` : `${entry.join('\n  ')}\n`)).join('');

/** Lists the differences between a real and a simulated run. */
export function differences(real: Recording, simulated: Recording): readonly Difference[] {
  return [
    ...real.outputs.flatMap((output, i) => {
      const other = simulated.outputs[i];
      return difference(`kubectl ${output.command}`, shown(output), other ? shown(other) : '');
    }),
    ...(['events', 'pods'] as const).flatMap((part) => {
      const keys = [...new Set([...Object.keys(real[part]), ...Object.keys(simulated[part])])];
      return keys.flatMap((key) => difference(`${part} ${key}`, lines(real[part][key]), lines(simulated[part][key])));
    }),
  ];
}

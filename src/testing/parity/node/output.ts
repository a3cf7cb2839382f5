// Removes time-dependent values from command output.
import { withoutVolatile } from './normalise.ts';

/** `5s`, `2m10s`, as a column or at the end of one. */
const AGE = /(?<=^|\s|\(|over )(?:\d+d)?(?:\d+h)?(?:\d+m)?\d+[smhd](?=$|\s|\))/gm;
const RANDOM = '[bcdfghjklmnpqrstvwxz2456789]';

const PATTERNS: readonly (readonly [RegExp, string])[] = [
  [/\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+0000/g, '<time>'],
  [AGE, '<age>'],
  [/<age> ago/g, '<age>'],
  [/ \(x\d+ over <age>\)/g, ''],
  [new RegExp(`-${RANDOM}{8,10}(-${RANDOM}{5})?\\b`, 'g'), '-<random>'],
  [new RegExp(`(?<=/)([a-z]+)-${RANDOM}{5}\\b`, 'g'), '$1-<random>'],
  [new RegExp(`(?<=node-debugger-\\S+)-${RANDOM}{5}\\b`, 'g'), '-<random>'],
  // Some distributions give each pod one more certificate.
  [/ +ConfigMapName: +\S+-service-ca\.crt\n +Optional: +false\n/g, ''],
  // Machine-specific details.
  [/(?<=(Machine ID|System UUID|Kernel Version|OS Image|ephemeral-storage): +)\S.*/g, '<machine>'],
  [/Debian GNU\/Linux \d+ \(\w+\) +\S+(?= \(amd64\))/g, '<machine>'],
  // Column widths depend on their content.
  [/(?<=\S) {2,}/g, '  '],
  [/ +$/gm, ''],
];

export function normaliseOutput(text: string): string {
  return PATTERNS.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), withoutVolatile(text));
}

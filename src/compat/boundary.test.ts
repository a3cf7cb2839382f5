import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

const FILES_MAX = 25;
const SOURCE = new URL('../', import.meta.url);
const NOT_COUNTED = /^(?:base\/)?compat\/|(?:^|\/)testing[/.-]|\.test\.tsx?$/;

/** A file that only reads, prints or passes on a version's number has none of these signs. */
const SIGNS: readonly RegExp[] = [
  // It asks for a rule, or imports older code.
  /\/compat\/(?!versions\.ts)[\w/-]+\.ts'/,
  // It reads a flag that stands for a rule or for the first session format.
  /\bhasGenericImage\b(?!: true)|\bwarmCaches\b|\bstableRandom\b/,
  // It compares a version with a number, or a comment describes older behaviour.
  /behaviorOf\([^)]*\) *[<>=!]+ *\d|\bbefore version [4-9]/i,
];

test(`at most ${FILES_MAX} source files outside the compatibility folder know of older behaviour`, () => {
  const paths = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
  const found = paths
    .filter((path) => /\.tsx?$/.test(path) && !NOT_COUNTED.test(path))
    .filter((path) => {
      const text = readFileSync(new URL(path, SOURCE), 'utf8');
      return SIGNS.some((sign) => sign.test(text));
    });
  expect(found).toContain('worker/host.ts');
  expect(found.length > FILES_MAX ? found : []).toEqual([]);
});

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
  // It tells the randomness of the first session format from today's.
  /\bSequentialRandom\b|\binstanceof StableRandom\b|\btiesByIdentity\b|\.stable(?:\?\.| \?| &&| [!=]==)/,
  // It compares a version with a number, or a comment describes older behaviour.
  /behaviorOf\([^)]*\) *[<>=!]+ *\d|\bbefore version [4-9]/i,
];

/**
 * `hasImageContents` is false in containers before version 4, so it is a sign too. It is also false on today's nodes. It does not count in
 * these files, where the false branch is the current behaviour of a node.
 */
const NODE_BEHAVIOR: Readonly<Record<string, string>> = {
  'sim/linux/host.ts': 'Defines the flag, as false on a node.',
  'sim/linux/process.ts': 'Declares the flag for the tools.',
  'sim/software/shell/builtins.ts': 'On a node, cd enters an unknown path only with a note.',
  'sim/software/shell/commands.ts': "A node has its own programs, prompt and error messages, not an image's.",
  'sim/software/shell/file-system.ts': "On a node, cp and mv make no assumptions about an image's files.",
  'sim/software/shell/owners.ts': "On a node, chown does not look names up in an image's accounts.",
  'sim/software/shell/system.ts': "On a node, id does not look names up in an image's accounts.",
};

const read = (path: string): string => readFileSync(new URL(path, SOURCE), 'utf8');

test.each(Object.keys(NODE_BEHAVIOR))('%s still needs its exemption', (path) => {
  expect(read(path)).toContain('hasImageContents');
});

test(`at most ${FILES_MAX} source files outside the compatibility folder know of older behaviour`, () => {
  const paths = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
  const found = paths
    .filter((path) => /\.tsx?$/.test(path) && !NOT_COUNTED.test(path))
    .filter((path) => {
      const text = read(path);
      return SIGNS.some((sign) => sign.test(text)) || (text.includes('hasImageContents') && !(path in NODE_BEHAVIOR));
    });
  expect(found).toContain('worker/host.ts');
  expect(found.length > FILES_MAX ? found : []).toEqual([]);
});

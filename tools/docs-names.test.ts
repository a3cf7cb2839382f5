// Checks that the files, folders, npm scripts and identifiers that the docs name in backticks or code blocks exist.
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../package.json' with { type: 'json' };

const read = (path: string): string => readFileSync(path, 'utf8');
const matchesIn = (text: string, pattern: RegExp): readonly string[] => text.match(pattern) ?? [];

const IGNORED = new Set(['.git', ...matchesIn(read('.gitignore'), /[^/\s]+(?=\/?$)/gm)]);
const TOP_LEVEL = readdirSync('.').filter((name) => !IGNORED.has(name));

/** Lists a file, or a folder with everything in it. The path of a folder ends with a slash. */
function pathsFrom(path: string, isFolder: boolean): readonly string[] {
  if (!isFolder) return [path];

  const entries = readdirSync(path, { withFileTypes: true });
  return [`${path}/`, ...entries.flatMap((entry) => pathsFrom(`${path}/${entry.name}`, entry.isDirectory()))];
}

const PATHS = TOP_LEVEL.flatMap((name) => pathsFrom(name, statSync(name).isDirectory()));
const FOLDER_NAMES = new Set(PATHS.filter((path) => path.endsWith('/')).map((path) => basename(path)));
const PAGES = PATHS.filter((path) => /^(?:docs\/.*|CONTRIBUTING|(?:.*\/)?README.*)\.md$/.test(path));

/** The formatter and our style put a space after the start of a comment, which tells it from a URL or a glob in a string. */
const withoutComments = (source: string): string => source.replaceAll(/(?<!\S)(?:(?:\/\/|#) .*|\{?\/\*\*?\s[^]*?\*\/)/g, '');

/** This file is left out, because it names things that do not exist. */
const SOURCE = PATHS.filter((path) => /\.(?:tsx?|m?js|css|html|ya?ml|sh)$|^\.ci\/\w/.test(path) && path !== 'tools/docs-names.test.ts')
  .map((path) => withoutComments(read(path)))
  .join('\n');

/** A word in camelCase, PascalCase or UPPER_CASE, which has a capital after its first letter. A part of `X-Remote-UID` is none. */
const IDENTIFIER = /(?<![\w-])[A-Za-z][a-z\d_]*[A-Z]\w*/g;
const SOURCE_IDENTIFIERS = new Set(matchesIn(SOURCE, IDENTIFIER));

/** A word with a slash or an extension that is no part of a URL, an absolute path or a variable. */
const PATH = /(?<![^\s`'"(=])[\w.*-]+(?:\/[\w.*-]*|\.[a-z]+)+(?![^\s`'"),;])/g;
const CODE_FILE = /\.(?:tsx?|mjs|css)$/;
const DATA_FILE = /\.(?:jsonl?|ya?ml|md|sh|link|gz)$/;

/** Whether a path in the repository ends with this one. `*` and a word in capitals, as in `content/ID.yaml`, stand for any name. */
function exists(path: string): boolean {
  // A relative import may be in any folder, and a name such as `.test.ts` is only an ending.
  const pattern = path
    .replace(/^(?:\.+\/)+/, '')
    .replace(/^\./, '*.')
    .replaceAll('.', '\\.')
    .replaceAll(/\*|\b[A-Z]+\b/g, '[^/]*');
  const ending = new RegExp(`(?:^|/)${pattern}/?$`);
  return PATHS.some((each) => ending.test(each));
}

/**
 * A path is ours if it names a file of code or begins at the repository's root. Any other path may be the reader's, as in a command or
 * in the manual, so it is ours only where a page for contributors quotes it alone. Even there, a name that the source has as a string,
 * such as `apps/v1` or `Chart.yaml`, belongs to Kubernetes or to a tool.
 */
function isOurPath(path: string, isQuotedForContributors: boolean): boolean {
  const [first = ''] = path.split('/');
  if (CODE_FILE.test(path) || (first !== path && TOP_LEVEL.includes(first))) return true;

  const isFolder = FOLDER_NAMES.has(first) && !path.includes('.');
  return isQuotedForContributors && (isFolder || DATA_FILE.test(path)) && !SOURCE.includes(path);
}

function missingPaths(code: string, isForContributors: boolean): readonly string[] {
  return matchesIn(code, PATH).filter((path) => !exists(path) && isOurPath(path, isForContributors && code === `\`${path}\``));
}

function missingScripts(code: string): readonly string[] {
  return matchesIn(code, /(?<=\bnpm run (?:-s )?)\w[\w:-]*/g).filter((name) => !Object.hasOwn(manifest.scripts, name));
}

/** The words of a path are checked with that path. */
function missingIdentifiers(code: string): readonly string[] {
  const withoutPaths = code.replaceAll(PATH, (path) => (path.includes('/') || exists(path) ? '' : path));
  return matchesIn(withoutPaths, IDENTIFIER).filter((name) => !SOURCE_IDENTIFIERS.has(name));
}

function missingNames(markdown: string, isForContributors: boolean): readonly string[] {
  const quotes = new Set(matchesIn(markdown, /```[^]*?```|``.+?``|`[^`]+`/g));
  const missing = [...quotes].flatMap((code) => [
    ...missingScripts(code),
    ...missingPaths(code, isForContributors),
    ...missingIdentifiers(code),
  ]);

  // A variable in an example of a YAML file is the reader's own.
  const examples = [...quotes].filter((code) => code.startsWith('```yaml')).join();
  const variables = matchesIn(examples, /\b[A-Z]+_[A-Z_]+\b/g);
  return [...new Set(missing)].filter((name) => !variables.includes(name));
}

test.each(PAGES)('everything that %s names exists', (page) => {
  const isManual = /^docs\/[^/]+\//.test(page);
  expect(missingNames(read(page), !isManual)).toEqual([]);
});

test.each([
  ['Do long work in pieces with `forEachWhenIdle`.', 'forEachWhenIdle'],
  ['```ts\nconst pods = new PodsByColour();\n```', 'PodsByColour'],
  ['Add it to `ALL_COLOURS`.', 'ALL_COLOURS'],
  ['See `src/sim/colours.ts`.', 'src/sim/colours.ts'],
  ['See `src/worker/world.ts`, which is in another folder.', 'src/worker/world.ts'],
  ['See `colours.ts`.', 'colours.ts'],
  ['See `colours.json`.', 'colours.json'],
  ['The folder `lib/colours` has them.', 'lib/colours'],
  ['Write `src/app/colours/ID.yaml`.', 'src/app/colours/ID.yaml'],
  ['```sh\nnpm run -s colours -- --all\n```', 'colours'],
])('a missing name is found in %j', (markdown, name) => {
  expect(missingNames(markdown, true)).toEqual([name]);
});

test('existing names, placeholders and the files of the reader are accepted', () => {
  const existing = '`lazyModule()`, `VIEW_NAMES`, `src/sim/world.ts`, `world.ts`, `lib/base`, `npm run unit`, `content/ID.yaml`';
  expect(missingNames(`${existing}, \`apps/v1\`, \`kubectl apply -f colours.yaml\``, true)).toEqual([]);
  expect(missingNames('Save it as `colours.yaml`.', false)).toEqual([]);
});

test('a name that remains only in a comment does not count', () => {
  const source = "/**\n * oldName\n */\nnewName('https://a/*/b'); // oldName\nkey: otherName # oldName";
  expect(matchesIn(withoutComments(source), IDENTIFIER)).toEqual(['newName', 'otherName']);
});

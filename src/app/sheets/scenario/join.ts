// Joins the pages of a Killercoda scenario into one sheet. Each page's scripts become commands before its text:
//
//     lab/index.json              # The kiosk
//     lab/prepare.sh              bash ~/lab/prepare.sh
//     lab/intro.md         -->    …
//     lab/step1/text.md           ## Load the opening hours
//     lab/assets/kiosk.yaml       …                            and the file ~/kiosk.yaml
import i18next from 'i18next';
import { quote } from '#lib/shell/quote.ts';
import { isScenarioIndex } from '#app/project/markdown.ts';
import { folderOf, isBelow, pathFrom } from '#app/project/paths.ts';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import type { FileText } from '#protocol/index.ts';
import { withoutFrontMatter } from '../read/deck/front-matter.ts';
import { type Source, isBlank, sourceOf } from '../read/source.ts';
import { sheetProblemText } from '../words.ts';
import { placedAssets } from './assets.ts';
import { type Page, readScenarioIndex } from './index-file.ts';
import { originComment } from './origins.ts';
import '../texts.ts';

export interface Scenario {
  /** It has the name of the index. */
  readonly sheet: FileText;
  /** The scripts, and the assets at their places. The sheet cannot run without them. */
  readonly files: readonly FileText[];
  /** A sentence about each file that the index names and the folder lacks. */
  readonly notes: readonly string[];
}

const HEADING = /^#{1,6} /;

/** Finds a file by its path in the index. */
type Finder = (path: string | undefined) => FileText | undefined;

const missingText = (path: string): string => i18next.t('scenario.missing', { ns: 'sheets', path });

const pathsOf = ({ background, foreground, text }: Page): readonly string[] =>
  [background, foreground, text].filter((path) => path !== undefined);

/** Lists a page's lines from the first that has text. */
function contentOf(text: string): Source {
  const lines = withoutFrontMatter(sourceOf(text));
  const start = lines.findIndex((line) => !isBlank(line.text));
  return start < 0 ? [] : lines.slice(start);
}

function scriptLines(program: 'bash' | 'source', path: string | undefined, find: Finder): readonly string[] {
  const script = find(path);
  if (path === undefined || !script) return [];

  const command = `${program} ~/${quote(script.name)}`;
  // The fence is line 0, so that the command counts as the script's first line.
  return [
    i18next.t('scenario.script', { ns: 'sheets' }),
    '',
    originComment({ file: path, line: 0 }),
    '```bash',
    command,
    '```{{exec}}',
    '',
  ];
}

function pageLines(page: Page, find: Finder): readonly string[] {
  const content = contentOf(find(page.text)?.text ?? '');
  const hasHeading = HEADING.test(content[0]?.text ?? '');
  const heading = hasHeading ? content[0]?.text : page.title && `## ${page.title}`;
  const body = hasHeading ? content.slice(1) : content;

  const missing = pathsOf(page).filter((path) => !find(path));
  const origin = body[0] && originComment({ file: page.text ?? '', line: body[0].line });
  return [
    // Without a heading, a separator begins the page's chapter.
    heading || '***',
    '',
    ...missing.flatMap((path) => [`> ${missingText(path)}`, '']),
    // A foreground script mostly waits for the background script to finish.
    ...scriptLines('bash', page.background, find),
    ...scriptLines('source', page.foreground, find),
    ...(origin === undefined ? [] : [origin, ...body.map(({ text }) => text)]),
    '',
  ];
}

function joinScenario(indexFile: FileText, files: readonly FileText[]): Scenario | { readonly problem: string } {
  const index = readScenarioIndex(indexFile.text);
  if ('error' in index) return { problem: i18next.t('scenario.invalid', { ns: 'sheets', name: indexFile.name, error: index.error }) };

  const folder = folderOf(indexFile.name);
  const byName = new Map(files.map((file) => [file.name, file]));
  const find: Finder = (path) => (path === undefined ? undefined : byName.get(pathFrom(folder, path)));
  if (!index.pages.some(({ text }) => find(text)))
    return { problem: i18next.t('scenario.noPages', { ns: 'sheets', name: indexFile.name }) };

  const { pages } = index;
  // An index may name one long page thousands of times.
  const length = pages.reduce((sum, { text }) => sum + (find(text)?.text.length ?? 0), 0);
  if (length > SHEET_LIMITS.characters) return { problem: sheetProblemText('tooLong', indexFile.name) };

  const lines = [...(index.title === '' ? [] : [`# ${index.title}`, '']), ...pages.flatMap((page) => pageLines(page, find))];
  const scripts = pages.flatMap(({ background, foreground }) => [find(background), find(foreground)]).filter((file) => file !== undefined);
  return {
    sheet: { name: indexFile.name, text: lines.join('\n') },
    files: [...new Set(scripts), ...placedAssets(index.assets, folder, files)],
    notes: pages.flatMap(pathsOf).flatMap((path) => (find(path) ? [] : missingText(path))),
  };
}

/** Whether an index lists a file as the text of a page. */
export function hasPage(indexFile: FileText, name: string): boolean {
  const index = isScenarioIndex(indexFile) ? readScenarioIndex(indexFile.text) : undefined;
  const pages = index && 'pages' in index ? index.pages : [];
  return pages.some(({ text }) => text !== undefined && pathFrom(folderOf(indexFile.name), text) === name);
}

/** Returns the scenario of which a file is the index or a page, and undefined for any other file. */
export function scenarioOf(file: FileText, files: readonly FileText[]): Scenario | { readonly problem: string } | undefined {
  const indexFile = isScenarioIndex(file)
    ? file
    : files.find((each) => isBelow(folderOf(each.name), file.name) && hasPage(each, file.name));
  return indexFile && joinScenario(indexFile, files);
}

// `wheelhouse check FILE.md`: rehearses a sheet or a Killercoda scenario without a browser. Its commands reach only the simulator.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import i18next from 'i18next';
import { decodeText } from '#lib/base/decode-text.ts';
import { hasPromptOnNode } from '#lib/kubernetes/course-options.ts';
import { translateHints } from '#app/i18n/hints.ts';
import { type Language, setLanguage } from '#app/i18n/index.ts';
import { hasMarkdownName } from '#app/project/markdown.ts';
import { openListing } from '#app/project/open/open.ts';
import { withSheetFiles } from '#app/project/open/sheets.ts';
import { openCourseFolder } from '#app/sheets/course-folder.ts';
import { parseSheet } from '#app/sheets/read/parse.ts';
import { type LineReport, type RehearsalStart, isFailure, rehearse } from '#app/sheets/rehearsal.ts';
import { hasPage, scenarioOf } from '#app/sheets/scenario/join.ts';
import { originFinder } from '#app/sheets/scenario/origins.ts';
import { type Sheet, hasCommands } from '#app/sheets/sheet.ts';
import { sheetProblemText } from '#app/sheets/words.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { changedConfig, planClusterChange } from '#app/state/course-cluster.ts';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import { findCourseMismatch } from '#app/terminal/course-mismatch.ts';
import { StallError } from '#sim/stall-guard.ts';
import { hostDriver } from './host-driver.ts';
import { projectFilesAt } from './project-files.ts';
import { type CheckedSheet, jsonLines, textLines } from './sheet-report.ts';
import { UsageError } from './users.ts';

interface CheckOptions {
  readonly language: Language;
  readonly isJson: boolean;
}

/** No encoding takes more bytes for a character. */
const CHARACTER_BYTES_MAX = 4;
/** One adaptation lets further lines run, and those may show the need for another. */
const ADAPTATIONS_MAX = 2;
const INDEX_NAME = 'index.json';

function readSheetText(file: string): string {
  if (statSync(file).size > SHEET_LIMITS.characters * CHARACTER_BYTES_MAX) throw new UsageError(sheetProblemText('tooLong', file));

  const decoded = decodeText(readFileSync(file));
  if (typeof decoded === 'string') throw new UsageError(i18next.t(`open.refused.${decoded}`, { ns: 'work', name: file }));
  return decoded.text;
}

/** A sheet as it was read from the disk. */
interface OpenedSheet extends Pick<RehearsalStart, 'name' | 'files'>, Pick<CheckedSheet, 'sheet' | 'notes' | 'originOf'> {}

const nameIn = (folder: string, file: string): string =>
  `${basename(resolve(folder)) || 'project'}/${relative(folder, file).replaceAll(sep, '/')}`;

function parsed(text: string, file: string): Sheet {
  const sheet = parseSheet(text, basename(file));
  if (typeof sheet === 'string') throw new UsageError(sheetProblemText(sheet, file));
  return sheet;
}

/** Reads the sheet's folder as the page does when it is dropped. */
async function openMarkdown(file: string): Promise<OpenedSheet> {
  const text = readSheetText(file);
  const sheet = parsed(text, file);

  // A lab may use the manifests of the one before it.
  const usesParent = sheet.steps.some((step) => step.kind === 'command' && step.text.includes(' ../'));
  const folder = resolve(dirname(file), usesParent ? '..' : '.');
  const name = nameIn(folder, file);

  const listing = { files: projectFilesAt(folder), unopened: [] };
  const opened = await openListing(listing);
  if (opened !== 'tooManyFiles') return { sheet, name, files: opened.files, notes: [] };

  const { files, note } = await openCourseFolder(listing, [{ name, text }]);
  return { sheet, name, files, notes: [note] };
}

async function openScenario(indexPath: string): Promise<OpenedSheet> {
  const folder = dirname(indexPath);
  const index = { name: nameIn(folder, indexPath), text: readSheetText(indexPath) };
  const listing = { files: projectFilesAt(folder), unopened: [] };
  const { files } = await withSheetFiles({ files: [index], sessions: [], refused: [], skipped: 0 }, listing);

  const scenario = scenarioOf(index, files) ?? { problem: i18next.t('scenario.noPages', { ns: 'sheets', name: indexPath }) };
  if ('problem' in scenario) throw new UsageError(scenario.problem);

  const { name, text } = scenario.sheet;
  const findOrigin = originFinder(text);
  const originOf: OpenedSheet['originOf'] = (line) => {
    const origin = findOrigin(line);
    return origin && { ...origin, file: join(folder, origin.file) };
  };
  return { sheet: parsed(text, indexPath), name, files: scenario.files, notes: scenario.notes, originOf };
}

/** Returns the path of a scenario's index, given that index, its folder or one of its pages. */
function findScenarioIndex(path: string): string | undefined {
  if (statSync(path).isDirectory()) return join(path, INDEX_NAME);
  if (!hasMarkdownName(path)) return path;

  const isListedIn = (indexPath: string): boolean => {
    if (!existsSync(indexPath) || statSync(indexPath).size > SHEET_LIMITS.characters) return false;
    const folder = dirname(indexPath);
    return hasPage({ name: nameIn(folder, indexPath), text: readSheetText(indexPath) }, nameIn(folder, path));
  };
  return ['.', '..', '../..'].map((up) => join(dirname(path), up, INDEX_NAME)).find(isListedIn);
}

/** A step in which the simulator stalls fails, and is the last that is played. */
async function rehearseUntilStall(sheet: Sheet, start: RehearsalStart): Promise<readonly LineReport[]> {
  const reports: LineReport[] = [];
  try {
    for await (const report of rehearse(sheet, start, hostDriver())) reports.push(report);
  } catch (error) {
    const step = sheet.steps[reports.length];
    if (!(error instanceof StallError) || !step) throw error;

    const cause = `${translateHints(error.message)}\n${i18next.t('rehearsal.stalled', { ns: 'sheets' })}`;
    reports.push({ step, text: step.text, verdict: 'fails', cause, notes: [], commands: [] });
  }
  return reports;
}

/** Where the page would offer to adapt the cluster to the course, this adapts it and begins again. */
async function rehearseAdapted(sheet: Sheet, first: RehearsalStart): Promise<RehearsalStart & { readonly reports: readonly LineReport[] }> {
  let start = first;
  for (let adaptations = 0; ; adaptations++) {
    const reports = await rehearseUntilStall(sheet, start);

    const { config } = start;
    const settings = findCourseMismatch(
      reports.flatMap(({ commands }) => commands),
      config,
    );
    if (!settings || adaptations === ADAPTATIONS_MAX) return { ...start, reports };
    start = { ...start, config: changedConfig(config, planClusterChange(config, settings)) };
  }
}

async function checked(file: string): Promise<CheckedSheet> {
  const t = i18next.getFixedT(null, 'sheets');
  const indexPath = findScenarioIndex(file);
  const { name, files, ...opened } = await (indexPath === undefined ? openMarkdown(file) : openScenario(indexPath));
  const { config, reports } = await rehearseAdapted(opened.sheet, { config: DEFAULT_CONFIG, name, files });

  const notes = [
    ...opened.notes,
    config !== DEFAULT_CONFIG && t('rehearsal.adopted', { nodes: config.nodes.map((node) => node.name).join(', ') }),
    hasPromptOnNode(config.options) && t('rehearsal.adoptedPrompt'),
    !hasCommands(opened.sheet) && t('noCommands'),
  ];
  return { ...opened, reports, notes: notes.filter((each) => typeof each === 'string') };
}

/** Returns whether the sheet has commands, and none fails. A limit of the simulator is no failure of the sheet. */
export async function checkSheet(file: string, { language, isJson }: CheckOptions, print: (line: string) => void): Promise<boolean> {
  await setLanguage(language);
  const result = await checked(file);

  // Replace control characters, so that a sheet cannot send escape sequences to the terminal. JSON escapes only some of them.
  for (const line of isJson ? jsonLines(result) : textLines(result, file)) print(line.replaceAll(/\p{Cc}/gu, ' '));
  return hasCommands(result.sheet) && !result.reports.some(isFailure);
}

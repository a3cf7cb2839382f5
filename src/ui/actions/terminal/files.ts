// The terminal's files are the editor's tabs. A folder exists if a file name starts with it. A URL maps to the tab with the same file name,
// because the page downloads nothing.
import { readArgs } from '../../../shell/programs/args.ts';
import type { FileText } from '../../../protocol/index.ts';
import { type ProgramResult, NO_OUTPUT, failed, out } from './output.ts';

export interface Files {
  all(): readonly FileText[];
  write(name: string, text: string): void;
  remove(name: string): void;
  /** Opens the file in the editor, creating it if needed. */
  open(name: string): void;
  /** The message that asks the user to paste a URL's content into this tab. */
  absent(address: string, name: string): string;
}

export const fileName = (path: string): string => path.replace(/^\.\//, '');
const folderName = (path: string): string => fileName(path).replace(/^\.$|\/+$/, '');

export const readFileText = (files: Files, path: string): string | undefined =>
  files.all().find(({ name }) => name === fileName(path))?.text;

/** Whether `path` names this file or a folder that contains it. */
export function isAt(path: string, { name }: FileText): boolean {
  const folder = folderName(path);
  return name === folder || folder === '' || name.startsWith(`${folder}/`);
}
const filesAt = (files: Files, path: string): readonly FileText[] => files.all().filter((file) => isAt(path, file));

function list(files: Files, path: string): ProgramResult {
  const folder = folderName(path);
  const found = filesAt(files, path).map(({ name }) => (name === folder || folder === '' ? name : name.slice(folder.length + 1)));
  return found.length === 0 && folder !== ''
    ? failed(`ls: ${path}: No such file or directory`)
    : out(found.map((name) => `${name}\n`).join(''));
}

function remove(files: Files, paths: readonly string[], isForced: boolean): ProgramResult {
  const missing = paths.filter((path) => filesAt(files, path).length === 0);
  for (const path of paths) for (const { name } of filesAt(files, path)) files.remove(name);
  return missing.length === 0 || isForced
    ? NO_OUTPUT
    : failed(missing.map((path) => `rm: cannot remove '${path}': No such file or directory`).join('\n'));
}

function move(files: Files, from: string, to: string): ProgramResult {
  const text = readFileText(files, from);
  if (text === undefined) return failed(`mv: cannot stat '${from}': No such file or directory`);
  const isFolder = to.endsWith('/') || (readFileText(files, to) === undefined && filesAt(files, to).length > 0);
  files.remove(fileName(from));
  files.write(isFolder ? [folderName(to), baseName(from)].filter(Boolean).join('/') : fileName(to), text);
  return NO_OUTPUT;
}

// ---- URLs ----

/** Matches the URL of a file, as opposed to a server's page: it ends in a name with an extension. */
const WEB_FILE = /^https?:\/\/[\w-]+(?:\.[\w-]+)*\.[a-z]{2,}(?::\d+)?\/(?:\S*\/)?[^\s/?#]+\.[a-z]\w*(?:[?#]\S*)?$/i;
const baseName = (path: string): string => /([^/?#]*)(?:[?#].*)?$/.exec(path)?.[1] ?? '';

/** Returns the text of the tab for a URL. If there is none, opens the tab and asks the user to paste the content. */
function textForUrl(files: Files, address: string, name = baseName(address)): string | ProgramResult {
  const text = readFileText(files, name) ?? '';
  if (text !== '') return text;
  files.open(fileName(name));
  return { ...failed(files.absent(address, fileName(name))), isProse: true };
}

/** Replaces URLs in kubectl's arguments with tab names, or returns a message if a tab has to be filled first. */
export function withTabs(files: Files, words: readonly string[]): readonly string[] | ProgramResult {
  const end = words.indexOf('--');
  const tabs: string[] = [];
  for (const [i, word] of words.entries()) {
    const flag = /^(?:-f=?|--filename=)(?=https?:)/.exec(word)?.[0] ?? (/^(?:-f|--filename)$/.test(words[i - 1] ?? '') ? '' : undefined);
    if (flag === undefined || (end >= 0 && i > end)) {
      tabs.push(word);
      continue;
    }
    const names: string[] = [];
    for (const path of word.slice(flag.length).split(',')) {
      const text = /^https?:/.test(path) ? textForUrl(files, path) : '';
      if (typeof text !== 'string') return text;
      names.push(text === '' ? path : baseName(path));
    }
    tabs.push(flag + names.join(','));
  }
  return tabs;
}

/** Handles `wget URL -O FILE` and `curl -LO URL`. Returns undefined if the command is not a file download. */
function download(files: Files, program: 'curl' | 'wget', words: readonly string[]): ProgramResult | undefined {
  const args = readArgs(words, program === 'curl' ? 'oHXdAuem' : 'OPT', ['output']);
  const address = args.words.find((word) => WEB_FILE.test(word));
  if (address === undefined) return undefined;
  const path = program === 'curl' ? args.value('o', 'output') : args.value('O');
  const isPrinted = path === '-' || (program === 'curl' && path === undefined && !args.has('O'));
  const text = textForUrl(files, address, isPrinted ? undefined : path);
  return typeof text === 'string' ? out(isPrinted ? text : '') : text;
}

/** Runs a file utility. Returns undefined if `name` is not one. */
export function fileProgram(files: Files, name: string, args: readonly string[], input = ''): ProgramResult | undefined {
  const paths = args.filter((arg) => !arg.startsWith('-'));
  switch (name) {
    case 'ls':
      return list(files, paths[0] ?? '.');
    case 'mkdir':
      return NO_OUTPUT;
    case 'touch':
      for (const path of paths) if (readFileText(files, path) === undefined) files.write(fileName(path), '');
      return NO_OUTPUT;
    case 'rm':
      return remove(
        files,
        paths,
        args.some((arg) => /^-\w*f/.test(arg)),
      );
    case 'mv':
      return move(files, paths[0] ?? '', paths[1] ?? '');
    case 'tee':
      for (const path of paths) files.write(fileName(path), (args.includes('-a') ? (readFileText(files, path) ?? '') : '') + input);
      return out(input);
    case 'curl':
    case 'wget':
      return download(files, name, args);
    default:
      return undefined;
  }
}

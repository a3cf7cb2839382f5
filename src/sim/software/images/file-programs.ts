// Programs that fetch, unpack, link or fill in files in a container. Most leave files whose content is unknown.
import { unpackTar } from '../../../base/tar.ts';
import { readArgs } from '../../../shell/programs/args.ts';
import { absolute } from '../../linux/files.ts';
import { readAll } from '../shell/text.ts';
import { assumeProgram, assumeSuccess, isVersionQuery, markProgramsUnknown, markSystemUnknown, markUnknown } from './assumptions.ts';
import { failWith } from './image-shell.ts';
import type { ImageProgram, ImageShell } from './image-shell.ts';

const lastPart = (path: string): string =>
  path
    .replace(/\?.*|\/+$/g, '')
    .split('/')
    .at(-1) ?? '';

/** A build has no network here. In a container, curl and wget are simulated. */
const download: ImageProgram = (words, shell, name) => {
  if (!shell.isBuild) return undefined;
  if (isVersionQuery(words)) return assumeSuccess(name, shell);
  const isCurl = name === 'curl';
  const args = readArgs(words, isCurl ? 'oHXduAm' : 'OPTtU', ['output', 'output-document', 'header', 'retry', 'proto']);
  // No public name lacks a dot.
  const host = args.words.flatMap((word) => /^https?:\/\/([\w-]+)(?:[:/]|$)/.exec(word)?.slice(1) ?? [])[0];
  if (host !== undefined && host !== 'localhost')
    return isCurl ? failWith(shell, 6, `curl: (6) Could not resolve host: ${host}`) : failWith(shell, 1, `wget: bad address '${host}'`);
  const remote = lastPart(args.words.find((word) => word.includes('://')) ?? args.words[0] ?? '') || 'index.html';
  const usual = isCurl ? (args.has('O', 'remote-name') ? remote : '-') : `${args.value('P') ?? '.'}/${remote}`;
  const output = args.value(isCurl ? 'o' : 'O', 'output', 'output-document') ?? usual;
  const path = absolute(output, shell.folder);
  if (output === '-') {
    // The output usually goes to a shell or to tar.
    markProgramsUnknown(shell);
    markSystemUnknown(shell);
  } else {
    const problem = shell.files.writeError(path, shell.nowUs);
    if (problem !== undefined) return failWith(shell, 1, `${name}: ${output}: ${problem}`);
    shell.files.write(path, undefined, shell.nowUs);
  }
  return assumeSuccess(name, shell);
};

/** Whether a line packs a volume, whose files are known, or unpacks an archive that was made that way. */
function isVolumeArchive([option = '', archive = '', ...rest]: readonly string[], { files, folder, nowUs, isBuild }: ImageShell): boolean {
  if (isBuild || !/^-?[cxzvp]+f$/.test(option) || rest.some((word) => word.startsWith('-') && word !== '-C')) return false;
  if (option.includes('x')) return Boolean(unpackTar(files.contentOf(absolute(archive, folder), nowUs) ?? '')?.length);
  const source = absolute(rest.find((word) => word !== '-C') ?? '', folder);
  return files.isMounted(source) && files.isKnown(source, nowUs);
}

/** The simulated tar reads and writes streams, for `kubectl cp`, and the backups of volumes. */
const tar: ImageProgram = (args, shell, name) => {
  const at = args.findIndex((word, i) => (i === 0 || word.startsWith('-')) && /^-?[a-zA-Z]*f[a-zA-Z]*$/.test(word));
  const archive = at < 0 ? '-' : (args[at + 1] ?? '-');
  if ((archive === '-' && !shell.isBuild) || isVolumeArchive(args, shell)) return undefined;
  const isCreating = args.some((word, i) => (i === 0 || word.startsWith('-')) && /^-?[a-z]*c[a-z]*$/.test(word));
  if (archive !== '-' && !isCreating && !shell.files.exists(absolute(archive, shell.folder), shell.nowUs))
    return failWith(shell, 2, `tar: ${archive}: Cannot open: No such file or directory`);
  return assumeProgram(name, args, shell, true);
};

const git: ImageProgram = (args, shell, name) => {
  if (shell.isWatched) return undefined;
  const [verb, url = '', folder = lastPart(url).replace(/\.git$/, '')] = readArgs(args, 'bcC', ['branch', 'depth']).words;
  if (verb === 'clone') markUnknown(folder, shell);
  else if (/^(?:pull|checkout|submodule)$/.test(verb ?? '')) markUnknown('.', shell);
  return assumeSuccess(name, shell);
};

/** Links are not simulated, so the new name gets a copy. */
const ln: ImageProgram = (args, shell, name) => {
  const { files, folder, nowUs } = shell;
  const [source, given = '.'] = args.filter((word) => !word.startsWith('-'));
  if (shell.isWatched || source === undefined) return undefined;
  const place = absolute(given, folder);
  const target = files.isFolder(place, nowUs) ? absolute(lastPart(source), place) : place;
  const origin = absolute(source, absolute('..', target));
  const problem = files.writeError(target, nowUs);
  if (problem !== undefined) return failWith(shell, 1, `ln: ${given}: ${problem}`);
  if (files.isFolder(origin, nowUs)) markUnknown(target, shell);
  else if (!origin.startsWith('/dev/')) {
    files.write(target, files.contentOf(origin, nowUs), nowUs);
    files.change(target, { mode: files.accessOf(origin, nowUs).mode }, nowUs);
  }
  return assumeSuccess(name, shell);
};

/** An argument such as `'$A $B'` limits the variables that are replaced. */
const envsubst: ImageProgram = ([only], shell) => {
  const names: readonly string[] | undefined = only?.match(/\w+/g) ?? undefined;
  const text = readAll(shell).replaceAll(/\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g, (whole, braced?: string, bare?: string) => {
    const name = braced ?? bare ?? '';
    return names && !names.includes(name) ? whole : (shell.environment.get(name) ?? '');
  });
  if (!shell.over) shell.emit(text);
  return 0;
};

/** The simulated find has only these tests and actions. */
const FIND_OPTIONS = /^-(?:name|type|m(?:in|ax)depth|delete|print)$/;

const find: ImageProgram = (args, shell, name) => {
  const other = args.find((word) => /^(?:-[a-z]|!$)/.test(word) && !FIND_OPTIONS.test(word));
  return other === undefined ? undefined : assumeProgram(`${name} ${other}`, [], shell, true);
};

export const FILE_PROGRAMS: Readonly<Record<string, ImageProgram>> = { curl: download, wget: download, tar, git, ln, envsubst, find };

// Programs that fetch, link or fill in files in a container. Most leave files whose content is unknown.
import { outputPath, readHttpArgs } from '#lib/shell/programs/http-syntax.ts';
import { fail, readAll } from '#lib/shell/program.ts';
import { operandsOf, readArgs } from '#lib/shell/programs/args.ts';
import { absolute } from '../../linux/files.ts';
import { assumeProgram, assumeSuccess, isVersionQuery, markProgramsUnknown, markSystemUnknown, markUnknown } from './assumptions.ts';
import type { ImageProgram } from './image-shell.ts';

const lastPart = (path: string): string =>
  path
    .replace(/\?.*|\/+$/g, '')
    .split('/')
    .at(-1) ?? '';

/** A build has no network here. In a container, curl and wget are simulated. */
export const assumeDownload: ImageProgram = (words, shell, name) => {
  if (!shell.isBuild) return undefined;
  if (isVersionQuery(words)) return assumeSuccess(name, shell);
  const client = name === 'curl' ? name : 'wget';
  const args = readHttpArgs(client, words, ['proto']);
  // No public name lacks a dot.
  const host = args.words.flatMap((word) => /^https?:\/\/([\w-]+)(?:[:/]|$)/.exec(word)?.slice(1) ?? [])[0];
  if (host !== undefined && host !== 'localhost')
    return client === 'curl' ? fail(shell, `curl: (6) Could not resolve host: ${host}`, 6) : fail(shell, `wget: bad address '${host}'`);
  const remote = lastPart(args.words.find((word) => word.includes('://')) ?? args.words[0] ?? '') || 'index.html';
  const output = outputPath(client, args, remote);
  const path = absolute(output, shell.folder);
  if (output === '-') {
    // The output usually goes to a shell or to tar.
    markProgramsUnknown(shell);
    markSystemUnknown(shell);
  } else {
    const problem = shell.files.writeError(path, shell.nowUs);
    if (problem !== undefined) return fail(shell, `${name}: ${output}: ${problem}`);
    shell.files.write(path, undefined, shell.nowUs);
  }
  return assumeSuccess(name, shell);
};

export const git: ImageProgram = (args, shell, name) => {
  if (shell.isWatched) return undefined;
  const [verb, url = '', folder = lastPart(url).replace(/\.git$/, '')] = readArgs(args, 'bcC', ['branch', 'depth']).words;
  if (verb === 'clone') markUnknown(folder, shell);
  else if (/^(?:pull|checkout|submodule)$/.test(verb ?? '')) markUnknown('.', shell);
  shell.guessProgram(name, args, false);
  return assumeSuccess(name, shell);
};

/** Links are not simulated, so the new name gets a copy. */
export const ln: ImageProgram = (args, shell, name) => {
  const { files, folder, nowUs } = shell;
  const [source, given = '.'] = operandsOf(args);
  if (shell.isWatched || source === undefined) return undefined;
  const place = absolute(given, folder);
  const target = files.isFolder(place, nowUs) ? absolute(lastPart(source), place) : place;
  const origin = absolute(source, absolute('..', target));
  const problem = files.writeError(target, nowUs);
  if (problem !== undefined) return fail(shell, `ln: ${given}: ${problem}`);
  if (files.isFolder(origin, nowUs)) markUnknown(target, shell);
  else if (!origin.startsWith('/dev/')) {
    files.write(target, files.contentOf(origin, nowUs), nowUs);
    files.change(target, { mode: files.accessOf(origin, nowUs).mode }, nowUs);
  }
  return assumeSuccess(name, shell);
};

/** An argument such as `'$A $B'` limits the variables that are replaced. */
export const envsubst: ImageProgram = ([only], shell) => {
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

export const findWithOtherOptions: ImageProgram = (args, shell, name) => {
  const other = args.find((word) => /^(?:-[a-z]|!$)/.test(word) && !FIND_OPTIONS.test(word));
  return other === undefined ? undefined : assumeProgram(`${name} ${other}`, [], shell, true);
};

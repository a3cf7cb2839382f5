// tar. It packs and unpacks the streams of `kubectl cp` and the backups of volumes. Nothing is compressed.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { type TarEntry, packTar, unpackTar } from '#lib/base/tar.ts';
import { absolute } from '#lib/shell/paths.ts';
import { NOT_FOUND, fail, print, readAll } from '#lib/shell/program.ts';
import { valueAfter } from '#lib/shell/programs/args.ts';
import { changePath, forEachPath, report, writeFile } from '#lib/shell/programs/paths.ts';
import { NO_SUCH_FILE } from '#lib/shell/wording.ts';
import type { ToolProcess } from '../../linux/process.ts';
import { assumeProgram } from '../images/assumptions.ts';
import type { ImageProgram, ImageShell } from '../images/image-shell.ts';
import { alternativeHint } from '../system/hints.ts';

function unpack(process: ToolProcess, folder: string, archive: string | undefined): number {
  const { fs } = process;
  if (archive !== undefined && !fs.exists(archive)) return report(process, 'tar', 'read', archive, NO_SUCH_FILE);
  const text = archive === undefined ? readAll(process) : fs.read(archive);
  if (text === undefined) process.files.markUnknownContent(folder, process.nowUs);
  if (text === undefined || process.over) return 0;
  const entries = unpackTar(text);
  if (!entries) return fail(process, 'tar: invalid tar header checksum');
  const contents = new Map(entries.map(({ name, content }) => [absolute(name, folder), content]));
  return forEachPath([...contents.keys()], (path) => {
    const content = contents.get(path);
    return content === undefined ? changePath(process, 'tar', path, () => fs.makeFolder(path)) : writeFile(process, 'tar', path, content);
  });
}

/** Names what an archive of a path lacks: the entries and the contents that are not simulated. */
function noteOmissions(process: ToolProcess, path: string): void {
  const { fs } = process;
  if (fs.isFolder(path)) {
    process.explain('unlisted', path);
    for (const name of fs.namesIn(path)) noteOmissions(process, absolute(name, path));
  } else if (process.files.contentOf(path, process.nowUs) === undefined) process.explain('unknownContent', path);
}

function pack(process: ToolProcess, folder: string, paths: readonly string[], archive: string | undefined): number {
  const { fs, files, nowUs, startedUnixUs } = process;
  const entries: TarEntry[] = [];
  for (const path of paths) {
    const top = absolute(path, folder);
    if (!fs.exists(top)) return fail(process, `tar: ${path}: ${NO_SUCH_FILE}\ntar: error exit delayed from previous errors`);
    const known = [top, ...fs.below(top)].filter((each) => fs.isKnown(each));
    if (known.length === 0) return fail(process, `tar: ${path}: ${DOES_NOT_SIMULATE} the files in an image`);
    noteOmissions(process, top);
    // Like tar, keep names as given but strip leading slashes.
    for (const each of known)
      entries.push({
        name: `${path}${each.slice(top.length)}`.replace(/^\/+/, ''),
        content: fs.isFolder(each) ? undefined : (files.contentOf(each, nowUs) ?? ''),
      });
  }
  const text = packTar(entries, (startedUnixUs + nowUs) / 1_000_000);
  return archive === undefined ? print(process, text) : writeFile(process, 'tar', archive, text);
}

/** Runs `tar cf - PATH…` or `tar xf - [-C FOLDER]`, or the same with a file in place of `-`. */
export function packOrUnpack(args: readonly string[], process: ToolProcess): number {
  if (!process.hasTar) return fail(process, 'sh: tar: not found', NOT_FOUND);
  const option = (args[0] ?? '').replace(/^-/, '');
  const folder = process.fs.absolute(valueAfter(args, '-C') ?? '.');
  const archive = option.includes('f') && args[1] !== '-' ? args[1] : undefined;
  if (option.includes('x')) return unpack(process, folder, archive);
  const paths = args.slice(archive === undefined ? 1 : 2).filter((word, i, all) => word !== '-' && word !== '-C' && all[i - 1] !== '-C');
  return option.includes('c') ? pack(process, folder, paths, archive) : fail(process, `tar: unsupported option ${option}`);
}

/** Whether a line packs a volume, whose files are known, or unpacks an archive that was made that way. */
function isVolumeArchive([option = '', archive = '', ...rest]: readonly string[], { fs, files }: ImageShell): boolean {
  if (!/^-?[cxzvp]+f$/.test(option) || rest.some((word) => word.startsWith('-') && word !== '-C')) return false;
  if (option.includes('x')) return Boolean(unpackTar(fs.read(archive) ?? '')?.length);
  const source = fs.absolute(rest.find((word) => word !== '-C') ?? '');
  return files.isMounted(source) && fs.isKnown(source);
}

/** A machine that a user administers refuses other archives, and a container assumes that they hold unknown files. */
export const tar: ImageProgram = (args, shell, name) => {
  if (shell.isOnMachine && shell.userland.programs && !args.includes('-'))
    return fail(shell, alternativeHint([name, ...args].join(' '), 'cp -r'), 2);
  const indexOfOption = (pattern: RegExp): number => args.findIndex((word, i) => (i === 0 || word.startsWith('-')) && pattern.test(word));
  const at = indexOfOption(/^-?[a-zA-Z]*f[a-zA-Z]*$/);
  const archive = at < 0 ? '-' : (args[at + 1] ?? '-');
  const isInImage = !shell.isOnMachine && shell.image !== '';
  if (!isInImage || (!shell.isBuild && (archive === '-' || isVolumeArchive(args, shell)))) return packOrUnpack(args, shell);
  const isCreating = indexOfOption(/^-?[a-z]*c[a-z]*$/) >= 0;
  if (archive !== '-' && !isCreating && !shell.fs.exists(archive)) return fail(shell, `tar: ${archive}: Cannot open: ${NO_SUCH_FILE}`, 2);
  return assumeProgram(name, args, shell, true);
};

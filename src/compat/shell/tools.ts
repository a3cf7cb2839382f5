// The file and text tools that differ before version 4.
import { readArgs } from '../../shell/programs/args.ts';
import { filesOf, filters, isInPlace } from '../../shell/programs/filters.ts';
import { pathsOf } from '../../sim/software/shell/arguments.ts';
import { changePaths, printPathError } from '../../sim/software/shell/file-tools.ts';
import { absolute } from '../../sim/linux/files.ts';
import { listPaths, namesIn, stat } from '../../sim/software/shell/listing.ts';
import type { Tool, ToolProcess } from '../../sim/linux/process.ts';
import { printFiltered, readAll, readFileOrStdin, readable } from '../../sim/software/shell/text.ts';
import { tar } from '../../sim/software/shell/tools.ts';
import { OLDER_FILTERS, withoutOption } from './filters.ts';

/** A path that only may exist counts as existing. */
const mkdir: Tool = (args, process, name) => {
  const { files, folder, nowUs } = process;
  const options = readArgs(args, 'm', ['mode']);
  const exists = (path: string): boolean => files.exists(absolute(path, folder), nowUs);
  const make = (path: string): number => changePaths(process, name, [path], (place) => files.makeFolder(place, nowUs));
  let code = 0;
  for (const path of options.words) {
    if (options.has('p', 'parents')) {
      const folders = Array.from(path.matchAll(/[^/]+\/*/g), (part) => path.slice(0, part.index + part[0].length));
      if (folders.filter((each) => !exists(each)).some((each) => make(each) !== 0)) code = 1;
    } else if (exists(path)) code = printPathError(process, name, path, 'File exists');
    else code ||= make(path);
  }
  return code;
};

/** Ignores --append, and stores what it writes to the kernel's files. */
const tee: Tool = (args, process, name) => {
  const text = readAll(process);
  if (process.over) return 0;
  process.emit(text);
  return changePaths(process, name, pathsOf(args), (path) => process.files.write(path, text, process.nowUs, args.includes('-a')));
};

/** With -i, an invalid script empties the file, and no copy is kept. */
const sed: Tool = (args, process, name) => {
  if (!isInPlace(name, args)) return printFiltered(process, name, args, filters[name]);
  const paths = filesOf(name, args);
  const found = readable(process, name, paths);
  let code = found.length < paths.length ? 1 : 0;
  for (const path of found) {
    const text = filters[name]?.(args, readFileOrStdin(process, path)).text ?? '';
    code = changePaths(process, name, [path], (place) => process.files.write(place, text, process.nowUs)) || code;
  }
  return code;
};

function namesWithHidden(path: string, options: string, process: ToolProcess): readonly string[] {
  return /[aA]/.test(options) ? namesIn(path, options, process) : process.files.list(absolute(path, process.folder), process.nowUs);
}

const olderFilter: Tool = (args, process, name) => printFiltered(process, name, args, OLDER_FILTERS[name]);

export const OLDER_TOOLS: ReadonlyMap<string, Tool> = new Map<string, Tool>([
  ...Object.keys(OLDER_FILTERS).map((name) => [name, olderFilter] as const),
  ['ls', (args, process) => listPaths(args, process, namesWithHidden)],
  ['mkdir', mkdir],
  ['sed', sed],
  ['stat', (args, process, name) => stat(withoutOption(args, 'f'), process, name)],
  // The archive is always a stream.
  ['tar', ([option = '', ...rest], process) => tar([option, '-', ...rest], process)],
  ['tee', tee],
]);

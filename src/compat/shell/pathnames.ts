// Pathname expansion before version 4. `*` is the only wildcard, and matches directories only among the container logs.
import { globOf } from '../../shell/globs.ts';
import { LOG_PATH } from '../../sim/linux/log-entries.ts';
import { absolute } from '../../sim/linux/files.ts';
import type { ToolProcess } from '../../sim/linux/process.ts';

function matches(pattern: string, process: ToolProcess): readonly string[] {
  const { files, folder, nowUs } = process;
  const start = pattern.slice(0, pattern.lastIndexOf('/') + 1);
  const last = pattern.slice(start.length);
  const parents =
    start.includes('*') && LOG_PATH.test(absolute(start, folder))
      ? matches(start.slice(0, -1), process).flatMap((path) => (files.isFolder(absolute(path, folder), nowUs) ? `${path}/` : []))
      : [start];
  if (last === '') return parents;
  const glob = globOf(last);
  return parents.flatMap((parent) => {
    const names = files.list(absolute(parent, folder), nowUs);
    return names.filter((name) => !name.startsWith('.') && glob.test(name)).map((name) => parent + name);
  });
}

export function expandStars(pattern: string, process: ToolProcess): readonly string[] {
  const paths = pattern.includes('*') ? matches(pattern, process) : [];
  return paths.length === 0 ? [pattern] : paths;
}

// Pathname expansion.
import { globOf } from '../../../shell/globs.ts';
import { absolute } from '../../linux/files.ts';
import type { ToolProcess } from '../../linux/process.ts';

const WILDCARD = /[*?]|\[[^/]+\]/;
const QUOTED = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"/g;

/** Whether a word, as typed, is a pattern. A wildcard in quotes makes the whole word literal. */
export function isPathPattern(word: string): boolean {
  if (!WILDCARD.test(word)) return false;
  return WILDCARD.test(word.replaceAll(QUOTED, '')) && !word.match(QUOTED)?.some((part) => WILDCARD.test(part));
}

function matches(pattern: string, process: ToolProcess): readonly string[] {
  const { files, folder, nowUs } = process;
  const start = pattern.slice(0, pattern.lastIndexOf('/') + 1);
  const last = pattern.slice(start.length);
  const parents = WILDCARD.test(start)
    ? matches(start.slice(0, -1), process).flatMap((path) => (files.isFolder(absolute(path, folder), nowUs) ? `${path}/` : []))
    : [start];
  if (last === '') return parents;
  const glob = globOf(last);
  const showsHidden = last.startsWith('.');
  const isMatch = (name: string): boolean => (showsHidden || !name.startsWith('.')) && glob.test(name);
  return parents.flatMap((parent) =>
    files
      .list(absolute(parent, folder), nowUs)
      .filter(isMatch)
      .map((name) => parent + name),
  );
}

/** Expands a pattern such as `/data/*.log`. One without matches is returned unchanged. */
export function matchingPaths(pattern: string, process: ToolProcess): readonly string[] {
  const paths = WILDCARD.test(pattern) ? matches(pattern, process) : [];
  return paths.length === 0 ? [pattern] : paths;
}

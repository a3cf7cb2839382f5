// `test` and `expr` on a container's files and streams.
import { evaluateExpr, evaluateTest } from '../../../shell/conditions.ts';
import type { FilterResult } from '../../../shell/programs/filters.ts';
import { absolute } from '../../linux/files.ts';
import type { Tool, ToolProcess } from '../../linux/process.ts';

function testFile(operator: string, path: string, process: ToolProcess): boolean {
  const { files, folder, nowUs } = process;
  const place = absolute(path, folder);
  process.noteIfAssumed(place);
  const isFolder = files.isFolder(place, nowUs);
  if (operator === '-d') return isFolder;
  if (operator === '-L') return files.linkOf(place, nowUs) !== undefined;
  if (operator === '-s' && files.isKnown(place, nowUs) && files.contentOf(place, nowUs) === '') return isFolder;
  if (!files.exists(place, nowUs)) return false;
  if (operator === '-r') return files.mayRead(place, nowUs);
  if (operator === '-w') return files.writeError(place, nowUs) === undefined;
  if (operator === '-x') return files.isExecutable(place, nowUs);
  return !(operator === '-f' && isFolder);
}

function report({ text, error, exitCode }: FilterResult, process: ToolProcess): number {
  process.emit(text);
  if (error !== undefined) process.emit(`${error}\n`, 'err');
  return exitCode;
}

export const test: Tool = (args, process, name) =>
  report(
    evaluateTest(name, args, (operator, path) => testFile(operator, path, process)),
    process,
  );

export const expr: Tool = (args, process) => report(evaluateExpr(args), process);

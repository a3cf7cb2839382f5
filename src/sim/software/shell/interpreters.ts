// Interpreters that run user code. The code is not simulated, but is assumed to serve the container's declared ports. It is never part of
// the image: it comes from a volume or was written by a command.
import { absolute } from '../../linux/files.ts';
import { loopbackOf } from '../../node/process/server-ports.ts';
import type { ProgramProcess, ToolProcess } from '../../linux/process.ts';

interface Interpreter {
  /** Returns the entry file, or undefined if none is needed. */
  readonly fileOf: (args: readonly string[]) => string | undefined;
  readonly complaint: (path: string, name: string) => string;
  readonly exitCode: number;
}

const script =
  (...endings: readonly string[]) =>
  (args: readonly string[]): string | undefined =>
    args.find((word) => !word.startsWith('-') && endings.some((ending) => word.endsWith(ending)));
const python: Interpreter = {
  fileOf: script('.py'),
  complaint: (path, name) => `${name}: can't open file '${path}': [Errno 2] No such file or directory`,
  exitCode: 2,
};
const npm: Interpreter = {
  fileOf: (args) => (/^(?:start|run|test)$/.test(args[0] ?? '') ? 'package.json' : undefined),
  complaint: (path) => `npm error enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'`,
  exitCode: 254,
};

const INTERPRETERS: Readonly<Record<string, Interpreter>> = {
  python,
  python3: python,
  npm,
  node: { fileOf: script('.js', '.mjs', '.cjs'), complaint: (path) => `Error: Cannot find module '${path}'`, exitCode: 1 },
  ruby: { fileOf: script('.rb'), complaint: (path) => `ruby: No such file or directory -- ${path} (LoadError)`, exitCode: 1 },
  go: {
    fileOf: script('.go'),
    complaint: (path) => `no required module provides package ${path}; to add it:\n\tgo get ${path}`,
    exitCode: 1,
  },
  java: { fileOf: script('.jar'), complaint: (path) => `Error: Unable to access jarfile ${path}`, exitCode: 1 },
};

/** Returns the exit code, or undefined if this is not an interpreter running a user's file. `serve` keeps it running. */
export function runCode(name: string, args: readonly string[], process: ProgramProcess): number | undefined {
  const interpreter = Object.hasOwn(INTERPRETERS, name) ? INTERPRETERS[name] : undefined;
  const file = interpreter?.fileOf(args);
  if (!interpreter || file === undefined) return undefined;
  const path = absolute(file, process.folder);
  if (process.files.isUserProvided(path, process.nowUs)) {
    process.unsimulated.push({ kind: 'code', name: path });
    process.serve([], undefined, false, { loopback: loopbackOf(args) });
    return 0;
  }
  process.emit(`${interpreter.complaint(path, name)}\n`, 'err');
  return interpreter.exitCode;
}

/** Reports whether an interpreter is asked to run code that only the image could hold: a file outside any volume, or a Python module. */
export function runsCodeOfImage(name: string, args: readonly string[], { files, folder, nowUs }: ToolProcess): boolean {
  if (name.startsWith('python') && args.includes('-m')) return !args.includes('http.server');
  const file = Object.hasOwn(INTERPRETERS, name) ? INTERPRETERS[name]?.fileOf(args) : undefined;
  return file !== undefined && !files.isMounted(absolute(file, folder)) && !files.isUserProvided(absolute(file, folder), nowUs);
}

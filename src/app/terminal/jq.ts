// jq compiled for browsers. It is large, so it loads on first use.
//
// This is the real program in WebAssembly, which is why the page's content security policy allows WebAssembly.
import { readFile, readable } from '#lib/shell/programs/paths.ts';
import type { ProgramResult } from './output.ts';
import type { TerminalProgram } from './process.ts';

/** The number of arguments that each option takes. */
const OPTION_ARITY: Readonly<Record<string, number>> = { '--arg': 2, '--argjson': 2, '--indent': 1 };

interface JqArguments {
  readonly filter: string;
  readonly flags: readonly string[];
  readonly paths: readonly string[];
}

function readJq(args: readonly string[]): JqArguments {
  const [flags, words]: readonly [string[], string[]] = [[], []];
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    const count = OPTION_ARITY[word] ?? 0;
    if (word.startsWith('-') && word !== '-') flags.push(...args.slice(i, i + count + 1));
    else words.push(word);
    i += count;
  }
  const [filter = '.', ...paths] = words;
  return { filter, flags, paths };
}

/** Derives jq's exit code from its error message. */
function exitCodeOf(problem: string): number {
  return problem.includes('compile error') ? 3 : problem.includes('parse error') ? 2 : 5;
}

async function runJq({ filter, flags }: JqArguments, text: string): Promise<ProgramResult> {
  const { raw } = await import('jq-wasm');
  try {
    const stdout = await raw(text, filter, [...flags]);
    return { stdout: stdout === '' ? '' : `${stdout}\n`, stderr: '', exitCode: 0 };
  } catch (error) {
    const problem = (error as Error).message.replace(/^Failed to execute raw query: /, '');
    return { stdout: '', stderr: `${problem}\n`, exitCode: exitCodeOf(problem) };
  }
}

export const jq: TerminalProgram = (words, host, name) => {
  const args = readJq(words);
  const paths = args.paths.length > 0 ? args.paths : ['-'];
  if (readable(host, name, paths).length < paths.length) return 1;
  return runJq(args, paths.map((path) => readFile(host, path)).join(''));
};

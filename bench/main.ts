// npm run bench                       the table
// npm run -s bench -- --json          [{name, value, unit, limit, ok}]
// npm run -s bench -- --markdown      a Markdown table, with one row for each group
// npm run bench -- --only PATTERN     those whose name matches a regular expression, including optional ones
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { BENCHMARKS } from './benchmarks.ts';
import { checkLimit, formatMarkdown, formatTable, measureInProcess, measureInChild, mergeGroups } from './lib.ts';
import type { Benchmark, Row } from './lib.ts';
import { select } from './selection.ts';

const OUT_DIR = '.cache/bench/code';

/** Bundles the benchmarks, because users run bundled code. */
async function bundle(): Promise<string> {
  await build({
    entryPoints: [fileURLToPath(import.meta.url)],
    outdir: OUT_DIR,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    sourcemap: true,
    external: ['esbuild', 'vite', '@playwright/test', '@axe-core/playwright'],
    logLevel: 'error',
    banner: { js: "import { createRequire as bundleRequire } from 'node:module'; const require = bundleRequire(import.meta.url);" },
  });
  return `${OUT_DIR}/main.mjs`;
}

/** A benchmark that fails gets a row without a value, so that the others are still reported. */
async function measure(script: string, benchmark: Benchmark): Promise<readonly Row[]> {
  try {
    const { value, further } = await measureInChild(script, benchmark);
    return [{ ...benchmark, value }, ...further];
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
    return [{ ...benchmark, value: NaN }];
  }
}

async function measureAll(wanted: readonly Benchmark[], note: (text: string) => void): Promise<readonly Row[]> {
  const script = await bundle();
  const rows: Row[] = [];
  for (const benchmark of wanted) {
    note(benchmark.name);
    const reason = benchmark.skipReason?.();
    if (reason === undefined) rows.push(...(await measure(script, benchmark)));
    else console.error(`Skipped "${benchmark.name}": ${reason}`);
  }
  return rows;
}

async function main(): Promise<void> {
  const { values: args } = parseArgs({
    options: {
      json: { type: 'boolean', default: false },
      markdown: { type: 'boolean', default: false },
      only: { type: 'string', default: '' },
      child: { type: 'string' },
    },
  });
  if (args.child !== undefined) {
    const benchmark = BENCHMARKS.find(({ name }) => name === args.child);
    if (!benchmark) throw new Error(`no benchmark "${args.child}"`);
    const text = JSON.stringify(await measureInProcess(benchmark));
    // Exit explicitly, in case a benchmark has left a timer or a socket open.
    process.stdout.write(text, () => process.exit(0));
    return;
  }
  const { wanted, notes } = select(BENCHMARKS, args.only);
  for (const note of notes) console.error(note);
  if (wanted.length === 0) {
    process.exitCode = 1;
    return;
  }
  const measured = await measureAll(wanted, (text) => process.stderr.isTTY && process.stderr.write(`${text} …\n`));
  const rows = args.markdown ? mergeGroups(measured) : measured;
  const results = rows.map((row) => checkLimit(row, row.value));
  const better = new Map(rows.map((each) => [each.name, each.better]));
  const format = args.markdown ? formatMarkdown : formatTable;
  console.log(args.json ? JSON.stringify(results) : format(results, better));
}

try {
  await main();
} catch (error) {
  const isBadArgument = error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS');
  if (!isBadArgument) throw error;
  console.error(`${error.message}\nThe options are --only PATTERN, --json and --markdown.`);
  process.exitCode = 1;
}

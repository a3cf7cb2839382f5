// `npm run parity:record`: records the parity suites again with the programs in KUBERNETES_BIN. See docs/upgrading.md.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { missingPrograms, programPath } from '../real/control-plane.ts';
import { type Options, USAGE, parseOptions } from './options.ts';
import type { RecordRequest, SuiteResult } from './recorder.ts';
import { RECORDERS } from './recorders.ts';
import { countsOf, reportOf } from './report.ts';

function programVersions(): readonly string[] {
  const commands = [
    ['kube-apiserver', '--version'],
    ['kubectl', 'version', '--client'],
    ['etcd', '--version'],
  ] as const;
  return commands.map(([name, ...args]) => {
    const output = execFileSync(programPath(name), args, { encoding: 'utf8' });
    return `${name} ${/\d+\.\d+\.\d+/.exec(output)?.[0] ?? 'of an unknown version'}`;
  });
}

async function recordSuites(names: readonly string[], request: RecordRequest): Promise<Readonly<Record<string, SuiteResult>>> {
  const suites: Record<string, SuiteResult> = {};
  for (const [name, load] of Object.entries(RECORDERS)) {
    if (!names.includes(name)) continue;
    console.log(`Recording the suite "${name}"…`);
    const startMs = Date.now();
    const result = await (await load())(request);

    const { played, differing, unplayable } = countsOf(result);
    console.log(
      `  ${played} played, ${differing} differing, ${unplayable} not playable, in ${Math.round((Date.now() - startMs) / 1000)} s`,
    );
    if (played + unplayable > 0) suites[name] = result;
  }
  return suites;
}

async function record({ suites: names, only, outFolder }: Options): Promise<void> {
  const missing = missingPrograms();
  if (missing !== undefined) throw new Error(missing);
  const programs = programVersions();

  // A run that fails must not leave an earlier run's report beside its own recordings.
  mkdirSync(outFolder, { recursive: true });
  for (const name of ['report.md', 'differences.json']) rmSync(join(outFolder, name), { force: true });

  const write: RecordRequest['write'] = (path, content) => {
    mkdirSync(dirname(join(outFolder, path)), { recursive: true });
    writeFileSync(join(outFolder, path), content);
  };
  const isSelected = (id: string): boolean => only?.some((prefix) => id.startsWith(prefix)) ?? true;
  const suites = await recordSuites(names, { write, outFolder, isSelected });

  const ids = Object.values(suites).flatMap(({ played, unplayable }) => [...played, ...unplayable.map((entry) => entry.case)]);
  const unused = only?.find((prefix) => !ids.some((id) => id.startsWith(prefix)));
  if (unused !== undefined) throw new Error(`No case of these suites has an id that begins with "${unused}".`);

  write('differences.json', `${JSON.stringify(suites, null, 2)}\n`);
  write('report.md', reportOf({ programs, only: only?.join(','), suites }));
  console.log(`The report is ${join(outFolder, 'report.md')}`);
}

// A signal would end the process without running the exit handlers that stop the control plane.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => process.exit(128 + constants.signals[signal]));

try {
  const options = parseOptions(process.argv.slice(2));
  if (options.help) console.log(USAGE);
  else await record(options);
} catch (error) {
  console.error(`error: ${error instanceof Error ? error.message : String(error)}`);
  process.exit(1);
}

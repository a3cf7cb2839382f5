// `npm run parity:record`: records the parity suites again with the programs in KUBERNETES_BIN. See docs/upgrading.md.
import { mkdirSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { missingPrograms } from '../real/control-plane.ts';
import { RECORDERS } from './recorders.ts';

// A signal would end the process without running the exit handlers that stop the control plane.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => process.exit(128 + constants.signals[signal]));

const { values } = parseArgs({
  options: { suite: { type: 'string' }, only: { type: 'string' }, out: { type: 'string', default: 'recorded' } },
});
const missing = missingPrograms();
if (missing !== undefined) throw new Error(missing);

const outFolder = resolve(values.out);
const prefixes = values.only?.split(',') ?? [''];

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(outFolder, path)), { recursive: true });
  writeFileSync(join(outFolder, path), content);
}

for (const suite of values.suite?.split(',') ?? Object.keys(RECORDERS)) {
  const load = RECORDERS[suite];
  if (!load) throw new Error(`Unknown suite "${suite}".`);
  const record = await load();
  const result = await record({ write, outFolder, isSelected: (id) => prefixes.some((prefix) => id.startsWith(prefix)) });
  write(`${suite}.json`, JSON.stringify(result, null, 2));
  console.log(`${suite}: ${result.played.length} played, ${result.unplayable.length} unplayable, ${result.differences.length} differences`);
}

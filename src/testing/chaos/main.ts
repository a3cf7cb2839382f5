// npm run chaos -- FIRST [LAST] [--control-planes=3]: runs these seeds and prints the broken invariants. For a single seed, also prints the
// actions.
import { Chaos } from './chaos.ts';

const args = process.argv.slice(2);
const flags = args.filter((arg) => arg.startsWith('--'));
const unknown = flags.find((flag) => !/^--control-planes=[13]$/.test(flag));
if (unknown !== undefined) {
  console.error(`Unknown flag ${unknown}. Usage: npm run chaos -- FIRST [LAST] [--control-planes=1|3]`);
  process.exit(2);
}
const controlPlanes = flags.includes('--control-planes=3') ? 3 : 1;
const [first = 1, last = first] = args.filter((arg) => !flags.includes(arg)).map(Number);
let failed = 0;
for (let seed = first; seed <= last; seed++) {
  const chaos = new Chaos(seed, controlPlanes);
  const broken = attempt(chaos);
  if (first === last) console.log(chaos.log.join('\n'));
  if (broken.length === 0) continue;
  failed++;
  console.log(`seed ${seed}: ${broken.join('; ')}`);
}
console.log(`${last - first + 1 - failed} passed, ${failed} failed`);
process.exitCode = Number(failed > 0);

function attempt(chaos: Chaos): readonly string[] {
  try {
    return chaos.run();
  } catch (error) {
    return [error instanceof Error ? (error.stack ?? error.message) : String(error)];
  }
}

// npm run chaos -- FIRST [LAST]: runs these seeds and prints the broken invariants. For a single seed, also prints the actions.
import { Chaos } from './chaos.ts';

const [first = 1, last = first] = process.argv.slice(2).map(Number);
let failed = 0;
for (let seed = first; seed <= last; seed++) {
  const chaos = new Chaos(seed);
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

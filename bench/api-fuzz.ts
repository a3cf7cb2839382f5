// Sends random requests to the API server to measure its throughput and check its invariants.
import { fuzz } from '../src/testing/fuzz/fuzz.ts';
import { loadScenarios } from '../src/testing/parity/api/scenario.ts';
import type { Benchmark } from './lib.ts';

const SEED = 7;
const REQUESTS = 100_000;

/** Returns the number of problems found, and prints the first few. Set the seed with FUZZ_SEED=8. */
function problems(): number {
  const { problems: found } = fuzz(
    Number(process.env['FUZZ_SEED'] ?? SEED),
    REQUESTS,
    loadScenarios('src/testing/parity/api/fixtures/exchanges.ndjson.gz'),
  );
  for (const problem of found) process.stderr.write(`${problem}\n`);
  return found.length;
}

export const benchmarks: readonly Benchmark[] = [
  {
    name: `API fuzz: problems in ${REQUESTS.toLocaleString('en')} random requests`,
    unit: 'problems',
    limit: 0,
    better: 'lower',
    run: problems,
  },
];

// UNKNOWN_PROGRAM_SEEDS=1-200 runs more seeds. A failure prints its file.
import { expect, onTestFailed, test } from 'vitest';
import { apply } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';
import { generateApplication, manifestOf } from './generated-apps.ts';
import { seedsIn } from './generated-checks.ts';
import { replacePrograms } from './unknown-programs.ts';

/** Long enough for a failing liveness probe to restart its container. */
const LATER_US = 60_000_000;

test.each(seedsIn(process.env['UNKNOWN_PROGRAM_SEEDS'] ?? '1-12'))('seed %i: nothing turns red when every program is unknown', (seed) => {
  const app = generateApplication(seed);
  replacePrograms(app, seed);
  const text = manifestOf(app);
  onTestFailed(() => console.error(text));

  const cluster = new DiagnosedCluster(app.tiers.some(({ ingress }) => ingress) ? 'ingress' : '');
  expect(cluster.outcomeOf(apply(text)).result).toBe('done');

  cluster.send({ type: 'advance', us: LATER_US, maxMessages: Infinity });
  const failures = cluster.findings.filter(({ verdict, symptom }) => verdict === 'problem' || symptom !== undefined);
  expect(failures.map(({ id }) => id)).toEqual([]);
});

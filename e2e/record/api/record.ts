// Records the API server's suite: src/testing/parity/api.
import { Agent } from 'node:https';
import { gzipSync } from 'node:zlib';
import { type Answer, type Scenario, loadScenarios } from '#testing/parity/api/scenario.ts';
import { withControlPlane } from '../../real/control-plane.ts';
import { RECORDED_SERVER } from '../recorded-server.ts';
import type { RecordRequest, SuiteResult } from '../recorder.ts';
import { scenarioDifferences } from './compare.ts';
import { sendScenario } from './send.ts';
import { withAnswers } from './templates.ts';

const FILES = ['exchanges', 'further'].map((name) => `src/testing/parity/api/fixtures/${name}.ndjson.gz`);
/** Two scenarios show the API server's port. */
const PORT = 27402;
const GATEWAY_TIMEOUT = 504;
const NOTES = [
  'As in the parity test, the descriptions of table columns, most `managedFields` and the build in `/version` are not compared.',
];

/** The API server remembers only its latest changes, so a watch from the first revision needs a new server. */
function needsNewServer({ steps }: Scenario): boolean {
  return steps.some(({ watch, request }) => watch !== undefined && /[?&]resourceVersion=1(&|$)/.test(request.path));
}

/** After a timeout the server may still be at work. 1.34.3 tries every address for a Service without a name, and blocks all other Services. */
function hasUnexpectedTimeout({ steps }: Scenario, answers: readonly Answer[]): boolean {
  return answers.some(({ status }, i) => status === GATEWAY_TIMEOUT && steps[i]?.expect.status !== GATEWAY_TIMEOUT);
}

/** Plays scenarios on one new server for as long as it suits them, and returns their new recordings. */
function recordOnNewServer(scenarios: readonly Scenario[]): Promise<readonly Scenario[]> {
  return withControlPlane({ ...RECORDED_SERVER, apiPort: PORT }, async () => {
    // The server's certificate is self-signed.
    const agent = new Agent({ port: PORT, keepAlive: true, rejectUnauthorized: false });
    const recordings: Scenario[] = [];

    for (const scenario of scenarios) {
      if (recordings.length > 0 && needsNewServer(scenario)) break;
      const answers = await sendScenario(agent, scenario);
      recordings.push(withAnswers(scenario, answers));
      if (hasUnexpectedTimeout(scenario, answers)) break;
    }
    return recordings;
  });
}

export async function recordApi({ isSelected, write }: RecordRequest): Promise<SuiteResult> {
  const files = FILES.map((path) => ({
    path,
    scenarios: loadScenarios(new URL(`../../../${path}`, import.meta.url)).filter(({ id }) => isSelected(id)),
  }));
  const selected = files.flatMap(({ scenarios }) => scenarios);

  // Scenarios are independent, so their order does not matter. Those that need a new server come first, which saves a start.
  const queue = selected.toSorted((a, b) => Number(needsNewServer(b)) - Number(needsNewServer(a)));
  const recordings = new Map<string, Scenario>();
  while (recordings.size < queue.length) {
    for (const recording of await recordOnNewServer(queue.slice(recordings.size))) recordings.set(recording.id, recording);
  }

  for (const { path, scenarios } of files) {
    if (scenarios.length > 0) write(path, gzipSync(scenarios.map(({ id }) => `${JSON.stringify(recordings.get(id))}\n`).join('')));
  }
  const differences = selected.flatMap((scenario) => scenarioDifferences(scenario, recordings.get(scenario.id) ?? scenario));
  return { played: selected.map(({ id }) => id), unplayable: [], differences, notes: NOTES };
}

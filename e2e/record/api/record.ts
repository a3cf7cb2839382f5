// Records the API server's suite: src/testing/parity/api.
import { Agent } from 'node:https';
import { gzipSync } from 'node:zlib';
import { type Scenario, loadScenarios } from '#testing/parity/api/scenario.ts';
import { withControlPlane } from '../../real/control-plane.ts';
import { RECORDED_SERVER } from '../recorded-server.ts';
import type { Difference, RecordRequest, SuiteResult } from '../recorder.ts';
import { scenarioDifferences } from './compare.ts';
import { sendScenario } from './send.ts';
import { withAnswers } from './templates.ts';

const FILES = ['exchanges', 'further'].map((name) => `src/testing/parity/api/fixtures/${name}.ndjson.gz`);
/** Two scenarios show the API server's port. */
const PORT = 27402;
const NOTES = [
  'As in the parity test, the descriptions of table columns, most `managedFields` and the build in `/version` are not compared.',
];

export async function recordApi({ isSelected, write }: RecordRequest): Promise<SuiteResult> {
  const files = FILES.map((path) => ({
    path,
    scenarios: loadScenarios(new URL(`../../../${path}`, import.meta.url)).filter(({ id }) => isSelected(id)),
  })).filter(({ scenarios }) => scenarios.length > 0);
  const played = files.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));
  if (played.length === 0) return { played, unplayable: [], differences: [] };

  const differences: Difference[] = [];
  await withControlPlane({ ...RECORDED_SERVER, apiPort: PORT }, async () => {
    // The server's certificate is self-signed.
    const agent = new Agent({ port: PORT, keepAlive: true, rejectUnauthorized: false });

    for (const { path, scenarios } of files) {
      const recordings: Scenario[] = [];
      for (const scenario of scenarios) {
        const recording = withAnswers(scenario, await sendScenario(agent, scenario));
        recordings.push(recording);
        differences.push(...scenarioDifferences(scenario, recording));
      }
      write(path, gzipSync(recordings.map((recording) => `${JSON.stringify(recording)}\n`).join('')));
    }
  });
  return { played, unplayable: [], differences, notes: NOTES };
}

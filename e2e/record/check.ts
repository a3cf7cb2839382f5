// `npm run e2e:record`: records a few cases with the real programs, and checks the report and the new recordings.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadScenarios } from '#testing/parity/api/scenario.ts';
import { withoutColumnTexts } from '#testing/parity/api/template.ts';
import type { SuiteResult } from './recorder.ts';

/** Cases that are the same in Kubernetes 1.34 and in the committed recordings. */
const EQUAL_CASES = { api: ['003-life-services', '158-watch-basic'], controllers: ['215'], kubectl: ['events-10', 'm-create-01'] } as const;

/** Differences between the committed recordings and Kubernetes 1.34, which CI installs. */
const KNOWN_DIFFERENCES = [
  { suite: 'api', case: '007-life-serviceaccounts', kind: 'ServiceAccount', field: 'columnDefinitions[]' },
  { suite: 'kubectl', case: 'describe-35', kind: 'CronJob', field: 'describe: stdout, Time Zone' },
  { suite: 'data', case: 'discovery', kind: 'MutatingAdmissionPolicy', field: '(resource)' },
] as const;

function check(outFolder: string): void {
  const only = [...Object.values(EQUAL_CASES).flat(), ...KNOWN_DIFFERENCES.map((known) => known.case)].join(',');
  const main = fileURLToPath(new URL('main.ts', import.meta.url));
  execFileSync(process.execPath, [...process.execArgv, main, '--only', only, '--out', outFolder], { stdio: 'inherit' });

  const report = readFileSync(join(outFolder, 'report.md'), 'utf8');
  const suites = JSON.parse(readFileSync(join(outFolder, 'differences.json'), 'utf8')) as Readonly<Record<string, SuiteResult>>;
  const differencesOf = (suite: string, id: string): SuiteResult['differences'] => {
    assert.ok(suites[suite]?.played.includes(id), `${id} was not played`);
    return suites[suite]?.differences.filter((difference) => difference.case === id) ?? [];
  };
  assert.match(report, /kube-apiserver 1\.34\./, 'This check knows the differences of Kubernetes 1.34 only.');

  for (const [suite, ids] of Object.entries(EQUAL_CASES)) {
    for (const id of ids) assert.deepEqual(differencesOf(suite, id), []);
  }

  for (const { suite, ...known } of KNOWN_DIFFERENCES) {
    const found = differencesOf(suite, known.case).find(({ kind, field }) => kind === known.kind && field === known.field);
    assert.ok(found && found.setUpReason === undefined, `${known.case} does not differ in ${known.kind} ${known.field}`);
    assert.ok(report.includes(`### ${known.kind}\n`) && report.includes(`| \`${known.field}\` |`), `The report lacks ${known.field}`);
  }

  // An equal case gives the committed recording again, with the same tokens.
  const recorded = loadScenarios(join(outFolder, 'src/testing/parity/api/fixtures/exchanges.ndjson.gz'));
  for (const id of EQUAL_CASES.api) {
    const [fresh, committed] = [recorded, loadScenarios()].map((scenarios) => scenarios.find((scenario) => scenario.id === id));
    assert.deepEqual(withoutColumnTexts(fresh), withoutColumnTexts(committed));
  }
}

const outFolder = mkdtempSync(join(tmpdir(), 'wheelhouse-record-'));
try {
  check(outFolder);
  console.log('The recorder found the known differences, and none in the equal cases.');
} finally {
  rmSync(outFolder, { recursive: true, force: true });
}

// Records the controllers' suite again. Real controllers race, so the report has only settled differences (settled-differences.ts) that
// repeat (confirm.ts), with one example for each kind and field. DETAILS_FILE has every difference of every play, and varies between runs.
import { gzipSync } from 'node:zlib';
import { compareScenario } from '#testing/parity/controllers/compare.ts';
import { normalise } from '#testing/parity/controllers/normalise.ts';
import type { Played } from '#testing/parity/controllers/runner.ts';
import { FIXTURES, type Recording, type Scenario, loadFixture } from '#testing/parity/controllers/scenario.ts';
import type { Difference, RecordRequest, Recorder } from '../recorder.ts';
import { CONFIRMING_PLAYS, confirm } from './confirm.ts';
import { playAll } from './play.ts';
import { settledDifferences } from './settled-differences.ts';

const SUITE_FOLDER = 'src/testing/parity/controllers';
const DETAILS_FILE = 'controllers-details.txt';
/** A scenario is unplayable once this many plays have ended with an error. */
const MAX_ERRORS = 3;
const NOTES = [
  `Real controllers race, so this section lists only differences of responses, awaited states, final objects, event texts and invariants that appeared in ${CONFIRMING_PLAYS} plays out of ${CONFIRMING_PLAYS}.`,
  'Each kind and field is confirmed in the first scenario that shows it, and only these examples are counted as cases.',
  `\`${DETAILS_FILE}\` compares every play in full, including the order of states and the counts of events. It varies from run to run.`,
];

interface Play {
  readonly recording: Recording;
  readonly problems: readonly string[];
  readonly differences: readonly Difference[];
}

interface History {
  readonly scenario: Scenario;
  /** The file of the committed recording. */
  readonly fixture: string;
  readonly plays: Play[];
  readonly errors: string[];
}

const isPlayable = ({ errors }: History): boolean => errors.length < MAX_ERRORS;

function addResult({ scenario, plays, errors }: History, result: Played | Error): void {
  if (result instanceof Error) {
    errors.push(result.message);
    return;
  }
  const recording = normalise(result);
  plays.push({ recording, problems: result.problems, differences: settledDifferences(scenario, recording, result.timedOutSteps) });
}

/** Plays every scenario, and then some again until each difference is confirmed or dropped. Returns the confirmed ones. */
async function playUntilConfirmed(histories: readonly History[]): Promise<readonly Difference[]> {
  for (let round = 1; ; round++) {
    const playable = histories.filter(isPlayable);
    const { confirmed, toReplay } = confirm(playable.map(({ plays }) => plays.map(({ differences }) => differences)));
    const due = playable.filter(({ scenario, plays }) => plays.length === 0 || toReplay.has(scenario.id));
    if (due.length === 0) return confirmed;

    let finished = 0;
    const scenarios = due.map(({ scenario }) => scenario);
    await playAll(scenarios, (scenario, result) => {
      const history = due[scenarios.indexOf(scenario)];
      if (history) addResult(history, result);
      const error = result instanceof Error ? `: ${result.message}` : '';
      console.log(`controllers, round ${round}, ${++finished} of ${due.length}: ${scenario.id} ${scenario.slug}${error}`);
    });
  }
}

/** Builds a fixture's entry from the play with the fewest differences. Like all recordings of one run, it has no variants. */
function newRecording({ scenario, plays }: History): readonly object[] {
  const [best] = plays.toSorted((a, b) => a.differences.length - b.differences.length);
  if (!best) return [];

  const { steps, timingMs, placement, ...sections } = best.recording;
  const byNode = Object.fromEntries(Object.entries(placement).map(([owner, counts]) => [owner, { byNode: counts }]));
  const recorded: Scenario = { ...scenario, steps: withResponses(scenario, steps), expect: { ...sections, placement: byNode } };
  return [{ ...recorded, runs: 1, timingMs: Object.fromEntries(Object.entries(timingMs).map(([mark, ms]) => [mark, [Math.round(ms)]])) }];
}

/** Keeps the scenario's own steps, because a recording's steps have placeholders in place of times and addresses. */
function withResponses({ steps }: Scenario, played: Recording['steps']): Scenario['steps'] {
  return steps.map((step, index) => (step.request ? { ...step, response: played[index]?.response } : step));
}

function details({ scenario, plays, errors }: History): readonly string[] {
  const title = `${scenario.id} ${scenario.slug}`;
  const playLines = plays.flatMap(({ recording, problems }, index) => {
    const { sections } = compareScenario(scenario, recording);
    const lines = [...problems, ...sections.flatMap(({ name, failures }) => failures.map((failure) => `${name}: ${failure}`))];
    return [`${title}, play ${index + 1}: ${lines.length === 0 ? 'matches' : 'differs'}`, ...lines.map((line) => `    ${line}`)];
  });
  return [...errors.map((error) => `${title}: ${error}`), ...playLines];
}

function writeFiles(histories: readonly History[], write: RecordRequest['write']): void {
  for (const fixture of FIXTURES) {
    const recordings = histories.filter((history) => history.fixture === fixture).flatMap(newRecording);
    const lines = recordings.map((recording) => `${JSON.stringify(recording)}\n`);
    if (lines.length > 0) write(`${SUITE_FOLDER}/${fixture}`, gzipSync(lines.join('')));
  }
  if (histories.length > 0) write(DETAILS_FILE, `${histories.flatMap(details).join('\n')}\n`);
}

export const recordControllers: Recorder = async ({ write, isSelected }) => {
  const histories = FIXTURES.flatMap((fixture) =>
    loadFixture(fixture)
      .filter(({ id }) => isSelected(id))
      .map((scenario): History => ({ scenario, fixture, plays: [], errors: [] })),
  );

  const differences = await playUntilConfirmed(histories);
  writeFiles(histories, write);

  return {
    played: histories.filter(isPlayable).map(({ scenario }) => scenario.id),
    unplayable: histories
      .filter((history) => !isPlayable(history))
      .map(({ scenario, errors }) => ({ case: scenario.id, reason: errors.at(-1) ?? '' })),
    differences,
    notes: NOTES,
  };
};

// Plays the knobs of an explainer as a reader does, and lists what goes wrong.
import type { Explainer } from '#app/explainers/explainer.ts';
import { branchWith } from '#app/explainers/knobs/branch.ts';
import { type Knob, type KnobSet, type KnobValues, isAllowed, rangeValues, startValues } from '#app/explainers/knobs/knob.ts';
import { type TryResult, resultOf } from '#app/explainers/knobs/result.ts';
import { Recorder, recordedIn } from '#app/explainers/recorder.ts';
import { hostDriver } from '#server/host-driver.ts';
import { Prng } from '#lib/base/prng.ts';

const SEEDED_TRIES = 2;
/** Values that a reader may type and no author has suggested. */
const ODD_TEXTS = ['X', '/a..b:9_'];

/** Lists the values of a knob in order. Those of a set are none, each option alone, and all. */
function valuesOfKnob(knob: Knob): readonly string[] {
  if (knob.type === 'range') return rangeValues(knob);
  if (knob.type === 'text') return [...knob.suggestions, ...ODD_TEXTS];

  const options = knob.options.map(({ value }) => value);
  return knob.type === 'set' ? ['', ...options, options.join()] : options;
}

/** Lists the starting values, each knob at both ends or at each of its options, all at either end, seeded values, and the solution. */
export function triesOf({ knobs, turn }: KnobSet, seed: number): readonly KnobValues[] {
  const start = startValues(knobs);
  const random = Prng.stream(seed, 'knobs');
  const each = (pick: (values: readonly string[]) => string | undefined): KnobValues =>
    Object.fromEntries(knobs.map((knob) => [knob.name, pick(valuesOfKnob(knob)) ?? knob.start]));

  const alone = knobs.flatMap((knob) => {
    const values = knob.type === 'range' ? [String(knob.min), String(knob.max)] : valuesOfKnob(knob);
    return values.map((value) => ({ ...start, [knob.name]: value }));
  });
  const together = [each((values) => values[0]), each((values) => values.at(-1))];
  const seeded = Array.from({ length: SEEDED_TRIES }, () => each((values) => values[random.below(values.length)]));

  const tries = [start, ...alone, ...together, ...seeded, { ...start, ...turn?.solution }];
  return [...new Map(tries.map((values) => [JSON.stringify(values), values])).values()];
}

function problemsOf({ knobs, turn }: KnobSet, results: readonly TryResult[]): readonly string[] {
  const solution = JSON.stringify({ ...startValues(knobs), ...turn?.solution });
  const solved = results.find(({ values }) => JSON.stringify(values) === solution);
  const sentences = results.flatMap(({ says }) => Object.values(says));

  const rules = {
    'the starting values do not meet the turn': results[0]?.meetsTurn === false,
    'the solution meets the turn':
      !turn || (solved?.meetsTurn === true && knobs.every((knob) => isAllowed(knob, solved.values[knob.name] ?? ''))),
    'the knobs change what the cluster shows': new Set(results.map(({ seen, says }) => JSON.stringify([seen, says]))).size > 1,
    'every measure in a sentence has a value': sentences.every((sentence) => !/(^|[^\d])–|\$[A-Z]+\(/.test(sentence)),
  };
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : rule));
}

/** `onTry` sees each result. After a stop's tries, the next stop must be the same as without them. */
export async function knobProblems(
  explainer: Explainer,
  seed: number,
  onTry?: (stop: string, result: TryResult) => void,
): Promise<readonly string[]> {
  const cluster = hostDriver();
  const recorder = new Recorder(explainer, recordedIn(cluster));
  const problems: string[] = [];

  async function sessionThrough(index: number): Promise<string> {
    await recorder.recordThrough(Math.min(index, explainer.stops.length - 1));
    const { inputs, position } = await cluster.save();
    return JSON.stringify([inputs, position, recorder.marks]);
  }

  for (const [index, stop] of explainer.stops.entries()) {
    const { knobSet, name } = stop;
    if (!knobSet) continue;

    const untouched = await sessionThrough(index + 1);
    const results: TryResult[] = [];
    for (const values of triesOf(knobSet, seed)) {
      await recorder.recordThrough(index, branchWith(stop, values));
      const result = await resultOf(knobSet, recorder.lastTry(values), cluster);
      results.push(result);
      onTry?.(name.en, result);
    }

    problems.push(...problemsOf(knobSet, results).map((rule) => `${name.en}: ${rule}`));
    if ((await sessionThrough(index + 1)) !== untouched) problems.push(`${name.en}: a try has changed the next stop`);
  }
  return problems;
}

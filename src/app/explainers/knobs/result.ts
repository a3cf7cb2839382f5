// Asks the cluster what came of a try: the sentence that is true of it, and whether it meets the goal of "Your turn".
import { checkGoal } from '#app/lessons/goals/check.ts';
import type { Text } from '#app/lessons/lesson.ts';
import type { GoalQuantity } from '#app/scenes/lanes/goal-rows.ts';
import type { Model } from '#app/scenes/model.ts';
import type { WorldClient } from '#app/state/worker-client.ts';
import type { Lanes } from '#protocol/lanes.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { withPodNames } from '../pod-names.ts';
import { fillAll } from './fill.ts';
import type { Condition, Expected, KnobSet, KnobValues } from './knob.ts';
import { type Measured, goalQuantity, measure } from './measures.ts';
import { conditionsOf } from './turn-parts.ts';

/** One condition of “Your turn”. */
interface TurnPart {
  readonly says: Text;
  readonly isMet: boolean;
}

export interface TryResult {
  readonly values: KnobValues;
  readonly seen: Readonly<Record<string, Measured>>;
  readonly says: Text;
  readonly meetsTurn: boolean;
  readonly parts: readonly TurnPart[];
  readonly lanes: Lanes | undefined;
  readonly goal: readonly GoalQuantity[];
}

/** A try that has been played to its end. */
export interface PlayedTry {
  readonly values: KnobValues;
  readonly model: Model;
  /** The position at which the stop begins. */
  readonly fromPosition: number;
  /** The index of the input with which its lanes begin. */
  readonly fromInput: number | undefined;
}

/** `$SEEN(kills)` is a measure, and `$SEEN(kills|time|times)` is followed by the noun that suits it. */
const SEEN = /\$SEEN\((\w+)(?:\|([^|]*)\|([^)]*))?\)/g;
const NO_VALUE = '–';

function isAsExpected(value: Measured, expected: Expected): boolean {
  if (expected === null || value === undefined) return expected === null && value === undefined;
  if (typeof expected !== 'object') return String(value) === String(expected);

  const { min = -Infinity, max = Infinity } = expected;
  return Number(value) >= min && Number(value) <= max;
}

function withSeen(template: string, seen: TryResult['seen']): string {
  return template.replaceAll(SEEN, (_placeholder, name: string, one: string | undefined, several: string | undefined) => {
    const value = String(seen[name] ?? NO_VALUE);
    return one === undefined ? value : `${value} ${value === '1' ? one : several}`;
  });
}

export async function resultOf(knobSet: KnobSet, played: PlayedTry, cluster: Pick<WorldClient, 'query'>): Promise<TryResult> {
  const { values, model, fromPosition, fromInput } = played;
  const { measures, results, turn } = fillAll(
    { measures: knobSet.measures, results: knobSet.results, turn: knobSet.turn },
    { knobs: knobSet.knobs, values },
  );

  const { lanes } = await cluster.query({ type: 'lanes', since: model.inputs[fromInput ?? -1]?.position });
  const seen: Record<string, Measured> = {};
  const quantities: (GoalQuantity | [])[] = [];
  for (const [name, wanted] of Object.entries(withPodNames(measures, model))) {
    seen[name] = await measure(wanted, { cluster, model, lanes });

    const bounds = turn?.seen?.[name];
    if (bounds && typeof bounds === 'object') quantities.push(goalQuantity(wanted, bounds, { cluster, model, lanes }));
  }

  async function holds({ seen: expected = {}, goal }: Condition): Promise<boolean> {
    if (!Object.entries(expected).every(([name, each]) => isAsExpected(seen[name], each))) return false;
    return goal === undefined || (await checkGoal(withPodNames(goal, model), cluster, { setupInputs: 0, fromPosition })).holds;
  }

  const filled = (text: Text): Text => inEachLanguage((language) => withSeen(text[language], seen));
  const parts: TurnPart[] = [];
  for (const [name, condition] of turn ? conditionsOf(turn) : [])
    parts.push({ says: filled(turn?.parts[name] ?? inEachLanguage(() => name)), isMet: await holds(condition) });

  const meetsTurn = turn !== undefined && parts.every(({ isMet }) => isMet);
  const goal = quantities.flat().map((each) => ({ ...each, meetsTurn }));
  for (const { says, ...condition } of results)
    if (await holds(condition)) return { values, seen, meetsTurn, parts, lanes, goal, says: filled(says) };
  throw new Error('the last result of a stop with knobs must have no condition');
}

// A knob is a named value that stands in a stop's manifests and commands. The reader changes it, and the stop is played again.
//
// A knob changes only its own stop, so that no value can make a later paragraph false.
import type { Goal } from '#app/lessons/goals/goal.ts';
import type { Text } from '#app/lessons/lesson.ts';
import type { ChapterScene, UserInput } from '#protocol/index.ts';
import type { Bounds, Measure } from './measures.ts';

export interface KnobOption {
  readonly value: string;
  readonly label: Text;
  /** The texts that `$KNOB(name.part)` stands for while this option is chosen. */
  readonly parts: Readonly<Record<string, string>>;
  /** A thing in the picture, on which a click chooses this option. */
  readonly target?: string | undefined;
}

interface NamedKnob {
  readonly name: string;
  readonly label: Text;
  readonly start: string;
}

export interface RangeKnob extends NamedKnob {
  readonly type: 'range';
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly unit: string;
}

/** A switch has the options `off` and `on`. The value of a set is its chosen options, joined by commas. */
export interface OptionsKnob extends NamedKnob {
  readonly type: 'options' | 'switch' | 'set';
  readonly options: readonly KnobOption[];
}

export interface TextKnob extends NamedKnob {
  readonly type: 'text';
  readonly suggestions: readonly string[];
}

export type Knob = RangeKnob | OptionsKnob | TextKnob;

/** The value of each knob, by its name. */
export type KnobValues = Readonly<Record<string, string>>;

export interface KnobInput {
  readonly input: UserInput;
  /** The input is given only while each of these knobs has one of the listed values. */
  readonly when?: Readonly<Record<string, readonly string[]>> | undefined;
  /** The knob that sets the rate of the visitors. */
  readonly rateFrom?: string | undefined;
}

/** A measure must have this value, or lie in this range. `null` asks that it has no value. */
export type Expected = string | number | null | Bounds;

/** A state of the cluster at the end of a try. */
export interface Condition {
  readonly seen?: Readonly<Record<string, Expected>> | undefined;
  readonly goal?: Goal | undefined;
}

export interface Turn extends Condition {
  readonly ask: Text;
  /** A few words for each condition: by the name of a measure, `goal`, or `goal1` and so on for the entries of a list. */
  readonly parts: Readonly<Record<string, Text>>;
  /** Values that meet the goal. The other knobs keep their starting values. */
  readonly solution: KnobValues;
}

/** A stop's knobs, and its parts with their `$KNOB(name)` placeholders. */
export interface KnobSet {
  readonly knobs: readonly Knob[];
  readonly inputs: readonly KnobInput[];
  readonly scene: ChapterScene;
  readonly subject: readonly string[];
  readonly lines?: string | undefined;
  readonly measures: Readonly<Record<string, Measure>>;
  /** The first sentence whose condition holds says what came of a try. The last one has no condition. */
  readonly results: readonly (Condition & { readonly says: Text })[];
  readonly turn?: Turn | undefined;
}

export const TYPED_LENGTH_MAX = 63;

/** A typed value stays one word in a command, and cannot be a flag or change the structure of a manifest. */
const TYPED_VALUE = /^[A-Za-z0-9/][\w./:-]*$/;

export const membersOf = (value: string): readonly string[] => value.split(',').filter(Boolean);

export function startValues(knobs: readonly Knob[]): KnobValues {
  return Object.fromEntries(knobs.map(({ name, start }) => [name, start]));
}

export function rangeValues({ min, max, step }: RangeKnob): readonly string[] {
  const count = Math.round((max - min) / step) + 1;
  return Array.from({ length: count }, (_, index) => String(Number((min + index * step).toPrecision(12))));
}

export function isAllowed(knob: Knob, value: string): boolean {
  switch (knob.type) {
    case 'range':
      return rangeValues(knob).includes(value);
    case 'text':
      return value.length <= TYPED_LENGTH_MAX && TYPED_VALUE.test(value);
    case 'set':
      return value === withMembers(knob, membersOf(value));
    default:
      return knob.options.some((option) => option.value === value);
  }
}

/** Writes the value of a set, with its members in the order of the options. */
function withMembers({ options }: OptionsKnob, members: readonly string[]): string {
  return options.flatMap(({ value }) => (members.includes(value) ? value : [])).join();
}

/** Returns a knob's value after a click on one of its options. */
export function valueAfterClick(knob: OptionsKnob, value: string, clicked: string): string {
  if (knob.type === 'options') return clicked;
  if (knob.type === 'switch') return value === 'on' ? 'off' : 'on';

  const members = membersOf(value);
  return withMembers(knob, members.includes(clicked) ? members.filter((member) => member !== clicked) : [...members, clicked]);
}

interface Outcome {
  readonly says: Text;
  readonly meetsTurn: boolean;
}

/** A sentence may leave out something that the goal asks for, so two tries with one sentence can still differ. */
export const isSameOutcome = (a: Outcome, b: Outcome): boolean => a.says.en === b.says.en && a.meetsTurn === b.meetsTurn;

export function areSameValues(knobs: readonly Knob[], a: KnobValues, b: KnobValues): boolean {
  return knobs.every(({ name }) => a[name] === b[name]);
}

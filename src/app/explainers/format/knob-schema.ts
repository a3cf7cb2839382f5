// The knobs of a stop: controls with which the reader changes a value and plays the stop again. Each such run is called a try.
//
// `$KNOB(name)` stands for a knob's value in files, commands, `lines`, `subject`, `select`, measures and sentences. `$KNOB(name.part)`
// stands for an entry in the `parts` of the chosen option. ../knobs/fill.ts fills them in. The stop's `says` and `goal` describe the
// starting values, and the next stop goes on from those.
import * as z from 'zod';
import en from '#app/i18n/en/lanes.ts';
import { command } from '#app/lessons/format/fields.ts';
import { goalSchema } from '#app/lessons/format/goal-schema.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { type Knob, isAllowed } from '../knobs/knob.ts';
import type { LaneEvent } from '../knobs/measures.ts';
import { label, textUpTo } from './texts.ts';

const SENTENCE_MAX = 260;
const PART_MAX = 60;

export const knobValue = z.union([z.string(), z.number()]).transform(String);
const parts = z.record(z.string(), knobValue).default({});
const named = { name: z.string().regex(/^[a-z]\w*$/i), label, start: knobValue };

/** With a `target`, a click on that thing in the picture also chooses the option. */
const option = z
  .union([knobValue.transform((value) => ({ value })), z.looseObject({})])
  .pipe(z.strictObject({ value: knobValue, label: label.optional(), parts, target: z.string().optional() }))
  .transform((written) => ({ ...written, label: written.label ?? inEachLanguage(() => written.value) }));
const options = z.array(option).min(2).max(8);

/** A slider. `$KNOB(name.rest)` runs the other way, from `max` down to `min`. */
const rangeKnob = z
  .strictObject({ ...named, min: z.number(), max: z.number(), step: z.number().positive().default(1), unit: z.string().default('') })
  .transform((written): Knob => ({ ...written, type: 'range' }));

/** A choice of one option. */
const optionsKnob = z.strictObject({ ...named, options }).transform((written): Knob => ({ ...written, type: 'options' }));

/** A choice of any options. Their values are joined with commas, and their parts with line breaks. */
const setKnob = z.strictObject({ ...named, set: options }).transform(({ set, ...rest }): Knob => ({ ...rest, type: 'set', options: set }));

/** A switch with the values `on` and `off`, each with its own parts. */
const switchKnob = z
  .strictObject({ ...named, switch: z.strictObject({ off: parts, on: parts, target: z.string().optional() }) })
  .transform(({ switch: { off, on, target }, ...rest }): Knob => {
    const states = [
      { value: 'off', label: rest.label, parts: off },
      { value: 'on', label: rest.label, parts: on, target },
    ];
    return { ...rest, type: 'switch', options: states };
  });

/** A field in which the reader types one word. */
const textKnob = z
  .strictObject({ ...named, suggestions: z.array(knobValue).min(1).max(6) })
  .transform((written): Knob => ({ ...written, type: 'text' }));

const knob = z
  .union([rangeKnob, optionsKnob, setKnob, switchKnob, textKnob])
  .refine((each) => isAllowed(each, each.start), 'does not allow its own starting value');

const EVENTS: ReadonlySet<string> = new Set([...Object.keys(en.state), ...Object.keys(en.mark), 'killed', 'removed', 'probeFailed']);
/** A state or a mark of the timeline (src/protocol/lanes.ts), or `probeFailed`. */
const event = z.custom<LaneEvent>((value) => EVENTS.has(String(value)), 'is not a state or a mark of the lanes');
/** The name of a workload, a pod or a node. */
const of = z.string().optional();
const timing = { after: event.optional(), minus: z.number().optional(), of };
const counted = z.enum(['ready', 'pods']);

const measure = z.union([
  // The output of a command that runs in a copy of the cluster. With `match`, only the first capture group of that pattern.
  z.strictObject({ output: command, match: z.string().optional() }),
  // The first group of a pattern in the output of the stop's own last command.
  z.strictObject({ printed: z.string() }),
  // The seconds until the first or last such event, less `minus`. They count from the event `after`, or else from the timeline's start.
  z.strictObject({ first: event, ...timing }),
  z.strictObject({ last: event, ...timing }),
  // The number of such events.
  z.strictObject({ count: event, of }),
  // The lowest or highest number of pods that were ready (`ready`), or that were not being deleted (`pods`).
  z.strictObject({ least: counted, of: z.string() }),
  z.strictObject({ most: counted, of: z.string() }),
  // The number of the visitors' requests that failed.
  z.strictObject({ failedVisits: z.literal(true) }),
  // The number of the nodes' heartbeats that reached an API server in the last minute.
  z.strictObject({ heartbeats: z.literal(true) }),
]);

const expected = z.union([z.string(), z.number(), z.null(), z.strictObject({ min: z.number().optional(), max: z.number().optional() })]);
/** `seen` requires a value of each measure that it names: an exact one, a range, or `null` for none. `goal` is a lesson's goal. */
const condition = { seen: z.record(z.string(), expected).optional(), goal: goalSchema.optional() };

export const knobFields = {
  knobs: z.array(knob).max(4).default([]),
  /** The figures that are read from the cluster after a try, by name. */
  measures: z.record(z.string(), measure).default({}),
  /**
   * The reader sees the first sentence whose condition holds, so the last one has no condition. In a sentence, `$SEEN(name)` stands for a
   * measure, and `$SEEN(name|pod|pods)` adds the singular or the plural.
   */
  results: z.array(z.strictObject({ ...condition, says: textUpTo(SENTENCE_MAX) })).default([]),
  /**
   * A challenge that the reader meets by setting the knobs, as `solution` does. `parts` describes each condition in a few words, under the
   * name of its measure, under `goal`, or under `goal1`, `goal2` and so on for a list of goals.
   */
  turn: z
    .strictObject({
      ...condition,
      ask: textUpTo(SENTENCE_MAX),
      parts: z.record(z.string(), textUpTo(PART_MAX)),
      solution: z.record(z.string(), knobValue),
    })
    .optional(),
};

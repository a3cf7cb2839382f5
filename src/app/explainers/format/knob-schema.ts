// The knobs of a stop, as docs/extending.md describes them.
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

const option = z
  .union([knobValue.transform((value) => ({ value })), z.looseObject({})])
  .pipe(z.strictObject({ value: knobValue, label: label.optional(), parts, target: z.string().optional() }))
  .transform((written) => ({ ...written, label: written.label ?? inEachLanguage(() => written.value) }));
const options = z.array(option).min(2).max(8);

const rangeKnob = z
  .strictObject({ ...named, min: z.number(), max: z.number(), step: z.number().positive().default(1), unit: z.string().default('') })
  .transform((written): Knob => ({ ...written, type: 'range' }));

const optionsKnob = z.strictObject({ ...named, options }).transform((written): Knob => ({ ...written, type: 'options' }));

const setKnob = z.strictObject({ ...named, set: options }).transform(({ set, ...rest }): Knob => ({ ...rest, type: 'set', options: set }));

const switchKnob = z
  .strictObject({ ...named, switch: z.strictObject({ off: parts, on: parts, target: z.string().optional() }) })
  .transform(({ switch: { off, on, target }, ...rest }): Knob => {
    const states = [
      { value: 'off', label: rest.label, parts: off },
      { value: 'on', label: rest.label, parts: on, target },
    ];
    return { ...rest, type: 'switch', options: states };
  });

const textKnob = z
  .strictObject({ ...named, suggestions: z.array(knobValue).min(1).max(6) })
  .transform((written): Knob => ({ ...written, type: 'text' }));

const knob = z
  .union([rangeKnob, optionsKnob, setKnob, switchKnob, textKnob])
  .refine((each) => isAllowed(each, each.start), 'does not allow its own starting value');

const EVENTS: ReadonlySet<string> = new Set([...Object.keys(en.state), ...Object.keys(en.mark), 'killed', 'removed', 'probeFailed']);
const event = z.custom<LaneEvent>((value) => EVENTS.has(String(value)), 'is not a state or a mark of the lanes');
const of = z.string().optional();
const timing = { after: event.optional(), minus: z.number().optional(), of };
const counted = z.enum(['ready', 'pods']);

const measure = z.union([
  z.strictObject({ output: command, match: z.string().optional() }),
  z.strictObject({ printed: z.string() }),
  z.strictObject({ first: event, ...timing }),
  z.strictObject({ last: event, ...timing }),
  z.strictObject({ count: event, of }),
  z.strictObject({ least: counted, of: z.string() }),
  z.strictObject({ most: counted, of: z.string() }),
  z.strictObject({ failedVisits: z.literal(true) }),
  z.strictObject({ heartbeats: z.literal(true) }),
]);

const expected = z.union([z.string(), z.number(), z.null(), z.strictObject({ min: z.number().optional(), max: z.number().optional() })]);
const condition = { seen: z.record(z.string(), expected).optional(), goal: goalSchema.optional() };

export const knobFields = {
  knobs: z.array(knob).max(4).default([]),
  measures: z.record(z.string(), measure).default({}),
  results: z.array(z.strictObject({ ...condition, says: textUpTo(SENTENCE_MAX) })).default([]),
  turn: z
    .strictObject({
      ...condition,
      ask: textUpTo(SENTENCE_MAX),
      parts: z.record(z.string(), textUpTo(PART_MAX)),
      solution: z.record(z.string(), knobValue),
    })
    .optional(),
};

// The file of an explainer, as docs/extending.md describes it. Its cluster, files, actions and goals are those of a lesson.
import * as z from 'zod';
import { lessonSchema } from '#app/lessons/format/schema.ts';
import { STEP_NAMES } from '#app/lessons/format/step-names.ts';
import { goalSchema } from '#app/lessons/format/goal-schema.ts';
import { DEMO_LIMITS } from '#app/state/saved-demo.ts';
import { EXPLORER_PANELS, INSPECTOR_TABS } from '#app/state/selection.ts';
import { APP_PICTURES, NETWORK_PICTURES, NODE_SECTIONS, SECTION_IDS } from '#app/state/view-sections.ts';
import { CAUSE_KINDS } from '#protocol/cluster-cause.ts';
import { CLUSTER_LAYERS } from '#protocol/cluster-layers.ts';
import { VIEW_NAMES } from '#protocol/index.ts';
import { knobFields, knobValue } from './knob-schema.ts';
import { NAMED_COMPONENTS } from '#protocol/named-components.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { label, textUpTo } from './texts.ts';

const { cluster, files, setup: actions, nodeDetails } = lessonSchema.shape;

const prose = textUpTo(900);
/** A cell of the table may be longer than a label, because of its links. */
const cell = z.union([label, prose]);
const stepCode = z.string().refine((code) => STEP_NAMES.has(code), 'is not the caption code of a story step');

const causeKind = z.enum([...CAUSE_KINDS, 'none']);

const view = z.strictObject({
  name: z.enum(VIEW_NAMES),
  section: z.enum([...APP_PICTURES, ...NETWORK_PICTURES, ...NODE_SECTIONS, ...SECTION_IDS, 'board']).optional(),
  layers: z.array(z.enum(CLUSTER_LAYERS)).optional(),
  without: z.array(z.enum([...CLUSTER_LAYERS, 'lanes'])).optional(),
  select: z.string().optional(),
  tab: z.enum(INSPECTOR_TABS).optional(),
  explorer: z.enum(EXPLORER_PANELS).optional(),
  system: z.literal(true).optional(),
  nodeDetails,
  hostProcesses: z.literal(false).optional(),
  lastStep: z.int().min(1).optional(),
});

/** A lesson's action, which may depend on the stop's knobs. */
const stopAction = z
  .looseObject({ when: z.record(z.string(), z.union([knobValue, z.array(knobValue)])).optional(), rateFrom: z.string().optional() })
  .transform(({ when, rateFrom, ...action }, context) => {
    const parsed = actions.unwrap().element.safeParse(action);
    if (!parsed.success) context.addIssue(z.prettifyError(parsed.error));

    const wanted = when && Object.fromEntries(Object.entries(when).map(([name, values]) => [name, [values].flat()]));
    return parsed.data ? { when: wanted, rateFrom, action: parsed.data } : z.NEVER;
  });

const branch = z.strictObject({
  label: label.optional(),
  do: z.array(stopAction).default([]),
  since: z.int().min(0).optional(),
  until: stepCode.optional(),
  play: z.union([z.literal('all'), z.array(stepCode)]).default([]),
  view: view.optional(),
  cause: z.union([causeKind.transform((kind) => ({ kind })), z.strictObject({ kind: causeKind, of: z.string() })]).optional(),
  browser: z.literal(true).optional(),
  output: z.literal(true).optional(),
  subject: z.array(z.string()).default([]),
  lines: z.string().optional(),
  unnamed: z.union([z.literal('all'), z.array(z.enum(NAMED_COMPONENTS))]).optional(),
  says: textUpTo(DEMO_LIMITS.closing),
  goal: goalSchema,
});

const stop = branch.extend({
  name: prose,
  text: prose.optional(),
  note: prose.optional(),
  keywords: z.array(z.string()).default([]),
  poster: z.literal(true).optional(),
  poll: z.strictObject({ question: prose, options: z.array(label).min(2).max(DEMO_LIMITS.options), right: z.int().min(0) }).optional(),
  ...knobFields,
  choices: z.array(branch.extend({ cluster })).max(4).default([]),
});

export const explainerSchema = z.strictObject({
  question: prose,
  title: prose.optional(),
  wordings: z.strictObject(inEachLanguage(() => z.array(z.string()))),
  answer: prose,
  cluster,
  files,
  setup: actions,
  thumbnail: z.int().min(1),
  stops: z.array(stop).min(1),
  table: z.array(z.array(cell)).min(3).optional(),
  quiz: z.strictObject({
    ask: prose,
    options: z.array(z.strictObject({ text: label, because: prose, right: z.literal(true).optional() })),
  }),
  lesson: z.string(),
  docs: z.string().regex(/^(\/docs\/|https:\/\/)/),
});

export type WrittenBranch = z.output<typeof branch>;
export type WrittenStop = z.output<typeof stop>;

// The `whatIf` field of a share link.
import * as z from 'zod';

const amount = z.number().nonnegative();
const weights = z.record(z.string(), z.int().nonnegative());
const namedText = z.object({ name: z.string(), text: z.string() });
const decision = { pod: z.string(), attempt: z.int().nonnegative() };

/** A label, a taint or a name. It becomes a word of a command. */
const word = z.string().regex(/^[\w./=:-]*$/);
const tag = z.enum(['taints', 'labels']);

const ruleEdit = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('add'),
    kind: z.enum(['selects', 'prefers', 'near', 'away', 'spreads', 'tolerates', 'priority']),
    text: word,
    value: z.int().optional(),
  }),
  z.object({
    type: z.literal('remove'),
    kind: z.enum(['selects', 'prefers', 'near', 'away', 'ratherNear', 'ratherAway', 'spreads', 'tolerates', 'priority']),
    index: z.int().nonnegative(),
  }),
]);

const nodeEdit = z.discriminatedUnion('type', [
  z.object({ type: z.literal('toggle'), node: word, tag, text: word }),
  z.object({ type: z.literal('cordon'), node: word, isCordoned: z.boolean() }),
  z.object({ type: z.literal('resize'), node: word, resource: z.enum(['cpu', 'memory']), quantity: z.string().regex(/^\d+(m|[KMG]i)?$/) }),
  z.object({ type: z.literal('add'), node: word, zone: word }),
]);

const schema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('picture'),
    ...decision,
    requests: z.object({ cpu: amount, memory: amount }),
    weights,
    /** The edits of nodes in the links of earlier releases. */
    toggles: z.array(z.object({ node: z.string(), tag, text: z.string() })).readonly(),
    rules: z.array(ruleEdit).readonly().optional(),
    nodes: z.array(nodeEdit).readonly().optional(),
    isAtAttempt: z.boolean().optional(),
    /** The pod with all its edits. It takes the place of `requests` and `rules`. */
    podText: z.string().optional(),
    nodeTexts: z.array(namedText).readonly().optional(),
    configuration: z.string().optional(),
    disabled: z.array(z.string()).readonly().optional(),
  }),
  // Only earlier releases write this kind. Its edits are made at the attempt.
  z.object({
    kind: z.literal('details'),
    ...decision,
    edits: z.object({
      pod: z.string().optional(),
      nodes: z.array(namedText).readonly(),
      configuration: z.string().optional(),
      weights,
      disabled: z.array(z.string()).readonly(),
    }),
  }),
  z.object({ kind: z.literal('workload'), workload: z.string(), choice: z.string(), file: namedText.optional() }),
]);

export type LinkedWhatIf = z.infer<typeof schema>;

/** Returns undefined for a field that is damaged, or that a later release has written. */
export const readLinkedWhatIf = (field: unknown): LinkedWhatIf | undefined => schema.safeParse(field).data;

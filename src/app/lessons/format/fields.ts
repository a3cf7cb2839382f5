// Schemas of the values that several parts of a lesson share.
import * as z from 'zod';
import { re2 } from '#lib/go/lazy-modules.ts';
import { patternProblem } from '#lib/go/regexp.ts';
import { PATTERN_SIZE_MAX, patternSize } from '../goals/matcher.ts';
import { splitCommand } from '#app/state/command-line.ts';
import type { FieldIssue } from './problems.ts';

// Otherwise zod compiles its validators with `new Function`, which the content security policy reports.
z.config({ jitless: true });

export function report(context: z.RefinementCtx, { code, params, path }: FieldIssue): void {
  context.addIssue({ code: 'custom', path: [...path], params: { code, params } });
}

type Check = (value: Readonly<Record<string, unknown>>, context: z.RefinementCtx) => void;

/** Requires exactly one of some fields. */
export const oneOf =
  (...fields: readonly string[]): Check =>
  (value, context) => {
    if (fields.filter((field) => value[field] !== undefined).length !== 1)
      report(context, { path: [], code: 'oneOfFields', params: { fields: fields.join(', ') } });
  };

/** Requires at least one of some fields. */
export const someOf =
  (...fields: readonly string[]): Check =>
  (value, context) => {
    if (fields.every((field) => value[field] === undefined))
      report(context, { path: [], code: 'someOfFields', params: { fields: fields.join(', ') } });
  };

/** Allows some fields only together with `needed`. */
export const onlyWith =
  (needed: string, ...fields: readonly string[]): Check =>
  (value, context) => {
    for (const field of fields)
      if (value[needed] === undefined && value[field] !== undefined)
        report(context, { path: [field], code: 'notWith', params: { needed } });
  };

export const word = z.string().min(1).max(300);
export const scalar = z.union([z.string().max(2_000), z.number(), z.boolean()]);

export const pattern = z
  .string()
  .superRefine((value, context) => {
    if (patternSize(value) > PATTERN_SIZE_MAX) return report(context, { path: [], code: 'patternSize' });
    // A variant or an earlier revision of a built-in lesson opens before RE2 has arrived. Whatever reads another lesson loads RE2 first.
    const reason = re2.value && patternProblem(value);
    if (reason !== undefined) report(context, { path: [], code: 'pattern', params: { reason } });
  })
  .describe('A regular expression in RE2 syntax.');

export const command = z
  .string()
  .max(10_000)
  .superRefine((value, context) => {
    const split = splitCommand(value);
    if (typeof split === 'string') report(context, { path: [], code: split });
  })
  .describe('One kubectl, curl, wget, docker, helm, minikube, kind, ssh, sleep or date command, quoted as in a shell.');

/** The goal fields that match a text. Every field that is set must match. */
export const matchFields = { equals: scalar.optional(), contains: scalar.optional(), matches: pattern.optional() };

const node = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,62}$/, 'name');
export const quantity = z.union([z.number().positive(), z.string().regex(/^\d{1,12}(\.\d{1,6})?(m|k|[MGT]|[KMGT]i)?$/, 'quantity')]);

export const machine = z.strictObject({
  name: node,
  cpu: quantity.optional(),
  memory: quantity.optional(),
  pods: z.int().min(0).max(250).optional(),
  zone: node.optional(),
  labels: z.record(word, z.string().max(63)).optional(),
  taints: z
    .array(z.strictObject({ key: word, value: word.optional(), effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']) }))
    .optional(),
});

/** The inputs that are not commands: the entries of the Faults menu, and the scheduler's configuration. */
export const fault = z.discriminatedUnion('type', [
  z.strictObject({ type: z.enum(['nodeStop', 'nodeStart', 'nodeRemove', 'kubeletStop', 'kubeletStart']), node }),
  z.strictObject({ type: z.literal('nodeAdd'), node: machine }),
  z.strictObject({ type: z.enum(['componentStop', 'componentStart']), component: word }),
  z.strictObject({ type: z.literal('containerKill'), namespace: word.default('default'), pod: word, container: word }),
  z.strictObject({
    type: z.literal('link'),
    a: word,
    b: word,
    cut: z.boolean().default(false),
    factor: z.number().min(1).max(1_000).default(1),
    extraUs: z.int().min(0).max(600_000_000).default(0),
  }),
  z.strictObject({ type: z.literal('linkRestore'), a: word, b: word }),
  z.strictObject({ type: z.enum(['imageRemove', 'imageRestore']), image: word }),
  z.strictObject({ type: z.enum(['clusterCut', 'clusterRestore']), member: word }),
  z.strictObject({ type: z.literal('schedulerConfigure'), yaml: z.string() }),
]);

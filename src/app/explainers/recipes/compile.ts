// Compiles the file of a group of recipes. This runs at build time. recipe.ts describes the fields.
import { parse } from 'yaml';
import * as z from 'zod';
import { clusterOf } from '#app/lessons/format/convert.ts';
import { lessonSchema } from '#app/lessons/format/schema.ts';
import { explainerId } from '../format/explainer-id.ts';
import { explainerSchema } from '../format/schema.ts';
import type { Recipe, RecipeGroup } from './recipe.ts';

const { question, wordings, answer, docs } = explainerSchema.shape;

const command = z.union([
  z.string().transform((run) => ({ run })),
  z.strictObject({ run: z.string(), prints: z.string().optional(), fails: z.literal(true).optional() }),
]);

const steps = z.strictObject({
  files: z
    .record(z.string(), z.string())
    .default({})
    .transform((files) => Object.entries(files).map(([name, text]) => ({ name, text }))),
  commands: z.array(command).default([]),
});

const recipe = steps.extend({
  id: lessonSchema.shape.id,
  question,
  wordings,
  answer,
  simulated: z.boolean().default(true),
  cluster: lessonSchema.shape.cluster,
  setup: steps.prefault({}),
  docs,
  explainer: explainerId.optional(),
});

export function compileRecipes(group: RecipeGroup, source: string): readonly Recipe[] {
  const result = z.array(recipe).safeParse(parse(source));
  if (!result.success) throw new Error(`recipes/content/${group}.yaml is not valid:\n${z.prettifyError(result.error)}`);

  return result.data.map(({ simulated, cluster = { nodes: 2 }, ...rest }) => ({
    ...rest,
    group,
    isSimulated: simulated,
    config: clusterOf(cluster, true),
  }));
}

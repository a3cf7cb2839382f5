// The compiled examples, for the tests that use them as input.
import { readFileSync } from 'node:fs';
import { compileExamples } from '#app/explainers/examples/compile.ts';
import { type ClusterExample, EXAMPLE_SUBJECTS, type Example, type FileExample } from '#app/explainers/examples/example.ts';

// Node loads this file itself, and cannot load tools/example-files.ts.
export const EXAMPLES: readonly Example[] = EXAMPLE_SUBJECTS.flatMap((subject) =>
  compileExamples(subject, readFileSync(new URL(`../app/explainers/examples/content/${subject}.yaml`, import.meta.url), 'utf8')),
);

export const FILE_EXAMPLES: readonly FileExample[] = EXAMPLES.filter((example) => example.kind === 'file');
export const CLUSTER_EXAMPLES: readonly ClusterExample[] = EXAMPLES.filter((example) => example.kind === 'cluster');

/** Returns the English text of a ready file. */
export function exampleText(id: string): string {
  const example = FILE_EXAMPLES.find((each) => each.id === id);
  if (!example) throw new Error(`there is no example ${id}`);
  return example.file.en.text;
}

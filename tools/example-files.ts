// Reads the examples' files, for the build.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { compileExamples } from '#app/explainers/examples/compile.ts';
import { EXAMPLE_SUBJECTS, type Example } from '#app/explainers/examples/example.ts';

/** Returns all examples in the order of the list. */
export function readExamples(): readonly Example[] {
  return EXAMPLE_SUBJECTS.flatMap((subject) => {
    const path = resolve(import.meta.dirname, `../src/app/explainers/examples/content/${subject}.yaml`);
    return compileExamples(subject, readFileSync(path, 'utf8'));
  });
}

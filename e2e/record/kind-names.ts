import { allKinds } from '#sim/api/kinds/index.ts';

const KINDS_BY_NAME = new Map(
  allKinds.flatMap(({ kind, plural, shortNames }) => [kind.toLowerCase(), plural, ...shortNames].map((name) => [name, kind] as const)),
);

/** Finds the built-in kind that a word of a URL or a command line names: `deploy`, `deployments` and `deployment` give `Deployment`. */
export function kindNamed(word: string): string | undefined {
  return KINDS_BY_NAME.get(word.toLowerCase());
}

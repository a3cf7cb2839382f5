// Reads the output of a `kubectl apply` of many objects.
import { OPERATOR_STEP } from '#lib/kubernetes/skipped-step.ts';
import type { FieldProblem, UserInput } from '#protocol/index.ts';

interface OutputLine {
  readonly text: string;
}

const RESULTS = ['created', 'configured', 'unchanged'] as const;
type Result = (typeof RESULTS)[number];

/** Returns `created` for `service/web created`, also after a dry run. */
function resultOf({ text }: OutputLine): Result | undefined {
  const word = /^\S+\/\S+ (\w+)(?: \(.*\))?$/.exec(text)?.[1];
  return RESULTS.find((result) => result === word);
}

/** Separates the lines of accepted objects from the rest, and counts them. */
export function countResults<Line extends OutputLine>(
  lines: readonly Line[],
): { readonly results: readonly Line[]; readonly rest: readonly Line[]; readonly counts: readonly (readonly [Result, number])[] } {
  const found = lines.map(resultOf);
  const counts = RESULTS.map((result) => [result, found.filter((each) => each === result).length] as const);
  return {
    results: lines.filter((_, index) => found[index] !== undefined),
    rest: lines.filter((_, index) => found[index] === undefined),
    counts: counts.filter(([, count]) => count > 0),
  };
}

/** Returns the namespace that an object was refused for lack of, if the same command went on to create it. */
export function lateNamespaceOf({ message }: Pick<FieldProblem, 'message'>, lines: readonly OutputLine[]): string | undefined {
  const namespace = /namespaces "(.+?)" not found/.exec(message)?.[1];
  const isCreated = namespace !== undefined && lines.some(({ text }) => text === `namespace/${namespace} created`);
  return isCreated ? namespace : undefined;
}

/** Returns the kind of a refused object if a plan has skipped its operator, in a step such as `metallb.io operator` or `Cluster db`. */
export function unsimulatedKindOf({ message }: Pick<FieldProblem, 'message'>, inputs: readonly UserInput[]): string | undefined {
  const [, kind, group] = /no matches for kind "(\w+)" in version "([^"/]+)\//.exec(message) ?? [];
  if (kind === undefined) return undefined;

  const steps = inputs.flatMap((input) => (input.type === 'stepSkipped' && input.effects.includes('customResources') ? input.step : []));
  return steps.some((step) => step === `${group} ${OPERATOR_STEP}` || step.startsWith(`${kind} `)) ? kind : undefined;
}

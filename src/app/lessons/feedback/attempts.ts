// Pairs the student's inputs with the actions of a task's solution. A pair is only a candidate: it decides what is tried in a copy.
import type { ObservedInput, UserInput } from '#protocol/index.ts';
import { hasFailed, innerLine, isSameAction, mayBeLook, textOf, tokensOf, typedLine, verbOf } from './actions.ts';

export interface Attempt extends ObservedInput {
  /** The index of the solution's action that the input is closest to, and that action in the form that the student used. */
  readonly aim?: { readonly step: number; readonly input: UserInput; readonly isExact: boolean } | undefined;
}

/** The share of their words that two texts have in common, from 0 to 1. */
function likeness(a: string, b: string): number {
  const [own, other] = [new Set(tokensOf(a)), new Set(tokensOf(b))];
  return (2 * [...own].filter((word) => other.has(word)).length) / (own.size + other.size || 1);
}

/** A student in a shell types only the end of the solution's `ssh node-1 ip addr`. */
function inFormOf(input: UserInput, action: UserInput): UserInput {
  const line = innerLine(action);
  return input.type === 'kubectlType' && line !== undefined ? { ...input, sent: { ...input.sent, text: `${line}\n` } } : action;
}

function scoreOf(observed: ObservedInput, action: UserInput): number {
  const { input } = observed;
  if (input.type !== action.type) return 0;
  if (isSameAction(input, action)) return Infinity;

  // A shell is only the place for an attempt.
  const isShell = input.type === 'kubectl' && /^(?:|(?:\/bin\/)?(?:ba)?sh)$/.test(innerLine(input) ?? '-');
  if (isShell && !hasFailed(observed)) return 0;

  const isSameVerb = verbOf(input) === verbOf(action);
  const isLook = mayBeLook(input.type === 'kubectl' ? { ...input, looks: false } : input);
  const words = likeness(typedLine(input), typedLine(action));
  const isRelated = isLook ? isSameVerb && words >= 0.5 : isSameVerb || words > (hasFailed(observed) ? 0.6 : 0.7);
  // The texts of the files tell two actions with the same command apart.
  return isRelated ? words + likeness(textOf(input), textOf(action)) / 10 : 0;
}

export function pairWithSolution(inputs: readonly ObservedInput[], solution: readonly UserInput[]): readonly Attempt[] {
  let reached = -1;
  return inputs.map((observed) => {
    const actions = solution.map((action, step) => ({ step, input: inFormOf(observed.input, action) }));
    const scores = actions.map(({ input }) => scoreOf(observed, input));
    const top = Math.max(...scores);
    const best = actions.filter(({ step }) => top > 0 && scores[step] === top);

    // A solution may repeat a command, as it does to try a request before and after a repair.
    const aim = best.find(({ step }) => step === reached + 1) ?? best.findLast(({ step }) => step <= reached) ?? best[0];
    reached = aim?.step ?? reached;
    return { ...observed, aim: aim && { ...aim, isExact: top === Infinity } };
  });
}

/** Returns the actions that the student has left out, and those that follow their latest one. */
export function openActions(
  attempts: readonly Attempt[],
  solution: readonly UserInput[],
): Record<'skipped' | 'ahead', readonly UserInput[]> {
  const steps = attempts.flatMap(({ aim }) => aim?.step ?? []);
  const reached = steps.at(-1) ?? -1;
  return { skipped: solution.filter((_action, step) => step < reached && !steps.includes(step)), ahead: solution.slice(reached + 1) };
}

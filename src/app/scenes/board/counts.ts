// The numbers that the board writes on the domains of a rule.
//
// The scheduler's own functions decide which pods and nodes a rule counts, and the page only adds them up. Sending the count of every
// domain with every move would grow with the number of pods times the number of nodes.
import type { StepContext } from './caption.ts';
import { type BoardFrame, type DomainCount, exceedsSkew, frameAt } from './frame.ts';

export interface ShownCount extends DomainCount {
  /** The count at the previous step. */
  readonly before: number;
  /** The domain is the fullest or the emptiest of a spread that exceeds its maxSkew. */
  readonly isExtreme: boolean;
  /** The workload whose rule counts. */
  readonly workload: string;
}

/** Returns the count of each domain, with the change that the step's own moves make. */
export function shownCounts({ board, step, frame }: StepContext): ReadonlyMap<string | undefined, ShownCount> {
  const { counts, rules } = frame;
  if (!counts) return new Map();

  const hasMoved = board.moves[step.last]?.event.pod !== undefined;
  const earlier: BoardFrame = hasMoved ? frameAt(board, (step.isRun ? step.first : step.last) - 1, rules.indexOf(counts.rule)) : frame;
  const totals = Array.from(counts.domains.values(), ({ pods }) => pods);
  const extremes = exceedsSkew(counts) ? [Math.min(...totals), Math.max(...totals)] : [];

  return new Map(
    Array.from(counts.domains, ([name, count]) => {
      const before = earlier.counts?.domains.get(name)?.pods ?? count.pods;
      return [name, { ...count, before, workload: board.workload, isExtreme: extremes.includes(count.pods) }];
    }),
  );
}

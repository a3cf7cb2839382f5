// Groups the latest visits of some visitors by their answers.
import { groupBy } from '#lib/base/group-by.ts';
import type { RecentVisits } from '#protocol/visits.ts';
import type { VisitorGroup } from '#sim/addons/visitors/index.ts';
import { responseLines } from './page-words.ts';

/** A pod that gets a quarter of the visits is missed by this many in one sample of 5,000. */
const VISITS_MAX = 30;

export function recentVisits({ latest }: VisitorGroup): RecentVisits {
  const { visits = [], runs = [] } = latest ?? {};
  const answers = visits
    .slice(-VISITS_MAX)
    .map(({ failure, text }) => ({ hasFailed: failure !== undefined, text: responseLines(text).join('\n') }));

  const alike = groupBy(answers, ({ hasFailed, text }) => `${hasFailed} ${text}`);
  return {
    groups: [...alike.values()].flatMap(([first, ...others]) => (first ? { ...first, count: 1 + others.length } : [])),
    lastFailureUs: runs.findLast(({ hasFailed }) => hasFailed)?.endUs,
  };
}

// Goal: visitors send requests to a Service or an Ingress, at some rate, with some number of failures, and get some page.
import type { TrafficAnswer } from '#protocol/index.ts';
import type { AlikeVisits } from '#protocol/visits.ts';
import type { Range, SpecOf } from '../format/condition-schemas.ts';
import { type Observation, excerpt } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';
import type { Matcher } from './matcher.ts';

type Spec = SpecOf<'traffic'>;
type Visitors = TrafficAnswer['visitors'][number];

interface Verdict {
  readonly holds: boolean;
  readonly finding: Observation;
}

/** Fewer visits than this may all have gone to one pod. */
const VISITS_MIN = 10;
const US_PER_SECOND = 1e6;

const isWithin = (value: number, { min = -Infinity, max = Infinity }: Range = {}): boolean => value >= min && value <= max;

const countOf = (groups: readonly AlikeVisits[]): number => groups.reduce((sum, { count }) => sum + count, 0);

function failuresFrom(firstSecond: number, { seconds }: Visitors): number {
  return seconds.filter(({ second }) => second >= firstSecond).reduce((sum, { failed }) => sum + failed, 0);
}

/** The history has whole seconds and forgets old ones, so the time of the last failure decides whether there was any. */
function failuresInTask({ after = 0 }: Spec, visitors: Visitors, { events, inputs }: Evidence): number {
  const startUs = ((events[0] ?? inputs[0])?.atUs ?? Infinity) + after * US_PER_SECOND;
  const lastFailureUs = visitors.recent?.lastFailureUs ?? -Infinity;
  if (lastFailureUs <= startUs) return 0;

  return Math.round(Math.max(1, failuresFrom(Math.floor(startUs / US_PER_SECOND), visitors)));
}

function judgePages({ lacks, ...match }: NonNullable<Spec['page']>, groups: readonly AlikeVisits[], matcher: Matcher): Verdict {
  const total = countOf(groups);
  if (total < VISITS_MIN) return { holds: false, finding: { code: 'fewVisits' } };

  const failed = countOf(groups.filter(({ hasFailed }) => hasFailed));
  if (failed > 0) return { holds: false, finding: { code: failed === total ? 'allFail' : 'someFail', params: { number: failed, total } } };

  const isWanted = ({ text }: AlikeVisits): boolean =>
    matcher.satisfies(text, match) && (lacks === undefined || !text.includes(String(lacks)));
  const byCount = groups.toSorted((a, b) => b.count - a.count);
  const unwanted = byCount.find((group) => !isWanted(group));

  const { count = 0, text = '' } = unwanted ?? byCount[0] ?? {};
  const code = text === '' ? 'emptyPage' : count === total ? 'allGet' : 'someGet';
  return { holds: !unwanted, finding: { code, params: { number: count, total, text: excerpt(text.replaceAll('\n', ' / ')) } } };
}

function judgeFailures(spec: Spec, visitors: Visitors, nowUs: number, evidence: Evidence): Verdict {
  if (spec.since) {
    const failed = failuresInTask(spec, visitors, evidence);
    const code = spec.after ? 'failedLate' : failed > 0 ? 'failedInTask' : 'noneFailedInTask';
    return { holds: isWithin(failed, spec.failed), finding: { code, params: { failed, seconds: spec.after ?? 0 } } };
  }

  const failed = failuresFrom(nowUs / US_PER_SECOND - spec.seconds, visitors);
  const params = { rate: visitors.rate, failed: Math.round(failed), seconds: spec.seconds };
  return { holds: isWithin(failed, spec.failed), finding: { code: 'visitors', params } };
}

function visitorsOf({ service, ingress, namespace }: Spec, { answers: [answer] }: Evidence): Visitors | undefined {
  const key = service === undefined ? `ingresses.networking.k8s.io/${namespace}/${ingress}` : `services/${namespace}/${service}`;
  return answer?.type === 'traffic' ? answer.visitors.find(({ target }) => target === key) : undefined;
}

function judge(spec: Spec, evidence: Evidence): Verdict {
  const { service, ingress, page } = spec;
  const [answer] = evidence.answers;
  const visitors = visitorsOf(spec, evidence);
  const absent: Observation = { code: 'noVisitors', params: { name: service ?? ingress ?? '' } };
  if (answer?.type !== 'traffic' || !visitors) return { holds: false, finding: absent };

  if (!isWithin(visitors.rate, spec.rate)) {
    const { finding } = judgeFailures({ ...spec, since: undefined }, visitors, answer.nowUs, evidence);
    return { holds: false, finding };
  }

  const failures = judgeFailures(spec, visitors, answer.nowUs, evidence);
  const pages = page && judgePages(page, visitors.recent?.groups ?? [], evidence.matcher);
  // The present answers are named before the failures of the past.
  return pages && (!pages.holds || failures.holds) ? pages : failures;
}

export const traffic = defineGoal<Spec>({
  queries: ({ page, since }) => [{ type: 'traffic', withRecent: page !== undefined || since !== undefined }],
  holds: (spec, evidence) => judge(spec, evidence).holds,
  isLost(spec, evidence) {
    const visitors = spec.since && visitorsOf(spec, evidence);
    return visitors !== undefined && failuresInTask(spec, visitors, evidence) > (spec.failed?.max ?? Infinity);
  },
  finding: (spec, evidence) => judge(spec, evidence).finding,
});

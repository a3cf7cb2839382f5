// Goal: visitors send requests to a Service or an Ingress, at some rate and with some number of failures.
import type { Range, SpecOf } from '../format/condition-schemas.ts';
import type { Observation } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';

const isWithin = (value: number, { min = -Infinity, max = Infinity }: Range = {}): boolean => value >= min && value <= max;

/** Returns the rate and the recent failures, or undefined if there are no visitors. */
function measure(
  { service, ingress, namespace, seconds }: SpecOf<'traffic'>,
  { answers: [answer] }: Evidence,
): { readonly rate: number; readonly failed: number } | undefined {
  if (answer?.type !== 'traffic') return undefined;
  const key = service === undefined ? `ingresses.networking.k8s.io/${namespace}/${ingress}` : `services/${namespace}/${service}`;
  const visitors = answer.visitors.find(({ target }) => target === key);
  const recent = visitors?.seconds.filter(({ second }) => second >= answer.nowUs / 1e6 - seconds) ?? [];
  return visitors && { rate: visitors.rate, failed: recent.reduce((sum, each) => sum + each.failed, 0) };
}

export const traffic = defineGoal<SpecOf<'traffic'>>({
  queries: () => [{ type: 'traffic' }],
  holds(spec, evidence) {
    const now = measure(spec, evidence);
    return now !== undefined && isWithin(now.rate, spec.rate) && isWithin(now.failed, spec.failed);
  },
  finding(spec, evidence): Observation {
    const now = measure(spec, evidence);
    if (!now) return { code: 'noVisitors', params: { name: spec.service ?? spec.ingress ?? '' } };
    return { code: 'visitors', params: { rate: now.rate, failed: Math.round(now.failed), seconds: spec.seconds } };
  },
});

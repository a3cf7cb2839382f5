// Summarises the visitors' requests in a story's outcome.
import { SECOND_US } from '#lib/base/time.ts';
import type { Caption, VisitorsTraffic } from '#protocol/index.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import { isFactReport } from '#sim/wire/facts.ts';
import { browserOf, isFailedVisit } from '../reading/browser.ts';
import { sumOf, visitorGroups, visitorsTraffic } from '../reading/visitors.ts';
import { machineOutcomes } from './lazy-modules.ts';
import { isFault } from './milestone.ts';
import type { Milestone } from './milestone.ts';
import { type Outcome, about } from './outcome.ts';

/** Generic outcomes, which a summary of the traffic may replace. */
const PLAIN_OUTCOMES: ReadonlySet<Caption['code']> = new Set(['settled', 'service_noVisitors']);
const REPLACEMENTS: ReadonlySet<Caption['code']> = new Set(['doneUpdated', 'workload_reconfigured', 'workload_restarted', 'pod_replaced']);

/** Returns the input that has caused a message within the last second, or else the message itself. */
function inputBehind(kernel: Kernel, entry: TraceEntry): TraceEntry {
  let first = entry;
  for (let cause = kernel.trace.get(first.cause); cause; cause = kernel.trace.get(cause.cause)) first = cause;
  return entry.deliverUs - first.deliverUs < SECOND_US ? first : entry;
}

/** Counts the requests that failed before a message, but within its second. The visitors' history has only whole seconds. */
function failedJustBefore({ trace }: Kernel, { id, deliverUs }: TraceEntry, active: readonly VisitorsTraffic[]): number {
  const fromUs = deliverUs - (deliverUs % SECOND_US);
  let failed = 0;

  for (let entry = trace.get(id - 1); entry && entry.sentUs >= fromUs - SECOND_US; entry = trace.get(entry.id - 1)) {
    const reports = entry.deliverUs >= fromUs && entry.deliverUs < deliverUs ? entry.explanations.filter(isFactReport) : [];
    for (const { fact } of reports) {
      if (fact.type === 'visit' && fact.hasFailed && active.some(({ target }) => target === fact.target)) failed += fact.weight;
    }
  }
  return failed;
}

/**
 * Restates an outcome in terms of visitors' requests, if the story was about the visitors or pods were replaced while they were active.
 * A browser that keeps reloading counts as a visitor while pods are replaced.
 */
export function withTraffic(outcome: Outcome, kernel: Kernel, milestones: readonly Milestone[]): Outcome {
  const [first] = milestones;
  const all = [...visitorGroups(kernel)].map(([target, group]) => visitorsTraffic(target, group, kernel.nowUs));
  const active = all.filter(({ rate }) => rate > 0);
  const subject = isFault(first, 'visitors-set') ? active.find(({ target }) => target === first?.key) : undefined;
  const { caption } = outcome;
  const say = (code: Caption['code'], params: Caption['params'], isProblem: boolean): Outcome => ({
    caption: { ...caption, code, params: { ...caption.params, ...params } },
    isProblem,
  });
  const browser = browserOf(kernel);
  const reloads = browser?.isRepeating ? browser.visits : [];
  if (active.length + reloads.length > 0 && first && REPLACEMENTS.has(caption.code)) {
    const start = inputBehind(kernel, first.entry);
    const fromSecond = Math.floor(start.deliverUs / SECOND_US);
    const { failed } = sumOf(active.flatMap(({ seconds }) => seconds.filter(({ second }) => second >= fromSecond)));
    const lost =
      Math.round(failed - failedJustBefore(kernel, start, active)) +
      reloads.filter((visit) => visit.atUs >= first.entry.deliverUs && isFailedVisit(visit)).length;
    if (caption.code === 'pod_replaced' && lost === 0) return outcome;
    if (caption.code !== 'doneUpdated')
      return say(lost > 0 ? 'workload_lossy' : 'workload_lossless', { lost: lost.toLocaleString('en') }, lost > 0);
    return say(lost > 0 ? 'doneUpdatedLossy' : 'doneUpdatedLossless', { lost: lost.toLocaleString('en') }, lost > 0);
  }
  const shown =
    subject ??
    (PLAIN_OUTCOMES.has(caption.code) && !isFault(first, 'visitors-stop')
      ? (active.find(({ failing }) => failing > 0) ?? active[0])
      : undefined);
  if (!shown) return outcome;
  const { target, name, failing, lastFailure, latencyMs = 0 } = shown;
  if (failing === 0) return say('visitorsAnswered', { name, latency: Math.max(1, Math.round(latencyMs)) }, false);

  const failure = say('visitorsFailing', { name, percent: Math.max(1, Math.round(failing * 100)) }, true);
  // A stand-in answers 500 when a call fails.
  const tiers = lastFailure === '500' ? machineOutcomes.get().visitorsFailure(kernel, target) : undefined;
  return tiers ? about(failure, tiers.workloads, { ...tiers.params, variant: 'call' }) : failure;
}

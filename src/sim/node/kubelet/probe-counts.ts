// A probe's result changes after `failureThreshold` consecutive failures or `successThreshold` consecutive successes.
//
// Example: with failureThreshold 3, two failures, a success and two more failures change nothing. One further failure does.
import type { Probe } from '../../api/generated/types.ts';
import type { ProbeState, ProbeType } from './state.ts';

type Outcome = 'success' | 'failure';

/** The results after which a probe has nothing more to find out about its container. */
const FINAL_RESULTS: Readonly<Record<ProbeType, readonly Outcome[]>> = {
  startup: ['success', 'failure'],
  liveness: ['failure'],
  readiness: [],
};

export function countResult(probe: ProbeState, { failureThreshold = 3, successThreshold = 1 }: Probe, outcome: Outcome): ProbeState {
  const threshold = outcome === 'failure' ? failureThreshold : successThreshold;
  const needed = outcome === probe.outcome ? probe.remaining : threshold;
  const counted = { ...probe, outcome, remaining: Math.max(0, needed - 1) };
  if (counted.remaining > 0) return counted;
  return { ...counted, result: outcome, ...(FINAL_RESULTS[probe.type].includes(outcome) && { isFinished: true, timer: 0 }) };
}

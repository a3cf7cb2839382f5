// The last step of a story: what the action means now, or what is stuck and why.
//
// The outcome states the first finding that stops an object or a workload which the action affected. A finding that the action caused or
// removed comes before one that was already there. Without a finding, the outcome states the most important change.
import type { Finding } from '#protocol/diagnosis.ts';
import type { Caption, CaptionCode, CaptionParams, RailFailure, RailStage } from '#protocol/index.ts';
import type { TierPath } from '#protocol/tiers.ts';

export { listOf } from '#lib/base/short-list.ts';

export interface Outcome {
  readonly caption: Caption;
  /** The stage at which the action is stuck, and a short reason for the rail. */
  readonly failure?: RailFailure;
  /** The object key of a pod for which the scheduler has found no node. */
  readonly unschedulablePod?: string | undefined;
  /** The finding that the caption states. Every problem has one, except the failure of the user's own command or requests. */
  readonly finding?: Finding;
  /** The caption is about a network request that the user's command made. */
  readonly isRequest?: boolean;
  /** The way that a visit or a typed request took. */
  readonly path?: TierPath | undefined;
  /** The cluster is not in the state that the action asked for. */
  readonly isProblem: boolean;
}

export function done(code: CaptionCode, params: CaptionParams = {}, workloads: readonly string[] = []): Outcome {
  return { caption: { code, params, workloads }, isProblem: false };
}

/** Reports that the user's own command or requests have failed. */
export function failed(code: CaptionCode, params: CaptionParams = {}, stage?: RailStage, reason = ''): Outcome {
  return { caption: { code, params, workloads: [] }, isProblem: true, ...(stage && { failure: { stage, reason } }) };
}

/** States a finding in words that fit the action better than those of its symptom. */
export function stuckOn(finding: Finding, code: CaptionCode, params: CaptionParams = {}, stage?: RailStage, reason = ''): Outcome {
  return { ...failed(code, params, stage, reason), finding };
}

/** Adds parameters and the workloads that the sentence is about. */
export function about(outcome: Outcome, workloads: readonly string[], params: CaptionParams = {}): Outcome {
  return { ...outcome, caption: { ...outcome.caption, params: { ...outcome.caption.params, ...params }, workloads } };
}

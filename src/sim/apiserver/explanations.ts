// The record of how each stage of the pipeline handled a request.
import type { JsonObject } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';

export type Stage =
  | 'authentication'
  | 'audit'
  | 'impersonation'
  | 'priorityAndFairness'
  | 'authorization'
  | 'decode'
  | 'mutatingAdmission'
  | 'validation'
  | 'validatingAdmission'
  | 'etcd';

/** The outcome of one pipeline stage for one request. */
export interface StageOutcome {
  readonly stage: Stage;
  readonly outcome: 'passed' | 'changed' | 'refused' | 'skipped' | 'waiting';
  /** A message code that the page translates, with parameters: `allowedBy`, {rule: …}. */
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
  /** The object after this stage, if the stage changed it. The previous stage has the object before. */
  readonly object?: JsonObject | ApiObject;
  /** Only recorded in detail mode: the plugins that changed the object, in order, each with its result. */
  readonly steps?: readonly MutationStep[];
}

export interface MutationStep {
  readonly plugin: string;
  readonly object: ApiObject;
}

/** The API server's explanation, attached to the request message. */
export interface RequestExplanation {
  readonly about: 'request';
  readonly stages: readonly StageOutcome[];
  /** The HTTP status code, or 0 while the request waits for a seat or for etcd. */
  readonly code: number;
}

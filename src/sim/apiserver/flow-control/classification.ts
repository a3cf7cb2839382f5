import type { FlowSchemaSpec } from '../../api/generated/types.ts';
import type { ApiResponse } from '../../wire/api.ts';
import type { StageOutcome } from '../explanations.ts';

/** A FlowSchema whose priority level exists, with what all its requests share. */
export interface Classification {
  readonly flowSchema: string;
  readonly priorityLevel: string;
  readonly spec: FlowSchemaSpec;
  readonly headers: ApiResponse['headers'];
  /** What the stage says of a request that did not have to wait. */
  readonly dispatched: StageOutcome;
}

import type { FlowSchemaSpec } from '../../api/generated/types.ts';
import type { ApiResponse } from '../../wire/api.ts';
import type { StageOutcome } from '../explanations.ts';

/** A FlowSchema whose priority level exists, with the data shared by all its requests. */
export interface Classification {
  readonly flowSchema: string;
  readonly priorityLevel: string;
  readonly spec: FlowSchemaSpec;
  readonly headers: ApiResponse['headers'];
  /** The stage outcome for a request that was dispatched without queuing. */
  readonly dispatched: StageOutcome;
}

// Lets a sync that calls the API server and the storage backend be written as straight-line code. It stops at the first call without a
// response, and is replayed from the top with the recorded responses when one arrives.
import type { ApiObject } from '../../api/meta.ts';
import type { EventDraft } from '../../client/events.ts';
import type { RequestSpec } from '../../client/requests.ts';
import type { CsiCall, CsiControllerResponse } from '../../wire/csi-controller.ts';

export interface ApiAnswer {
  readonly code: number;
  readonly body: ApiObject;
}
export type Answer = ApiAnswer | CsiControllerResponse;
export type Call = { readonly to: 'api'; readonly spec: RequestSpec } | { readonly to: 'storage'; readonly call: CsiCall };

/** A sync's recorded progress. Plain data. */
export interface FlowState {
  readonly entries: readonly unknown[];
  readonly events: number;
}
export const NEW_FLOW: FlowState = { entries: [], events: 0 };

/** The result of one run. `error` ends the sync, which is retried later. */
export interface FlowOutcome {
  readonly state: FlowState;
  readonly events: readonly EventDraft[];
  readonly call?: Call;
  readonly error?: string;
}

class FlowSuspended {
  readonly call: Call;

  constructor(call: Call) {
    this.call = call;
  }
}

export class FlowError extends Error {
  override readonly name = 'FlowError';
}

export class Flow {
  readonly entries: unknown[];
  readonly events: EventDraft[] = [];
  private at = 0;

  constructor(entries: readonly unknown[]) {
    this.entries = entries.slice();
  }

  /** Sends a request and returns its response, whatever the status code. */
  api(spec: RequestSpec): ApiAnswer {
    return this.next({ to: 'api', spec }) as ApiAnswer;
  }

  /** Sends a request, and throws unless it succeeds or its status code is in `accepted`. */
  write(spec: RequestSpec, ...accepted: readonly number[]): ApiObject {
    const { code, body } = this.api(spec);
    if ((code >= 200 && code < 300) || accepted.includes(code)) return body;
    throw new FlowError((body as ApiObject & { readonly message?: string }).message ?? `code ${code}`);
  }

  storage(call: CsiCall): CsiControllerResponse {
    return this.next({ to: 'storage', call }) as CsiControllerResponse;
  }

  /** Records a value that could differ on replay, such as a cache read. */
  remember<T>(compute: () => T): T {
    if (this.at >= this.entries.length) this.entries.push(compute());
    return this.entries[this.at++] as T;
  }

  event(event: EventDraft): void {
    this.events.push(event);
  }

  private next(call: Call): Answer {
    if (this.at >= this.entries.length) throw new FlowSuspended(call);
    return this.entries[this.at++] as Answer;
  }
}

export function runFlow(state: FlowState, body: (flow: Flow) => void): FlowOutcome {
  const flow = new Flow(state.entries);
  let ending: FlowSuspended | FlowError | undefined;
  try {
    body(flow);
  } catch (thrown) {
    if (!(thrown instanceof FlowSuspended) && !(thrown instanceof FlowError)) throw thrown;
    ending = thrown;
  }
  const events = flow.events.slice(state.events);
  const next: FlowState = { entries: flow.entries, events: flow.events.length };
  if (ending instanceof FlowSuspended) return { state: next, events, call: ending.call };
  return ending ? { state: next, events, error: ending.message } : { state: next, events };
}

export function withResponse(state: FlowState, answer: Answer): FlowState {
  return { ...state, entries: [...state.entries, answer] };
}

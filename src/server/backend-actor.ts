import type { JsonObject } from '../sim/api/generated/types.ts';
import { API_SERVER, METRICS_SERVER } from '../sim/wire/actors.ts';
import type { AggregatedRequest, AggregatedResponse } from '../sim/wire/api.ts';
import type { Actor, StartMessage } from '../sim/kernel/actor.ts';

export interface BackendAnswer {
  readonly type: 'backend-answer';
  readonly id: number;
  readonly code: number;
  readonly body: JsonObject;
}
/** Requests that have not been fetched yet. */
export interface BackendState {
  output: AggregatedRequest[];
}

/** Represents an external backend in the simulation: requests are collected from its state, and responses arrive as inputs. */
export const backendActor: Actor<BackendState, AggregatedRequest | BackendAnswer | StartMessage> = {
  kind: METRICS_SERVER,
  init: () => ({ output: [] }),
  receive(state, message, ctx) {
    if (message.type === 'aggregated-request') state.output.push(message);
    else if (message.type === 'backend-answer') {
      const response: AggregatedResponse = { type: 'aggregated-response', id: message.id, code: message.code, body: message.body };
      ctx.send(API_SERVER, response);
    }
  },
  clone: ({ output }) => ({ output: output.slice() }),
};

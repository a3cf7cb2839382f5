// The Dashboard's API client. It has no permissions of its own: it sends each request with the credentials of the person who uses it.
import type { Actor, Context } from '../../kernel/actor.ts';
import { API_SERVER, DASHBOARD } from '../../wire/actors.ts';
import type { ApiRequest, FromApiServer } from '../../wire/api.ts';
import type { StreamChunk } from '../../wire/streams.ts';

type Requests = readonly Omit<ApiRequest, 'requestId'>[];

/** The input for one click. Its requests are sent one after another, until one fails. */
export interface DashboardAction {
  readonly type: 'dashboard-action';
  readonly requests: Requests;
}

interface DashboardState {
  lastRequestId: number;
  /** The remaining requests of each action, by the id of the request that they wait for. */
  readonly waiting: Map<number, Requests>;
}

function sendFirst(state: DashboardState, [first, ...rest]: Requests, ctx: Context): void {
  if (!first) return;
  const requestId = ++state.lastRequestId;
  if (rest.length > 0) state.waiting.set(requestId, rest);
  ctx.send(API_SERVER, { ...first, requestId });
}

export const dashboardActor: Actor<DashboardState, DashboardAction | FromApiServer | StreamChunk> = {
  kind: DASHBOARD,
  init: () => ({ lastRequestId: 0, waiting: new Map() }),
  receive(state, message, ctx) {
    if (message.type === 'dashboard-action') return sendFirst(state, message.requests, ctx);
    if (message.type === 'api-closed') return state.waiting.clear();
    if (message.type !== 'api-response') return;
    const rest = state.waiting.get(message.requestId) ?? [];
    state.waiting.delete(message.requestId);
    if (message.code >= 200 && message.code < 300) sendFirst(state, rest, ctx);
  },
  clone: (state) => ({ ...state, waiting: new Map(state.waiting) }),
};

// The actor that stands in for the simulated API server when a scenario is played in a real cluster. It hands each request of the fake
// kubelet, the fake metrics API and the recorder to a callback, and delivers the real answers to them.
import type { Actor, ActorId } from '#sim/kernel/actor.ts';
import { API_SERVER } from '#sim/wire/actors.ts';
import type { AggregatedRequest, AggregatedResponse, ApiRequest, FromApiServer, ToApiServer } from '#sim/wire/api.ts';

/** An input that makes the gateway send a message to another actor. */
export interface Delivery {
  readonly type: 'delivery';
  readonly to: ActorId;
  readonly message: FromApiServer | AggregatedRequest;
}

interface GatewayCallbacks {
  readonly onRequest: (from: ActorId, request: ApiRequest) => void;
  readonly onMetrics: (response: AggregatedResponse) => void;
}

export function gateway({ onRequest, onMetrics }: GatewayCallbacks): Actor<null, Delivery | ToApiServer | AggregatedResponse> {
  return {
    kind: API_SERVER,
    init: () => null,
    receive(_state, message, ctx) {
      if (message.type === 'delivery') ctx.send(message.to, message.message);
      else if (message.type === 'api-request') onRequest(ctx.from, message);
      else if (message.type === 'aggregated-response') onMetrics(message);
      else if (message.type === 'api-ping') ctx.send(ctx.from, { type: 'api-pong' });
    },
    clone: () => null,
  };
}

// Sends the network requests of a kubeadm process, and returns their results to its machine.
import { instanceOf } from '../../../base/actor-id.ts';
import { ApiClient } from '../../client/client.ts';
import type { ClientMessage } from '../../client/client.ts';
import { createRequest, deleteRequest, getRequest, listRequest, patchRequest } from '../../client/requests.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import { runtimeId } from '../../wire/actors.ts';
import type { ApiCall, ClusterInfoResponse, KubeadmCall } from '../../wire/setup.ts';

const IDENTITY = {
  userAgent: 'kubeadm/v1.36.2',
  qps: 0,
  burst: 0,
  credentials: { user: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
};

function requestOf({ verb, gvr, namespace = '', name = '', body }: ApiCall): ReturnType<typeof getRequest> {
  switch (verb) {
    case 'get':
      return getRequest(gvr, namespace, name);
    case 'list':
      return listRequest(gvr, namespace, {});
    case 'create':
      return createRequest(gvr, body, namespace);
    case 'patch':
      return patchRequest(gvr, namespace, name, 'strategic', body);
    case 'delete':
      return deleteRequest(gvr, namespace, name);
  }
}

function sendResult(requestId: number, result: unknown, ctx: Context): void {
  ctx.send(runtimeId(instanceOf(ctx.self)), { type: 'kubeadm-result', requestId, text: JSON.stringify(result) });
}

export const kubeadmClient: Actor<
  { readonly client: ApiClient<number> },
  StartMessage | KubeadmCall | ClusterInfoResponse | ClientMessage
> = {
  kind: 'kubeadm',
  init: () => ({ client: new ApiClient(IDENTITY) }),
  receive({ client }, message, ctx) {
    switch (message.type) {
      case 'start':
        return;
      case 'kubeadm-call': {
        const { call, requestId } = message;
        if (call.op === 'api') return client.request(ctx, requestOf(call), requestId);
        const { machine, port, isRetry } = call;
        if (!ctx.exists(runtimeId(machine))) return sendResult(requestId, { outcome: 'unreachable' }, ctx);
        return void ctx.send(runtimeId(machine), { type: 'cluster-info', requestId, machine, port, isRetry });
      }
      case 'cluster-info-response':
        return sendResult(message.requestId, message, ctx);
      default:
        for (const event of client.receive(ctx, message)) if (event.kind === 'response') sendResult(event.tag, event.response, ctx);
    }
  },
  clone: ({ client }) => ({ client: client.clone() }),
};

// Sends the network requests of kubeadm and etcdctl, and returns their results to its machine.
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import { ApiClient } from '../../client/client.ts';
import type { ClientMessage } from '../../client/client.ts';
import { createRequest, deleteRequest, getRequest, listRequest, patchRequest } from '../../client/requests.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import { ETCD, runtimeId } from '../../wire/actors.ts';
import type { EtcdResponse } from '../../wire/etcd.ts';
import { KUBEADM } from '../../wire/setup.ts';
import type { ApiCall, ClusterInfoResponse, EtcdCall, EtcdReading, KubeadmCall } from '../../wire/setup.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';
import { kubeadmIdentity } from '../../client/kubeadm-identity.ts';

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

type EtcdRead = EtcdCall & Pick<EtcdReading, 'address'>;

function readingOf({ address, returns }: EtcdRead, { revision, results: [result], error }: EtcdResponse, name: string): EtcdReading {
  // The API server stores objects without their resource version.
  const entries = (result?.op === 'range' ? result.kvs : []).map(
    ({ key, value }) => [key, JSON.stringify({ ...value, metadata: { ...value.metadata, resourceVersion: undefined } })] as const,
  );
  const sizeBytes = entries.reduce((sum, [, value]) => sum + value.length, 0);
  const returned = returns === 'nothing' ? [] : entries.map(([key, value]) => [key, returns === 'keys' ? '' : value] as const);
  return { name, address, revision, entries: returned, sizeBytes, error };
}

export const kubeadmClient: Actor<
  { readonly client: ApiClient<number>; readonly reads: Map<number, EtcdRead> },
  StartMessage | KubeadmCall | ClusterInfoResponse | EtcdResponse | ClientMessage
> = {
  kind: KUBEADM,
  init: (_id, kubernetes) => ({ client: new ApiClient(kubeadmIdentity(kubernetes as KubernetesVersion)), reads: new Map() }),
  receive({ client, reads }, message, ctx) {
    switch (message.type) {
      case 'start':
        return;
      case 'kubeadm-call': {
        const { call, requestId } = message;
        if (call.op === 'api') return client.request(ctx, requestOf(call), requestId);
        if (call.op === 'etcd') {
          const { key, rangeEnd, revision, limit } = call;
          reads.set(requestId, call);
          return void ctx.send(ETCD, { type: 'etcd-range', requestId, key, rangeEnd, revision, limit });
        }
        const { machine, port, isRetry } = call;
        if (!ctx.exists(runtimeId(machine))) return sendResult(requestId, { outcome: 'unreachable' }, ctx);
        return void ctx.send(runtimeId(machine), { type: 'cluster-info', requestId, machine, port, isRetry });
      }
      case 'etcd-response': {
        const read = reads.get(message.requestId);
        reads.delete(message.requestId);
        return read && sendResult(message.requestId, readingOf(read, message, instanceOf(ctx.self)), ctx);
      }
      case 'cluster-info-response':
        return sendResult(message.requestId, message, ctx);
      default:
        for (const event of client.receive(ctx, message)) if (event.kind === 'response') sendResult(event.tag, event.response, ctx);
    }
  },
  clone: ({ client, reads }) => ({ client: client.clone(), reads: new Map(reads) }),
};

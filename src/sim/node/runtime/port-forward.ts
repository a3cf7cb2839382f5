// Port forwarding. Each connection goes to whichever of the pod's containers listens on the port.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import type { Context } from '../../kernel/actor.ts';
import { isKeepAlive, readHttp } from '../../net/http-text.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { netnsPath } from '../../linux/namespaces.ts';
import type { PortForwardRequest, StreamInput } from '../../wire/streams.ts';
import { speaksHttp } from '../process/server-responses.ts';
import { serveRequest } from './requests.ts';
import { LOCALHOST, listenerOf } from './serving.ts';
import type { ForwardStream, RuntimeState } from './state.ts';
import { sendPart } from './stream-parts.ts';
import { localConnection, passToUpstream } from './proxies.ts';

const CONNECT_US = 800;

export function portForward(state: RuntimeState, { requestId, sandboxId }: PortForwardRequest, ctx: Context): void {
  if (state.sandboxes.get(sandboxId)?.state !== 'SANDBOX_READY')
    return sendPart(state, requestId, { status: 500, text: `sandbox container "${sandboxId}" is not running`, done: true }, ctx);
  state.streams.set(requestId, { kind: 'forward', sandboxId, connections: new Map() });
  sendPart(state, requestId, {}, ctx, CONNECT_US);
}

/** Handles data on a new or existing forwarded connection. */
export function onForwarded(
  state: RuntimeState,
  requestId: number,
  stream: ForwardStream,
  { connection, port, text, end }: StreamInput,
  ctx: Context,
): void {
  const isThere = state.sandboxes.get(stream.sandboxId)?.state === 'SANDBOX_READY';
  const record = isThere ? listenerOf(state, stream.sandboxId, port, ctx.unixUs, true) : undefined;
  if (!record) return close(state, requestId, stream, connection, forwardError(stream.sandboxId, port, isThere), ctx);
  const read = readHttp((stream.connections.get(connection) ?? '') + text, true);
  if (!speaksHttp(pulledImage(record.config.image), port) || !read.isHttp) {
    return text === ''
      ? undefined
      : close(
          state,
          requestId,
          stream,
          connection,
          `${SIMULATES} only HTTP servers: it does not know how ${record.config.image} responds on port ${port}`,
          ctx,
        );
  }
  let open = !end;
  for (const asked of read.requests) {
    const closes = !open || !isKeepAlive(asked);
    if (passToUpstream(state, record, localConnection(requestId, port, asked), { connection, closes }, ctx)) {
      // The upstream's response closes the connection.
      open = true;
      continue;
    }
    sendPart(state, requestId, { connection, text: serveRequest(state, record, port, asked, LOCALHOST, ctx)?.text ?? '' }, ctx, CONNECT_US);
    open &&= isKeepAlive(asked);
  }
  if (!open) return close(state, requestId, stream, connection, '', ctx);
  state.streams.set(requestId, { ...stream, connections: new Map(stream.connections).set(connection, read.rest) });
}

/** `why` is the error if the connection failed, otherwise ''. */
function close(state: RuntimeState, requestId: number, stream: ForwardStream, connection: number, why: string, ctx: Context): void {
  const connections = new Map(stream.connections);
  connections.delete(connection);
  state.streams.set(requestId, { ...stream, connections });
  sendPart(state, requestId, { connection, text: why, to: why === '' ? 'out' : 'err', closes: true }, ctx, CONNECT_US);
}

/** Builds containerd's error message, as wrapped by the kubelet. */
function forwardError(sandboxId: string, port: number, isThere: boolean): string {
  const failed = `error forwarding port ${port} to pod ${sandboxId}, uid : `;
  if (!isThere) return `${failed}network namespace for sandbox "${sandboxId}" is closed`;
  const tried = `IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6 [::1]:${port}: connect: connection refused`;
  return `${failed}failed to execute portforward in network namespace "${netnsPath(sandboxId)}": failed to connect to localhost:${port} inside namespace "${sandboxId}", ${tried} `;
}

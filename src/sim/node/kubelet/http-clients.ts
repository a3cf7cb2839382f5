// Requests that reach the kubelet's server over the network rather than through the API server.
import type { Context } from '../../kernel/actor.ts';
import { writeHttp } from '../../net/http-text.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { NetConnect, NetConnectResponse } from '../../wire/network.ts';
import type { KubeletStream } from '../../wire/streams.ts';
import type { KubeletState, HttpClient } from './state.ts';

/** These request IDs start far above the ones that the API server assigns, so they never collide. */
const FIRST_REQUEST_ID = 2 ** 40;

/** Registers a request and returns the ID to respond with. */
export function registerHttpClient(
  state: KubeletState,
  { requestId, secure = false }: NetConnect,
  asked: RawHttpRequest,
  ctx: Context,
): number {
  const id = FIRST_REQUEST_ID + state.nextCallId++;
  state.visitors.set(id, { from: ctx.from, requestId, asked, isSecure: secure, text: '' });
  return id;
}

/** Buffers part of a response. The client receives it in one piece. */
export function respondToHttpClient(state: KubeletState, httpClient: HttpClient, part: KubeletStream, ctx: Context): void {
  const body = httpClient.text + part.text;
  if (!part.done) {
    state.visitors.set(part.requestId, { ...httpClient, text: body });
    return;
  }
  state.visitors.delete(part.requestId);
  const type = part.mediaType ?? 'text/plain; charset=utf-8';
  const response: NetConnectResponse = {
    type: 'net-connect-response',
    requestId: httpClient.requestId,
    outcome: 'answered',
    text: writeHttp({ status: part.status, type, body }, httpClient.asked, '', ctx.unixUs),
    secure: httpClient.isSecure,
  };
  ctx.send(httpClient.from, response);
}

// Who asks the kubelet's own server over the network, and not through the API server.
import type { Context } from '../../kernel/actor.ts';
import { writeHttp } from '../../net/http-text.ts';
import type { HttpAsked } from '../../wire/http.ts';
import type { NetConnect, NetConnectResponse } from '../../wire/network.ts';
import type { KubeletStream } from '../../wire/streams.ts';
import type { KubeletState, Visitor } from './state.ts';

/** The numbers of visitors begin where the API server, which numbers its own requests, never comes. */
const FIRST = 2 ** 40;

/** Returns the number under which the request is answered. */
export function receiveVisitor(state: KubeletState, { requestId, secure = false }: NetConnect, asked: HttpAsked, ctx: Context): number {
  const id = FIRST + state.nextCallId++;
  state.visitors.set(id, { from: ctx.from, requestId, asked, isSecure: secure, text: '' });
  return id;
}

/** A part of the answer; the visitor gets it as a whole. */
export function answerVisitor(state: KubeletState, visitor: Visitor, part: KubeletStream, ctx: Context): void {
  const body = visitor.text + part.text;
  if (!part.done) {
    state.visitors.set(part.requestId, { ...visitor, text: body });
    return;
  }
  state.visitors.delete(part.requestId);
  const type = part.mediaType ?? 'text/plain; charset=utf-8';
  const response: NetConnectResponse = {
    type: 'net-connect-response',
    requestId: visitor.requestId,
    outcome: 'answered',
    text: writeHttp({ status: part.status, type, body }, visitor.asked, '', ctx.unixUs),
    secure: visitor.isSecure,
  };
  ctx.send(visitor.from, response);
}

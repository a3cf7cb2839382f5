// Handles a request to a server, including its side effects.
import type { Context } from '../../kernel/actor.ts';
import { headerOf } from '../../net/http-text.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import { healthyRequests, parseDirective } from '../process/server-responses.ts';
import { appendAccessLog, recordAccess } from './logs.ts';
import { respondToRequest } from './serving.ts';
import type { ServerResponse } from './serving.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { scheduleExit } from './stop.ts';
import { writeLogLines } from './nginx-sites.ts';

/** Returns the response, or undefined if there is none. Logs the request, and exits the server if the request asks for that. */
export function serveRequest(
  state: RuntimeState,
  server: ContainerRecord,
  port: number,
  asked: RawHttpRequest,
  client: string,
  ctx: Context,
): ServerResponse | undefined {
  const found = respondToRequest(state, server, port, asked, client, ctx.unixUs);
  if (!found) return undefined;
  const request = `${asked.method} ${asked.path} ${asked.version}`;
  const agent = headerOf(asked, 'user-agent') || '-';
  const { id } = server.container;
  if (healthyRequests(server.config.image) !== undefined) {
    state.containers.set(id, { ...server, requests: (server.requests ?? 0) + 1 });
    appendAccessLog(state, id, { unixUs: ctx.unixUs, line: `Received request from ::ffff:${client}` }, ctx);
  } else if (found.logLines) writeLogLines(state, server, found.logLines, ctx);
  else recordAccess(state, server, { unixUs: ctx.unixUs, client, request, status: found.answer.status, agent }, ctx);
  const { exitCode } = parseDirective(server.config.image, asked.path);
  if (exitCode !== undefined) scheduleExit(state, server.container.id, exitCode, found.requestMs * 1000, ctx);
  return found;
}

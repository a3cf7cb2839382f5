// The non-Kubernetes endpoints of a served cluster: clock, inputs and trace.
//
// The responses are a public interface. `nowUs` is the virtual time in microseconds, and `delivered` is the number of events that have been
// simulated. Invalid input changes nothing, and gets a Status with the code 400. An advance gets 500 if components loop without progress.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { TLSSocket } from 'node:tls';
import { Errors } from '#sim/api/validation/field.ts';
import { apiServerIn } from '#sim/control-plane.ts';
import { failure } from '#sim/api/status.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import type { Body } from '#sim/kernel/actor.ts';
import { StallError } from '#sim/stall-guard.ts';
import { credentialsOf } from './credentials.ts';
import { readInput } from './sim-inputs.ts';
import { number, object, oneOf, optional } from './sim-validators.ts';
import type { WorldServer } from './world-server.ts';

const QUIET_STEP_US = 1_000_000;
const QUIET_STEPS_MAX = 3_600;
/** One week. The server is blocked during an advance, and a much longer one would exhaust its event budget. */
const ADVANCE_SECONDS_MAX = 604_800;

interface Answer {
  readonly code: number;
  readonly body: unknown;
}
const ok = (body: unknown): Answer => ({ code: 200, body });
const errorResponse = (code: number, reason: string, message: string): Answer => ({ code, body: failure(code, reason, message) });

function badRequest({ list }: Errors): Answer {
  const causes = list.map(({ type, path, message }) => ({ reason: type, message, field: path }));
  const message = causes.map((cause) => `${cause.field}: ${cause.message}`).join('; ');
  return { code: 400, body: failure(400, 'BadRequest', message, { causes }) };
}

const FORBIDDEN = errorResponse(403, 'Forbidden', 'over TLS, /sim/v1 needs a certificate or token of the group system:masters');
const NOT_FOUND = errorResponse(
  404,
  'NotFound',
  'there are: POST advance, POST inputs, GET hash, GET trace, GET scheduling/{namespace}/{pod}',
);

/** The trace holds every Secret and inputs bypass authorization, so over TLS these endpoints are for administrators only. */
function isAllowed({ kernel }: WorldServer, request: IncomingMessage): boolean {
  if (!(request.socket instanceof TLSSocket)) return true;
  const credentials = credentialsOf(request);
  const user = credentials.token === undefined ? credentials : apiServerIn(kernel)?.config.tokens[credentials.token];
  return user?.groups?.includes('system:masters') ?? false;
}

export function serveSim(world: WorldServer, request: IncomingMessage, body: string, response: ServerResponse): void {
  const { method = 'GET', url = '/' } = request;
  const { code, body: answer } = isAllowed(world, request) ? route(world, method, new URL(url, 'http://localhost'), body) : FORBIDDEN;
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(`${JSON.stringify(answer)}\n`);
}

function route(world: WorldServer, method: string, url: URL, body: string): Answer {
  const [what = '', namespace = '', pod = ''] = url.pathname.slice('/sim/v1/'.length).split('/');
  switch (`${method} ${what}`) {
    case 'POST advance':
      return withJson(body, (payload) => advance(world, payload));
    case 'POST inputs':
      return withJson(body, (payload) => input(world, payload));
    case 'GET hash':
      return ok({ hash: world.hash(), nowUs: world.kernel.nowUs, delivered: world.kernel.delivered });
    case 'GET trace':
      return trace(world, url.searchParams);
    case 'GET scheduling':
      if (namespace === '' || pod === '') return errorResponse(400, 'BadRequest', 'the path must be /sim/v1/scheduling/{namespace}/{pod}');
      return ok(attempts(world, `${namespace}/${pod}`));
    default:
      return NOT_FOUND;
  }
}

function withJson(body: string, answer: (payload: unknown) => Answer): Answer {
  let payload: unknown;
  try {
    payload = JSON.parse(body);
  } catch (error) {
    return errorResponse(400, 'BadRequest', `the request body is not JSON: ${(error as Error).message}`);
  }
  return answer(payload);
}

const ADVANCE = object({ seconds: optional(number(0, ADVANCE_SECONDS_MAX)), until: optional(oneOf(['quiet'])) });

/** Advances the clock by `{"seconds": 60}` or, with `{"until": "quiet"}`, until only leases have been written for ten seconds. */
function advance(world: WorldServer, payload: unknown): Answer {
  const errors = new Errors();
  ADVANCE(payload, undefined, errors);
  if (errors.length > 0) return badRequest(errors);
  const { seconds, until } = payload as { readonly seconds?: number; readonly until?: 'quiet' };
  if ((seconds === undefined) === (until === undefined))
    return errorResponse(400, 'BadRequest', 'advance takes either {"seconds": NUMBER} or {"until": "quiet"}');

  try {
    if (seconds === undefined) untilQuiet(world);
    else world.advance(Math.round(seconds * 1_000_000));
  } catch (error) {
    if (error instanceof StallError) return errorResponse(500, 'InternalError', error.message);
    throw error;
  }
  return ok({ nowUs: world.kernel.nowUs, delivered: world.kernel.delivered });
}

function untilQuiet(world: WorldServer): void {
  let silent = 0;
  for (let i = 0; i < QUIET_STEPS_MAX && silent < 10; i++) {
    const before = world.kernel.lastId;
    world.advance(QUIET_STEP_US);
    silent = wroteSince(world, before) ? 0 : silent + 1;
  }
}

function wroteSince(world: WorldServer, id: number): boolean {
  for (let i = id + 1; i <= world.kernel.lastId; i++) {
    const body = world.kernel.trace.get(i)?.body as (Body & { readonly verb?: string; readonly resource?: string }) | undefined;
    if (
      body?.type === 'api-request' &&
      body.resource !== 'leases' &&
      body.resource !== 'events' &&
      body.verb !== 'get' &&
      body.verb !== 'list' &&
      body.verb !== 'watch'
    )
      return true;
  }
  return false;
}

/** Submits an input such as `{"to": "cluster", "body": {"type": "node-stop", "node": "node-1"}}`. */
function input(world: WorldServer, payload: unknown): Answer {
  const errors = new Errors();
  const fault = readInput(world.kernel, payload, errors);
  if (!fault) return badRequest(errors);
  world.input(CLUSTER, fault);
  return ok({ nowUs: world.kernel.nowUs });
}

function count(query: URLSearchParams, name: string, absent: number, errors: Errors): number {
  const text = query.get(name);
  if (text === null) return absent;
  if (!/^\d+$/.test(text)) errors.invalid(name, text, 'must be a non-negative integer');
  return Number(text);
}

/**
 * Returns `entries`, which are the messages from the id `from` on that the trace still holds, and `lastId`, the id of the newest message.
 */
function trace(world: WorldServer, query: URLSearchParams): Answer {
  const errors = new Errors();
  const [from, limit] = [count(query, 'from', 1, errors), count(query, 'limit', 1000, errors)];
  if (errors.length > 0) return badRequest(errors);
  const entries = [];
  for (let id = Math.max(1, from); id <= world.kernel.lastId && entries.length < Math.min(limit, 10_000); id++) {
    const entry = world.kernel.trace.get(id);
    if (entry) entries.push({ ...entry, from: world.kernel.actorId(entry.from), to: world.kernel.actorId(entry.to) });
  }
  return ok({ lastId: world.kernel.lastId, entries });
}

/** Returns the pod's scheduling `attempts` that are still in the trace. */
function attempts(world: WorldServer, pod: string): unknown {
  const found = [];
  for (let id = 1; id <= world.kernel.lastId; id++) {
    for (const explanation of world.kernel.trace.get(id)?.explanations ?? []) {
      const summary = (explanation as unknown as { readonly summary?: { readonly pod?: string } }).summary;
      if (explanation.about === 'attempt' && summary?.pod === pod) found.push({ messageId: id, ...explanation });
    }
  }
  return { pod, attempts: found };
}

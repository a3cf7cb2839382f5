// A single Elasticsearch server. It keeps its index in files in its data directory, and reads them back when it starts.
//
// Unlike the real server, it has only one index, which keeps at most `MAX_LINES` lines. It has no scoring, query DSL or replication.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import { writeHttp } from '../../net/http-text.ts';
import { runtimeId } from '../../wire/actors.ts';
import type { DirectoryRead, ProgramArgs, ProgramRequest } from '../../wire/programs.ts';
import { parseBatches } from './batches.ts';
import { apiError, readResult, splitTarget } from './http-api.ts';
import type { ApiResult } from './http-api.ts';
import { addBatches, loadIndex, storedLines } from './log-index.ts';
import type { IndexChange, LogIndex } from './log-index.ts';
import { numberOf, settingsError } from './settings.ts';

const DATA_DIRECTORY = '/usr/share/elasticsearch/data';
const PORT = 9200;
const MAX_LINES = { name: 'MAX_LINES', fallback: 100_000, min: 100, max: 1_000_000 };

interface BeginTimer {
  readonly type: 'elasticsearch-begin';
}
type Message = StartMessage | BeginTimer | DirectoryRead | ProgramRequest;

export interface ElasticsearchState {
  readonly args: ProgramArgs;
  /** Undefined until the server has read its files. */
  index: LogIndex | undefined;
}

function receive(state: ElasticsearchState, message: Message, ctx: Context): void {
  const runtime = runtimeId(instanceOf(ctx.self));
  const { containerId, startUs } = state.args;
  if (!ctx.exists(runtime)) return ctx.halt(ctx.self);
  switch (message.type) {
    case 'start':
      return void ctx.after(startUs, { type: 'elasticsearch-begin' } satisfies BeginTimer);
    case 'elasticsearch-begin': {
      const error = settingsError(state.args, [MAX_LINES]);
      if (error === undefined) return void ctx.send(runtime, { type: 'read-directory', containerId, path: DATA_DIRECTORY });
      ctx.send(runtime, { type: 'program-prints', containerId, lines: [`ERROR: ${error}`] });
      return void ctx.send(runtime, { type: 'program-exits', containerId, exitCode: 78 });
    }
    case 'directory-read': {
      const loaded = loadIndex(message.files, numberOf(state.args, MAX_LINES));
      commit(state, loaded, ctx);
      const lines = [`recovered ${storedLines(loaded.index)} log lines from ${DATA_DIRECTORY}`, `started, listening on port ${PORT}`];
      ctx.send(runtime, { type: 'program-prints', containerId, lines });
      return void ctx.send(runtime, { type: 'program-serves', containerId, answers: { [`${PORT}/`]: 200 } });
    }
    case 'program-request':
      return respond(state, message, ctx);
  }
}

function commit(state: ElasticsearchState, { index, changes }: IndexChange, ctx: Context): void {
  state.index = index;
  if (changes.length > 0)
    ctx.send(runtimeId(instanceOf(ctx.self)), {
      type: 'program-writes',
      containerId: state.args.containerId,
      directory: DATA_DIRECTORY,
      changes,
    });
}

function bulkResult(state: ElasticsearchState, index: LogIndex, body: string, ctx: Context): ApiResult {
  const batches = parseBatches(body);
  if (!batches) return apiError(400, 'illegal_argument_exception', `${SIMULATES} only the bulk requests that its Fluentd sends`);
  commit(state, addBatches(index, batches), ctx);
  return { status: 200, body: { took: 1, errors: false } };
}

function respond(state: ElasticsearchState, { asked, route }: ProgramRequest, ctx: Context): void {
  const { index, args } = state;
  if (!index) return;
  const { path, parameters } = splitTarget(asked.path);
  const { status, body } =
    asked.method === 'POST' && path === '/_bulk'
      ? bulkResult(state, index, asked.body ?? '', ctx)
      : readResult(asked, { index, pod: args.pod, version: args.version, unixUs: ctx.unixUs });
  const json = parameters.has('pretty') ? `${JSON.stringify(body, undefined, 2)}\n` : JSON.stringify(body);
  const answer = typeof body === 'string' ? { status, type: 'text/plain', body } : { status, type: 'application/json', body: json };
  ctx.send(ctx.from, { type: 'program-response', route, text: writeHttp(answer, asked, '', ctx.unixUs) });
}

export const elasticsearch: Actor<ElasticsearchState, Message> = {
  kind: 'elasticsearch',
  init: (_id, args) => ({ args: args as ProgramArgs, index: undefined }),
  receive,
  clone: (state) => ({ ...state }),
};

// A small operator that runs in an ordinary pod, with its service account's permissions. It has no leader election, so its
// Deployment should have only one replica.
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import type { ConfigMap, Deployment, Service } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { CONFIG_MAPS, DEPLOYMENTS, SERVICES } from '../../api/resources.ts';
import { ApiClient } from '../../client/client.ts';
import type { ClientEvent, ClientMessage } from '../../client/client.ts';
import { WorkQueue } from '../../client/work-queue.ts';
import type { QueueTimer } from '../../client/work-queue.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import { API_SERVER, runtimeId } from '../../wire/actors.ts';
import type { ApiResponse } from '../../wire/api.ts';
import type { ProgramArgs } from '../../wire/programs.ts';
import { DIRECTORY, WEBSITES, nextAction, syncStatus } from './reconcile.ts';
import type { Action, Website } from './reconcile.ts';

const RETRY_DELAYS = { firstUs: 100_000, longestUs: 60_000_000 };
const CONFLICT = 409;

interface BeginTimer {
  readonly type: 'operator-begin';
}
type Message = StartMessage | ClientMessage | QueueTimer | BeginTimer;

interface Write {
  readonly key: string;
  readonly summary: string;
}

interface OperatorState {
  readonly args: ProgramArgs;
  /** A write without a tag reports a failure in the Website's status. */
  readonly client: ApiClient<Write | undefined>;
  readonly queue: WorkQueue;
  /** The Websites that are waiting to retry a failed write. Only a change to the spec ends the wait early. */
  readonly failing: Set<string>;
}

function init(args: ProgramArgs): OperatorState {
  const credentials = { user: '', groups: [], token: args.token };
  return {
    args,
    client: new ApiClient({ userAgent: `website-operator/${args.version}`, qps: 20, burst: 30, credentials }),
    queue: new WorkQueue('websites', RETRY_DELAYS),
    failing: new Set(),
  };
}

function receive(state: OperatorState, message: Message, ctx: Context): void {
  // Stop if the node no longer exists.
  if (!ctx.exists(runtimeId(instanceOf(ctx.self)))) return ctx.halt(ctx.self);
  switch (message.type) {
    case 'start':
      ctx.after(state.args.startUs, { type: 'operator-begin' } satisfies BeginTimer);
      return;
    case 'operator-begin':
      return begin(state, ctx);
    case 'queue-timer':
      state.failing.delete(message.key);
      state.queue.onTimer(message, ctx.messageId);
      break;
    default:
      for (const event of state.client.receive(ctx, message)) onClientEvent(state, event, ctx);
  }
  if (state.client.allSynced) drainQueue(state, ctx);
}

function begin(state: OperatorState, ctx: Context): void {
  const { client, args } = state;
  ctx.send(API_SERVER, { type: 'api-connect' });
  client.watch(ctx, { name: 'websites', gvr: WEBSITES });
  client.watch(ctx, { name: 'deployments', gvr: DEPLOYMENTS });
  client.watch(ctx, { name: 'services', gvr: SERVICES });
  client.watch(ctx, {
    name: 'directory',
    gvr: CONFIG_MAPS,
    namespace: args.namespace,
    options: { fieldSelector: `metadata.name=${DIRECTORY}` },
  });
  log(state, 'Watching Websites, Deployments and Services', ctx);
}

function log({ args }: OperatorState, line: string, ctx: Context): void {
  ctx.send(runtimeId(instanceOf(ctx.self)), { type: 'program-prints', containerId: args.containerId, lines: [line] });
}

function onClientEvent(state: OperatorState, event: ClientEvent<Write | undefined>, ctx: Context): void {
  if (event.kind === 'response') return event.tag && onWritten(state, event.tag, event.response, ctx);
  if (event.kind !== 'change') return undefined;
  const { informer, object } = event.change;
  const websites = state.client.informer('websites');
  // A Website's Deployment and Service have its name.
  const keys = informer === 'directory' ? [...websites.objects.values()].map(keyOf) : [keyOf(object)];
  const isSpecChange = informer === 'websites' && object.metadata.generation !== event.change.old?.metadata.generation;
  for (const key of keys) {
    if (isSpecChange) state.failing.delete(key);
    if (websites.get(key) && !state.failing.has(key)) state.queue.add(key, ctx.messageId);
  }
  return undefined;
}

function onWritten(state: OperatorState, { key, summary }: Write, { code, body }: ApiResponse, ctx: Context): void {
  const { client, queue } = state;
  queue.done(key);
  if (code >= 200 && code < 300) {
    queue.forget(key);
    return log(state, `${key}: ${summary}`, ctx);
  }
  queue.addRateLimited(ctx, key);
  // A conflict only means that the cache is behind.
  if (code === CONFLICT) return undefined;
  state.failing.add(key);
  const { message = '' } = (body ?? {}) as { readonly message?: string };
  const website = client.informer('websites').get(key) as Website | undefined;
  const report = website && syncStatus(website, { message });
  if (report) client.request(ctx, report.request, undefined);
  return log(state, `${key}: Error: ${message}`, ctx);
}

function actionFor({ client, args }: OperatorState, key: string): Action | undefined {
  const website = client.informer('websites').get(key) as Website | undefined;
  if (!website) return undefined;
  return nextAction({
    website,
    deployment: client.informer('deployments').get(key) as Deployment | undefined,
    service: client.informer('services').get(key) as Service | undefined,
    directory: client.informer('directory').get(`${args.namespace}/${DIRECTORY}`) as ConfigMap | undefined,
    operatorNamespace: args.namespace,
  });
}

function drainQueue(state: OperatorState, ctx: Context): void {
  for (let item = state.queue.take(); item; item = state.queue.take()) {
    const action = actionFor(state, item.key);
    ctx.cause = item.cause;
    if (action) state.client.request(ctx, action.request, { key: item.key, summary: action.summary });
    else state.queue.done(item.key);
  }
}

export const websiteOperator: Actor<OperatorState, Message> = {
  kind: 'website-operator',
  init: (_id, args) => init(args as ProgramArgs),
  receive,
  clone: (state) => ({ ...state, client: state.client.clone(), queue: state.queue.clone(), failing: new Set(state.failing) }),
};

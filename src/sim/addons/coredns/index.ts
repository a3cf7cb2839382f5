// CoreDNS, running in ordinary pods. It reads its Corefile, watches the API with its service account's permissions, and answers DNS
// queries.
//
// Only the plugins `kubernetes`, `hosts`, `rewrite name`, `forward`, `log`, `health`, `ready` and `reload` have an effect. There is no
// cache, and `forward` ignores its target and always answers from the simulated internet.
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import type { Service } from '../../api/generated/types.ts';
import { NAMESPACES, SERVICES } from '../../api/resources.ts';
import { API_SERVER, COREDNS, runtimeId } from '../../wire/actors.ts';
import { ApiClient } from '../../client/client.ts';
import type { ClientMessage } from '../../client/client.ts';
import type { InformerSpec } from '../../client/informer.ts';
import { SLICES_BY_SERVICE, slicesFrom } from '../../client/service-slices.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import type { DnsQuery, NameAnswer, NetConnectResponse } from '../../wire/network.ts';
import type { Answers, FileRead, FromProgram, ProgramArgs } from '../../wire/programs.ts';
import { answerName, serverFor } from './answers.ts';
import type { ClusterNames } from './answers.ts';
import { readCorefile } from './corefile.ts';
import type { Directive, ServerBlock } from './corefile.ts';

const INFORMERS: readonly InformerSpec[] = [
  { name: 'services', gvr: SERVICES, indexers: { address: (object) => (object as Service).spec?.clusterIPs ?? [] } },
  SLICES_BY_SERVICE,
  { name: 'namespaces', gvr: NAMESPACES },
];

/** The kubernetes plugin delays startup for at most this long, and logs that it is waiting twice a second. */
const STARTUP_TIMEOUT_US = 5_000_000;
const WAIT_US = 500_000;
/** Interval at which the reload plugin checks the Corefile, plus or minus half the jitter. */
const RELOAD_US = 30_000_000;
const RELOAD_JITTER_US = 15_000_000;
const ANSWER_US = 150;
/** Defaults when no Corefile is given. */
const DEFAULT_COREFILE_PATH = 'Corefile';
const DEFAULT_COREFILE = '.:53 {\nwhoami\nlog\n}\n';

interface Timer {
  readonly type: 'coredns-look' | 'coredns-wait';
}
type Message = StartMessage | ClientMessage | FileRead | DnsQuery | Timer;

interface CoreDnsState {
  readonly args: ProgramArgs;
  /** The -conf flag, or '' if it is not set. */
  readonly file: string;
  readonly client: ApiClient<never>;
  /** The most recently read Corefile text. `servers` comes from the most recent valid Corefile. */
  text: string | undefined;
  servers: readonly ServerBlock[];
  /** Deadline for the servers to start answering. Undefined once they have started. */
  waitsUntilUs: number | undefined;
}

function init(args: ProgramArgs): CoreDnsState {
  return {
    args,
    file: /(?:^|\s)--?conf[= ](\S+)/.exec(args.args.join(' '))?.[1] ?? '',
    client: new ApiClient<never>({
      userAgent: `CoreDNS/${args.version}`,
      qps: 0,
      burst: 0,
      credentials: { user: '', groups: [], token: args.token },
    }),
    text: undefined,
    servers: [],
    waitsUntilUs: Infinity,
  };
}

function receive(state: CoreDnsState, message: Message, ctx: Context): void {
  // Stop if the node no longer exists.
  if (!ctx.exists(runtimeId(instanceOf(ctx.self)))) return ctx.halt(ctx.self);
  switch (message.type) {
    case 'start':
      return setTimer('coredns-look', state.args.startUs, ctx);
    case 'coredns-look':
      return notifyRuntime({ type: 'read-file', containerId: state.args.containerId, path: state.file || DEFAULT_COREFILE_PATH }, ctx);
    case 'coredns-wait':
      return waitForCluster(state, ctx);
    case 'file-read':
      return state.servers.length === 0 ? loadCorefile(state, message.text, ctx) : reload(state, message.text, ctx);
    case 'dns-query':
      return answer(state, message, ctx);
    default: {
      const wasSynced = isSynced(state);
      state.client.receive(ctx, message);
      if (wasSynced || !isSynced(state)) return undefined;
      return state.waitsUntilUs === undefined ? reportListeners(state, ctx) : startServing(state, ctx);
    }
  }
}

function setTimer(type: Timer['type'], us: number, ctx: Context): void {
  const timer: Timer = { type };
  ctx.after(us, timer);
}

function notifyRuntime(message: FromProgram, ctx: Context): void {
  ctx.send(runtimeId(instanceOf(ctx.self)), message);
}

function print({ args: { containerId } }: CoreDnsState, lines: readonly string[], ctx: Context): void {
  notifyRuntime({ type: 'program-prints', containerId, lines }, ctx);
}

const isSynced = ({ client }: CoreDnsState): boolean => client.informers.size === 0 || client.allSynced;

const directivesOf = ({ servers }: CoreDnsState, name: string): readonly Directive[] =>
  servers.flatMap(({ directives }) => directives.filter((each) => each.name === name));

// ---- startup and reload ----

function loadCorefile(state: CoreDnsState, found: string | undefined, ctx: Context): void {
  const { file, args } = state;
  const text = found ?? (file === '' ? DEFAULT_COREFILE : undefined);
  const corefile = text === undefined ? undefined : readCorefile(text, file || DEFAULT_COREFILE_PATH);
  if (!corefile?.ok) {
    print(state, [corefile ? corefile.message : `loading Caddyfile via flag: open ${file}: no such file or directory`], ctx);
    return notifyRuntime({ type: 'program-exits', containerId: args.containerId, exitCode: 1 }, ctx);
  }
  state.text = text;
  state.servers = corefile.servers;
  state.waitsUntilUs = ctx.nowUs + STARTUP_TIMEOUT_US;
  startInformers(state, ctx);
  if (isSynced(state)) return startServing(state, ctx);
  reportListeners(state, ctx);
  return setTimer('coredns-wait', WAIT_US, ctx);
}

/** Starts watching the cluster if the Corefile uses the kubernetes plugin. */
function startInformers(state: CoreDnsState, ctx: Context): void {
  if (directivesOf(state, 'kubernetes').length > 0 && state.client.informers.size === 0) {
    ctx.send(API_SERVER, { type: 'api-connect' });
    for (const spec of INFORMERS) state.client.watch(ctx, spec);
  }
  if (directivesOf(state, 'reload').length > 0)
    setTimer('coredns-look', RELOAD_US - RELOAD_JITTER_US / 2 + ctx.random.below(RELOAD_JITTER_US), ctx);
}

function waitForCluster(state: CoreDnsState, ctx: Context): void {
  if (state.waitsUntilUs === undefined) return;
  if (ctx.nowUs >= state.waitsUntilUs) {
    print(state, ['[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API'], ctx);
    return startServing(state, ctx);
  }
  print(state, ['[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server'], ctx);
  setTimer('coredns-wait', WAIT_US, ctx);
}

function startServing(state: CoreDnsState, ctx: Context): void {
  state.waitsUntilUs = undefined;
  const places = state.servers.flatMap(({ zones, port }) => zones.map((zone) => `${zone === '.' ? '' : zone}.:${port}`));
  print(state, [...places, `CoreDNS-${state.args.version}`], ctx);
  reportListeners(state, ctx);
}

/** Reloads the Corefile. An invalid Corefile is ignored here, and only causes a failure when a pod starts with it. */
function reload(state: CoreDnsState, text: string | undefined, ctx: Context): void {
  const corefile = text === undefined || text === state.text ? undefined : readCorefile(text, state.file || DEFAULT_COREFILE_PATH);
  if (corefile) {
    state.text = text;
    if (corefile.ok) state.servers = corefile.servers;
    const outcome = corefile.ok
      ? ['[INFO] Reloading complete']
      : [`[ERROR] Restart failed: ${corefile.message}`, `[ERROR] plugin/reload: Corefile changed but reload failed: ${corefile.message}`];
    print(state, ['[INFO] Reloading', ...outcome], ctx);
    reportListeners(state, ctx);
  }
  startInformers(state, ctx);
}

/** Reports the open ports to the runtime, along with the responses of the health and ready plugins. */
function reportListeners(state: CoreDnsState, ctx: Context): void {
  const at = (plugin: string, path: string, usual: number, status: number): Answers =>
    Object.fromEntries(
      directivesOf(state, plugin).map(({ args: [place = ''] }) => [`${/:(\d+)$/.exec(place)?.[1] ?? usual}/${path}`, status]),
    );
  const answers: Answers = {
    ...at('health', 'health', 8080, 200),
    ...at('ready', 'ready', 8181, isSynced(state) ? 200 : 503),
    ...at('prometheus', 'metrics', 9153, 200),
    ...(state.waitsUntilUs === undefined && Object.fromEntries(state.servers.map(({ port }) => [`${port}/`, 200]))),
  };
  notifyRuntime({ type: 'program-serves', containerId: state.args.containerId, answers }, ctx);
}

// ---- answering ----

function clusterNames({ client }: CoreDnsState): ClusterNames {
  if (client.informers.size === 0) return { isSynced: true, service: () => undefined, slices: () => [], servicesAt: () => [] };
  return {
    isSynced: client.allSynced,
    service: (namespace, name) => client.informer('services').get(`${namespace}/${name}`) as Service | undefined,
    slices: slicesFrom(client),
    servicesAt: (address) => client.informer('services').byIndex('address', address) as Service[],
  };
}

function answer(state: CoreDnsState, { requestId, question, plugin, client }: DnsQuery, ctx: Context): void {
  const server = serverFor(question, state.servers);
  const found: NameAnswer = server
    ? answerName(question, server, clusterNames(state))
    : { rcode: 'REFUSED', name: question, addresses: [], missing: '' };
  const response: NetConnectResponse = {
    type: 'net-connect-response',
    requestId,
    outcome: 'answered',
    text: '',
    answer: { ...found, question },
  };
  ctx.send(plugin, response, ANSWER_US);
  if (server?.directives.some(({ name }) => name === 'log')) print(state, [logLine(question, client, found, ctx)], ctx);
}

/** Formats a line in the log plugin's common log format. */
function logLine(question: string, client: string, { rcode, addresses }: NameAnswer, ctx: Context): string {
  const port = 32_768 + ctx.random.below(28_000);
  const size = question.length + 18;
  const kind = question.endsWith('.arpa') ? 'PTR' : 'A';
  const flags = rcode === 'SERVFAIL' ? 'qr,rd' : 'qr,aa,rd';
  const answerSize = rcode === 'NOERROR' ? size + addresses.length * (question.length + 16) : size + 93;
  return `[INFO] ${client}:${port} - ${ctx.random.below(65_536)} "${kind} IN ${question}. udp ${size} false 512" ${rcode} ${flags} ${answerSize} 0.000${ANSWER_US}s`;
}

export const coreDns: Actor<CoreDnsState, Message> = {
  kind: COREDNS,
  init: (_id, args) => init(args as ProgramArgs),
  receive,
  clone: (state) => ({ ...state, client: state.client.clone() }),
};

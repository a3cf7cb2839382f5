// kubectl port-forward and proxy (models kubectl's pkg/cmd/portforward and proxy). They open ports on kubectl's simulated machine, which
// the simulated curl and browser can reach.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { Pod, Service } from '#sim/api/generated/types.ts';
import { isStream } from '#sim/rest/query-options.ts';
import type { StreamChunk } from '#sim/wire/streams.ts';
import { requestText, writeHttp } from '#sim/net/http-text.ts';
import { formatApiResponse, formatApiError, specOf, translateRequest } from '#sim/node/network/api-calls.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError, usageError } from '../errors.ts';
import { bool, flag } from '../flags.ts';
import { objectNamed, resolvePod } from '../pod-choice.ts';
import type { Connection, Task } from '../program.ts';
import type { Shell } from '../shell.ts';
import { podRequest } from '../pod-streams.ts';

/** Parses `LOCAL:REMOTE`. A single port is used for both. */
const portsIn = (text: string): readonly [local: string, remote: string] => {
  const [local = '', remote, ...more] = text.split(':');
  return remote === undefined || more.length > 0 ? [local, local] : [local, remote];
};
const isNumber = (text: string): boolean => /^\d+$/.test(text);

/** Resolves a port number or name to a container port. Throws KubectlError. */
function containerPort({ metadata, spec }: Pod, name: string | number): number {
  if (typeof name === 'number' || isNumber(name)) return Number(name);
  const port = (spec?.containers ?? []).flatMap(({ ports = [] }) => ports).find((each) => each.name === name);
  if (!port) throw new KubectlError(`Pod '${metadata.name ?? ''}' does not have a named port '${name}'`);
  return port.containerPort;
}

/** Resolves a Service port to the pod's container port. Throws KubectlError. */
function targetPort({ metadata: { name = '' }, spec }: Service, pod: Pod, wanted: string): number {
  const ports = spec?.ports ?? [];
  const port = ports.find((each) => (isNumber(wanted) ? each.port === Number(wanted) : each.name === wanted));
  if (!port)
    throw new KubectlError(
      isNumber(wanted)
        ? `Service ${name} does not have a service port ${wanted}`
        : `Service '${name}' does not have a named port '${wanted}'`,
    );
  if (port.protocol === 'UDP' && !ports.some((each) => each.port === port.port && each.protocol === 'TCP'))
    throw new KubectlError(`UDP protocol is not supported for ${wanted}`);
  return spec?.clusterIP === 'None' ? port.port : containerPort(pod, port.targetPort ?? port.port);
}

const MAX_PORT = 65535;

function checkPorts(local: string, remote: number): void {
  const problem = isNumber(local || '0') ? (Number(local) > MAX_PORT ? 'value out of range' : undefined) : 'invalid syntax';
  if (problem !== undefined)
    throw new KubectlError(`error parsing local port '${local}': strconv.ParseUint: parsing ${JSON.stringify(local)}: ${problem}`);
  if (remote > MAX_PORT)
    throw new KubectlError(`error parsing remote port '${remote}': strconv.ParseUint: parsing "${remote}": value out of range`);
  if (remote === 0) throw new KubectlError('remote port must be > 0');
}

/** The port assigned when no local port is given. */
const FREE_PORT = 40_001;
const NO_STREAMS = `${DOES_NOT_SIMULATE} watches with curl: use kubectl get --watch\n`;

interface PortMapping {
  readonly local: number;
  readonly remote: number;
}

/** Forwards connections until the pod is gone or the user presses Ctrl-C. */
function* forward(shell: Shell, pod: Pod, ports: readonly PortMapping[]): Task {
  const bytes = shell.nextStream();
  yield { type: 'open', stream: bytes, request: podRequest(pod, 'portforward', {}), user: shell.user };
  const opened = yield { type: 'next', stream: bytes, withinUs: Infinity };
  if (opened.type === 'response' && isErrorResponse(opened.response)) throw serverError(opened.response);
  const listened = yield { type: 'listen', stream: shell.nextStream(), ports: ports.map(({ local }) => local) };
  if (listened.type === 'ended')
    throw new KubectlError(
      `unable to listen on any of the requested ports: [${ports.map(({ local, remote }) => `{${local} ${remote}}`).join(' ')}]`,
    );
  for (const { local, remote } of ports)
    for (const own of ['127.0.0.1', '[::1]']) shell.print(`Forwarding from ${own}:${local} -> ${remote}`);
  const open = new Map<number, { readonly to: Connection; readonly text: string }>();
  for (let count = 1; ;) {
    const next = yield { type: 'next', stream: 0, withinUs: Infinity };
    if (next.type === 'connected') {
      const { port, asked } = next.connection;
      shell.print(`Handling connection for ${port}`);
      const remote = ports.find(({ local }) => local === port)?.remote ?? 0;
      open.set(count, { to: next.connection, text: '' });
      yield { type: 'send', stream: bytes, sent: { connection: count++, port: remote, text: asked ? requestText(asked) : '', end: true } };
    } else if (next.type !== 'chunk' || next.chunk.done) throw new KubectlError('lost connection to pod');
    else yield* onPodData(shell, pod, next.chunk, open, ports);
  }
}

/** Handles data from the pod on one connection. */
function* onPodData(
  shell: Shell,
  { metadata, spec }: Pod,
  { connection, text, to: side, closes, waypoints = [] }: StreamChunk,
  open: Map<number, { readonly to: Connection; readonly text: string }>,
  ports: readonly PortMapping[],
): Task {
  const { to, text: before } = open.get(connection) ?? {};
  if (!to) return;
  open.set(connection, { to, text: before + text });
  if (!closes) return;
  open.delete(connection);
  const isAnswered = side !== 'err';
  const waypoint = { type: 'connection', node: spec?.nodeName ?? '', pod: `${metadata.namespace}/${metadata.name}`, isAnswered } as const;
  yield { type: 'reply', to, text: isAnswered ? before + text : '', waypoints: [waypoint, ...waypoints] };
  if (isAnswered) return;
  const remote = ports.find(({ local }) => local === to.port)?.remote ?? 0;
  shell.printStderr(`an error occurred forwarding ${to.port} -> ${remote}: ${text.trim()}`);
  throw new KubectlError('lost connection to pod');
}

export const portForward: Command = {
  name: 'port-forward',
  about: 'Forward one or more local ports to a pod.',
  flags: [flag('address', 'strings', { initial: 'localhost' }), flag('pod-running-timeout', 'duration', { initial: '1m0s' })],
  *run(shell) {
    const [name = '', ...ports] = shell.words;
    if (ports.length === 0) throw usageError('port-forward', 'TYPE/NAME and list of ports are required for port-forward');
    const found = yield* objectNamed(shell, [name]);
    const pod = yield* resolvePod(shell, [name]);
    const forwarded = ports.map(portsIn).map(([local, remote]) => {
      if (remote === '') throw new KubectlError('remote port cannot be empty');
      return {
        local,
        remote:
          found.target.kind.kind === 'Service' ? targetPort(found.object as unknown as Service, pod, remote) : containerPort(pod, remote),
      };
    });
    const { phase = '' } = pod.status ?? {};
    if (phase !== 'Running') throw new KubectlError(`unable to forward port because pod is not running. Current status=${phase}`);
    for (const { local, remote } of forwarded) checkPorts(local, remote);
    yield* forward(
      shell,
      pod,
      forwarded.map(({ local, remote }, i) => ({ local: Number(local) || FREE_PORT + i, remote })),
    );
  },
};

export const proxy: Command = {
  name: 'proxy',
  about:
    'Creates a proxy server or application-level gateway between localhost and the Kubernetes API server. It also allows serving static content over specified HTTP path. All incoming data enters through one port and gets forwarded to the remote Kubernetes API server port, except for the path matching the static content path.',
  flags: [
    flag('www', 'string', { short: 'w' }),
    flag('www-prefix', 'string', { short: 'P', initial: '/static/' }),
    flag('api-prefix', 'string', { initial: '/' }),
    flag('accept-paths'),
    flag('reject-paths'),
    flag('accept-hosts'),
    flag('reject-methods'),
    flag('port', 'int', { short: 'p', initial: '8001' }),
    flag('address', 'string', { initial: '127.0.0.1' }),
    bool('disable-filter'),
    flag('unix-socket', 'string', { short: 'u' }),
    flag('keepalive', 'duration'),
    bool('append-server-path'),
  ],
  *run(shell): Task {
    const { flags } = shell;
    if (flags.text('port') !== '8001' && flags.text('unix-socket') !== '')
      throw new KubectlError('cannot set --unix-socket and --port at the same time');
    const port = Number(flags.text('port')) || FREE_PORT;
    const place = `${flags.text('address')}:${port}`;
    const stream = shell.nextStream();
    if ((yield { type: 'listen', stream, ports: [port] }).type === 'ended')
      throw new KubectlError(`listen tcp ${place}: bind: address already in use`);
    shell.print(`Starting to serve on ${place}`);
    for (;;) {
      const next = yield { type: 'next', stream, withinUs: Infinity };
      if (next.type === 'connected') yield { type: 'reply', to: next.connection, text: yield* answerOfApi(shell, next.connection) };
    }
  },
};

/** Proxies a request to the API server with the credentials of the user who runs the proxy. */
function* answerOfApi(shell: Shell, { asked }: Connection): Task<string> {
  if (!asked) return '';
  const api = translateRequest(asked);
  if (!api.ok) return formatApiError(api, asked, shell.unixUs);
  if (isStream(api.request)) return writeHttp({ status: 501, type: 'text/plain', body: NO_STREAMS }, asked, '', shell.unixUs);
  const answer = yield { type: 'request', request: specOf(api), user: shell.user };
  return answer.type === 'response' ? formatApiResponse(answer.response, api.presentation, asked, shell.unixUs) : '';
}

// Computes a container's responses on its ports.
import { writeHttp } from '../../net/http-text.ts';
import type { HttpAnswer } from '../../net/http-text.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { CatalogueImage } from '#lib/catalog/images/entry.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { ShellHost } from '../../linux/host.ts';
import { portResponse, containerEnvironment } from '../process/process.ts';
import type { PortResponse, ReceivedInputs } from '../process/process.ts';
import { TEXT, buildHttpResponse, healthyRequests, parseDirective, serverName } from '../process/server-responses.ts';
import { installedServers } from '../process/image-software.ts';
import type { LogLine, ServerContext, SiteDecision } from '../process/image-software.ts';
import { NO_MISSING_FILES, attemptWithAssumedFiles, missingFiles } from '../../linux/assumed-files.ts';
import { type FileView, Files } from '../../linux/files.ts';
import { machineAt } from './machine.ts';
import { staticCommands } from './process-list.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { bytesOfText } from '#lib/base/byte-text.ts';
import { withHeaders } from '../../net/proxy-program.ts';
import { bindChecker } from './ports.ts';

/** Returns a read-only view of a container's files. */
export function filesOf({ volumes }: Pick<FileView, 'volumes'>, { container: { id, startedUnixUs }, config }: ContainerRecord): Files {
  const { mounts = [] } = containerEnvironment(config, id);
  const assumesSoundness = config.expectation !== undefined;
  return new Files({ mounts, volumes, by: '', startedUnixUs, sinceUs: Infinity, nowUs: Infinity, assumesSoundness });
}

export function serverContext(
  state: RuntimeState,
  record: ContainerRecord,
  image: CatalogueImage,
  client: string,
  unixUs: number,
): ServerContext {
  const { container, config, plan } = record;
  const { ip = '' } = state.sandboxes.get(container.sandboxId) ?? {};
  return { image, config, root: plan.root, ip, client, files: filesOf(state, record), atUs: unixUs - container.startedUnixUs, unixUs };
}

/** Whether the server's responses may depend on files that are not part of the image. */
export function servesFiles(state: RuntimeState, { container, config, plan }: ContainerRecord): boolean {
  return config.imageFiles !== undefined || plan.root !== undefined || plan.httpPaths === undefined || state.volumes.has(container.id);
}

/** Returns the result of connecting to a container port. Nothing listens if the container is not running. */
export function connectToPort(
  record: ContainerRecord | undefined,
  unixUs: number,
  handler: 'httpGet' | 'tcpSocket' | 'grpc',
  port: number,
  path: string,
): PortResponse {
  if (record?.container.state !== 'CONTAINER_RUNNING') return { outcome: 'refused' };
  const { answers } = record;
  const plan = answers ? { ...record.plan, ports: Object.keys(answers).map((place) => Number.parseInt(place, 10)) } : record.plan;
  const answer = portResponse(plan, unixUs - record.container.startedUnixUs, handler, port, path);
  if (handler !== 'httpGet' || answer.outcome === 'refused' || answer.statusCode !== 200) return answer;
  if ((record.requests ?? 0) >= (healthyRequests(record.config.image) ?? Infinity)) return { outcome: 'answered', statusCode: 500 };
  if (answers) return { outcome: 'answered', statusCode: answers[`${port}${path}`] ?? 404 };
  return { outcome: 'answered', statusCode: parseDirective(record.config.image, path).status ?? 200 };
}

/**
 * Finds the container of a pod that listens on a port. If none does, a stand-in accepts the connection, provided that it declares no ports
 * or a Service or port-forward targets the port (`isTargeted`).
 */
export function listenerOf(
  state: RuntimeState,
  sandboxId: string,
  port: number,
  unixUs: number,
  isTargeted = false,
): ContainerRecord | undefined {
  const listens = (record: ContainerRecord): boolean => connectToPort(record, unixUs, 'tcpSocket', port, '').outcome === 'answered';
  let standIn: ContainerRecord | undefined;
  for (const record of state.containers.values()) {
    const { container, plan } = record;
    if (container.sandboxId !== sandboxId) continue;
    if (listens(record)) return record;
    if (standIn || !plan.isStandInServer || (plan.ports.length > 0 && !isTargeted)) continue;
    const withPort = { ...record, plan: { ...plan, ports: [port] } };
    if (listens(withPort)) standIn = withPort;
  }
  return standIn;
}

/** `requestMs` is the CPU time spent on the request. */
export interface ServerResponse {
  readonly answer: HttpAnswer;
  readonly text: string;
  readonly requestMs: number;
  /** The lines to log, for an nginx with a custom configuration. */
  readonly logLines?: readonly LogLine[];
}

const REQUEST_MS = 0.2;
export const LOCALHOST = '127.0.0.1';

/** Answers with a page that an unknown program may have written, in place of an error. Such pages are not stored, since any may be asked for. */
function withAssumedPages<Response extends Pick<SiteDecision, 'answer' | 'upstream'>>(
  state: RuntimeState,
  record: ContainerRecord,
  from: ServerContext,
  respond: (from: ServerContext) => Response,
): Response {
  return attemptWithAssumedFiles(state.volumes, (volumes = state.volumes) => {
    const files = volumes === state.volumes ? from.files : filesOf({ volumes }, record);
    const result = respond({ ...from, files });
    if (result.upstream || result.answer.status < 400) return { result, failsAtUs: undefined, missing: NO_MISSING_FILES };

    const missing = missingFiles(files, undefined).filter(({ forms }) => forms[0]?.assumption?.kind === 'writesFile');
    return { result, failsAtUs: 0, missing };
  }).result;
}

/** Applies a container's nginx configuration to a request. Returns undefined if it has none, or if an annotation makes it fail. */
export function decideByConfiguration(
  state: RuntimeState,
  record: ContainerRecord,
  { port, asked, client }: { readonly port: number; readonly asked: RawHttpRequest; readonly client: string },
  unixUs: number,
): SiteDecision | undefined {
  const { config, plan } = record;
  const { site } = plan;
  if (!site || connectToPort(record, unixUs, 'tcpSocket', port, '').outcome === 'refused') return undefined;

  const context = serverContext(state, record, pulledImage(config.image), client, unixUs);
  return withAssumedPages(state, record, context, (from) => installedServers.get().applySite(site, port, asked, from));
}

/** Returns a server's response and its wire text, or undefined if it does not respond. */
export function respondToRequest(
  state: RuntimeState,
  record: ContainerRecord,
  port: number,
  asked: RawHttpRequest,
  client: string,
  unixUs: number,
): ServerResponse | undefined {
  const image = pulledImage(record.config.image);
  const at = connectToPort(record, unixUs, 'httpGet', port, asked.path);
  if (at.outcome === 'refused') return undefined;
  const configured = decideByConfiguration(state, record, { port, asked, client }, unixUs);
  if (configured) {
    const { answer, addedHeaders, logLines } = configured;
    const text = withHeaders(writeHttp(answer, asked, serverName(image, record.config), unixUs), { add: addedHeaders });
    return { answer, text, requestMs: REQUEST_MS, logLines: logLines(answer.status, bytesOfText(answer.body).length) };
  }
  const body = at.statusCode === 200 ? record.bodies?.[`${port}${asked.path}`] : undefined;
  const { answer } =
    body === undefined
      ? withAssumedPages(state, record, serverContext(state, record, image, client, unixUs), (from) => ({
          answer: buildHttpResponse(at.statusCode, asked, from),
        }))
      : { answer: { status: 200, type: TEXT, body } };
  return { answer, requestMs: image.requestMs ?? REQUEST_MS, text: writeHttp(answer, asked, serverName(image, record.config), unixUs) };
}

/** Returns the main process's inputs so far. Planning has no access to local servers, so the process dials them like remote ones. */
export function receivedInputs(state: RuntimeState, record: ContainerRecord, nowUs: number): ReceivedInputs {
  const {
    input,
    past,
    container: { id, startedUnixUs },
  } = record;
  const { volumes } = state;
  return {
    interpreter: state.interpreter,
    checkStart: state.checkStart,
    startRules: state.startRules,
    machine: (atUs) => machineAt(state, startedUnixUs + atUs, { record, pid: record.container.pid, commandsOf: staticCommands }),
    bindError: bindChecker(state, record, true),
    reloaded: record.reloaded,
    database: record.database,
    input,
    heard: past.heard,
    pending: past.pending,
    from: past.point,
    nowUs,
    by: id,
    startedUnixUs,
    volumes,
  };
}

/** Returns the container's actor if that computes the HTTP responses. */
export function httpProgramOf({ program, config }: ContainerRecord): string | undefined {
  return program !== undefined && pulledImage(config.image).actor?.responds ? program : undefined;
}

/** Whether a request changes something: a log file, a count, or a connection to an upstream. */
export function hasRequestEffects(record: ContainerRecord): boolean {
  const { plan, config } = record;
  return plan.site !== undefined || httpProgramOf(record) !== undefined || healthyRequests(config.image) !== undefined;
}

/**
 * Lets programs in a container call servers in their pod. `atUs` is relative to the container's start. With hostNetwork, localhost is the
 * node instead of the pod. Servers with effects are dialled instead, because a direct call may be repeated.
 */
export function localCaller(state: RuntimeState, record: ContainerRecord): Pick<ShellHost, 'ask' | 'bindError'> {
  const { sandboxId, startedUnixUs } = record.container;
  const bindError = bindChecker(state, record, false);
  if (state.sandboxes.get(sandboxId)?.hostNetwork !== false) return { bindError };
  for (const other of state.containers.values())
    if (other.container.sandboxId === sandboxId && (other.calls || hasRequestEffects(other))) return { bindError };
  const ask = (atUs: number) => (port: number, asked: RawHttpRequest | undefined) => {
    const server = listenerOf(state, sandboxId, port, startedUnixUs + atUs);
    return server && (asked ? respondToRequest(state, server, port, asked, LOCALHOST, startedUnixUs + atUs)?.text : '');
  };
  return { ask, bindError };
}

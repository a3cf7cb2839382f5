// A command's environment: its arguments, files, kubeconfig and output.
import { hasRawBytes } from '#lib/base/byte-text.ts';
import type { ConfigMap } from '#sim/api/generated/types.ts';
import { encodeUtf8 } from '#sim/api/utf8.ts';
import { isHint } from '#sim/api/unsimulated/hints.ts';
import type { ApiResponse } from '#sim/wire/api.ts';
import { CONNECTION_REFUSED } from '#sim/apiserver/process.ts';
import type { RequestSpec } from '#sim/client/requests.ts';
import { DEFAULT_SERVER, checkConnection, contextOf } from './config.ts';
import type { Context } from './config.ts';
import { requireSimulatedServer, userOf } from './credentials.ts';
import { type KubeConfig, type User, serversOf } from './default-config.ts';
import { KubectlError, isErrorResponse, serverError } from './errors.ts';
import type { Status } from './errors.ts';
import type { Flags, ParsedLine } from './flags.ts';
import { BINDING, type Mapping } from './mapping.ts';
import type { FileText, ObjectDiff, Progress, RunCommand, RunOutput } from './messages.ts';
import { fileNamed } from './paths.ts';
import type { Task } from './program.ts';
import { exchangeLines } from './request-log.ts';
import type { JsonObject } from '#lib/base/json.ts';
import type { ShellHost } from '#sim/linux/host.ts';
import { envFilePairs } from './env-file.ts';
import { type KubernetesVersion, currentKubernetes } from '#lib/kubernetes/version.ts';

export type KustomizationDecoder = (file: FileText) => JsonObject;

const LOOPBACK_URL = /^https?:\/\/(?:127\.0\.0\.1|localhost):/;

export class Shell {
  /** The positional arguments after the command name. */
  readonly words: readonly string[];
  readonly flags: Flags;
  /** The number of arguments before `--`; -1 if there is none. */
  readonly dash: number;
  readonly files: readonly FileText[];
  /** The command line as recorded by --record. */
  readonly written: string;
  /** True if the namespace comes from -n rather than the context. */
  readonly isNamespaceGiven: boolean;
  /** The kubeconfig to save when the command ends. */
  config: KubeConfig;
  /** The addresses of the simulated API servers. */
  readonly servers: readonly string[];
  /** The shell that runs the programs beside kubectl. */
  readonly interpreter: ShellHost['interpreter'];
  /** The log level set by -v. */
  readonly verbosity: number;
  /** Microseconds since 1970. */
  unixUs: number;
  /** The cluster's version, which is also that of kubectl. */
  kubernetes: KubernetesVersion = currentKubernetes();
  /** Custom kinds, cached after discovery. */
  custom: readonly Mapping[] | undefined;
  /** The kinds that a file may have although the API server does not store them. */
  readonly unstoredKinds: readonly Mapping[] = [BINDING];
  stdout = '';
  stderr = '';
  /** The command has used a stand-in, or something that is not simulated. */
  hasSimulatorLimit = false;
  private readonly stderrAt: number[] = [];
  /** Per-object errors, reported at the end. */
  readonly errors: KubectlError[] = [];
  diffs: readonly ObjectDiff[] = [];
  /** The files that the command writes. */
  readonly saved: FileText[] = [];
  progress: Progress | undefined;
  /** The number of warnings from the API server. */
  warnings = 0;
  /** True once -o yaml has printed an object, so that the next object needs a separator. */
  hasPrinted = false;
  private streams = 0;
  private known: Context | undefined;
  private connectedAs: User | undefined;

  constructor(
    { words, flags, dash, written }: ParsedLine,
    { files }: Pick<RunCommand, 'files'>,
    config: KubeConfig,
    unixUs: number,
    servers = serversOf(config),
  ) {
    this.servers = servers;
    this.words = words;
    this.flags = flags;
    this.dash = dash;
    this.written = written;
    this.files = files;
    this.config = config;
    this.unixUs = unixUs;
    this.isNamespaceGiven = flags.text('namespace') !== '';
    this.verbosity = Number(flags.text('v'));
    for (const line of flags.deprecations) this.printStderr(line);
  }

  /** The effective context. Resolved lazily, when the command first needs the API server. */
  protected get context(): Context {
    return (this.known ??= this.resolveContext());
  }

  protected resolveContext(): Context {
    this.requireKubeconfig();
    return contextOf(this.config, this.flags);
  }

  protected requireKubeconfig(): void {
    const file = this.flags.text('kubeconfig');
    if (file !== '' && !file.includes(':') && !fileNamed(this, file) && Object.keys(this.config.contexts).length === 0)
      throw new KubectlError(`stat ${file}: no such file or directory`);
  }

  /** Leaves out the resourceVersion, so that the output of `get -o yaml` can be created again. */
  bodyToCreate(object: JsonObject): JsonObject {
    const { resourceVersion, ...metadata } = (object['metadata'] ?? {}) as JsonObject;
    return resourceVersion ? { ...object, metadata } : object;
  }

  /** Sorts a ConfigMap's values into its two fields. A value that is not UTF-8 goes to `binaryData`. */
  configMapFields(values: Readonly<Record<string, string>>): Pick<ConfigMap, 'data' | 'binaryData'> {
    const texts = Object.entries(values).filter(([, text]) => !hasRawBytes(text));
    const binaries = Object.entries(values).filter(([, text]) => hasRawBytes(text));
    return {
      ...(binaries.length > 0 && { binaryData: Object.fromEntries(binaries.map(([key, text]) => [key, encodeUtf8(text)])) }),
      ...(texts.length > 0 && { data: Object.fromEntries(texts) }),
    };
  }

  /** Returns the pairs in an env file of a kustomization's generator. */
  generatorPairs(text: string): ReturnType<typeof envFilePairs> {
    return envFilePairs(text);
  }

  /** A subclass may give the build another decoder. */
  runKustomize<Result>(build: (decode?: KustomizationDecoder) => Result): Result {
    return build();
  }

  /** kustomize calls a Secret a configmap here too. */
  onRepeatedKey(generator: string, key: string): void {
    throw new KubectlError(`configmap ${generator} illegally repeats the key \`${key}\``);
  }

  /** The requesting user. Throws KubectlError if the server cannot be reached. */
  get user(): User {
    return (this.connectedAs ??= this.connect());
  }

  protected connect(): User {
    const { context, flags, servers } = this;
    const isClosedPort = LOOPBACK_URL.test(flags.global('server')) && !servers.includes(context.server);
    const isRefused = context.server === DEFAULT_SERVER || isClosedPort;
    if (!isRefused) requireSimulatedServer(context.server, servers);
    checkConnection(!isRefused, context, flags, this.unixUs);
    return userOf(context, flags, (line) => this.printStderr(line));
  }

  /** The namespace from -n or the context. */
  get namespace(): string {
    return this.context.namespace;
  }

  get server(): string {
    return this.context.server;
  }

  print(line: string): void {
    this.stdout += `${line}\n`;
  }

  /** Prints a line to stderr without failing the command. */
  printStderr(line: string): void {
    this.write('err', `${line}\n`);
  }

  write(to: 'out' | 'err', text: string): void {
    if (to === 'out') this.stdout += text;
    else {
      this.stderr += text;
      for (const _ of text.matchAll(/\n/g)) this.stderrAt.push(this.stdout.length);
    }
  }

  /** The order of the two streams, if stderr did not all come first. */
  get order(): Pick<RunOutput, 'stderrAt'> {
    return this.stderrAt.at(-1) ? { stderrAt: [...this.stderrAt] } : {};
  }

  warn(text: string): void {
    this.printStderr(`Warning: ${text}`);
  }

  nextStream(): number {
    return ++this.streams;
  }

  /** The output so far of a running command. Errors are only reported when it ends. */
  partialOutput(): RunOutput {
    const { stdout, stderr, progress } = this;
    return { stdout, stderr, exitCode: undefined, problems: [], diffs: [], ...this.order, ...(progress && { progress }) };
  }
}

/** Sends a request to the API server and prints each distinct warning. */
export function* send(shell: Shell, request: RequestSpec): Task<ApiResponse> {
  const { unixUs: beganUs } = shell;
  const answer = yield { type: 'request', request, user: shell.user };
  if (answer.type !== 'response') throw new KubectlError(`no response but ${answer.type}`);
  if ((answer.response.body as Status).reason === CONNECTION_REFUSED) {
    const host = shell.server.replace(/^https?:\/\//, '');
    const message = `The connection to the server ${host} was refused - did you specify the right host or port?`;
    throw new KubectlError(message, { status: { reason: CONNECTION_REFUSED, message, code: 0 } });
  }
  if (shell.verbosity >= 6) {
    const { server, user, kubernetes } = shell;
    const exchange = { server, user, kubernetes, request, response: answer.response, beganUs, endedUs: answer.unixUs };
    for (const line of exchangeLines(exchange, shell.verbosity)) shell.printStderr(line);
  }
  for (const warning of answer.response.warnings) {
    if (shell.stderr.includes(`Warning: ${warning}\n`)) continue;
    shell.warn(warning);
    shell.warnings++;
    shell.hasSimulatorLimit ||= isHint(warning);
  }
  return answer.response;
}

/** Sends a request and returns the body, or the error if it is rejected. */
export function* attempt<T>(shell: Shell, request: RequestSpec): Task<T | KubectlError> {
  const response = yield* send(shell, request);
  return isErrorResponse(response) ? serverError(response) : (response.body as T);
}

/** Sends a request and returns the body. Throws if it is rejected. */
export function* fetch<T>(shell: Shell, request: RequestSpec): Task<T> {
  const found = yield* attempt<T>(shell, request);
  if (found instanceof KubectlError) throw found;
  return found;
}

export interface ListOf<T> {
  readonly items: readonly T[];
}

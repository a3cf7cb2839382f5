// The kubeconfig: the cluster, user and namespace to use (models client-go's tools/clientcmd).
import { klogLine } from '#lib/kubernetes/klog.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { quote } from '#lib/shell/quote.ts';
import { KubectlError } from './errors.ts';
import type { Flags } from './flags.ts';
import type { KubeConfig, ClusterEntry, UserEntry, ContextEntry } from './default-config.ts';

/** The kubeconfig path that kubectl reports. */
export const CONFIG_FILE = '/home/student/.kube/config';

/** The file that `kubectl config` names in its messages. */
export const configFileName = ({ flags }: { readonly flags: Flags }): string =>
  flags.text('kubeconfig').split(':').find(Boolean) ?? CONFIG_FILE;

/** Where kubectl connects if the kubeconfig names no server. */
export const DEFAULT_SERVER = 'http://localhost:8080';

export interface Context {
  readonly namespace: string;
  readonly server: string;
  /** The kubeconfig's entries that the context selects. */
  readonly userName: string;
  readonly entry: UserEntry | undefined;
  readonly cluster: ClusterEntry | undefined;
  /** The line that says what to type if the context has no server. */
  readonly hint: string;
}

/** The names that local clusters give to their context, cluster and user. */
const LOCAL_NAME = /^(?:minikube|docker-(?:for-)?desktop|rancher-desktop|microk8s|orbstack|colima|(?:kind|k3d)-[\w.-]+)$/;
const OWN_NAMES = '--cluster=kubernetes --user=kubernetes-admin';

const hasOwnNames = ({ clusters, users }: KubeConfig): boolean => 'kubernetes' in clusters && 'kubernetes-admin' in users;

/** Returns a line to append to an error, with the command that points a context at this cluster. */
function contextHint(config: KubeConfig, name: string): string {
  if (!hasOwnNames(config)) return '';
  const command = name === '' ? `use-context ${Object.keys(config.contexts)[0] ?? 'NAME'}` : `set-context ${quote(name)} ${OWN_NAMES}`;
  return `\nhint: for a context that leads to this cluster, run: kubectl config ${command}`;
}

/** Courses name the context of their own kind of cluster. Any other missing name is the user's slip. */
export const missingContextHint = (config: KubeConfig, name: string): string => (LOCAL_NAME.test(name) ? contextHint(config, name) : '');

const missingEntryHint = (config: KubeConfig, name: string): string =>
  LOCAL_NAME.test(name) && hasOwnNames(config) ? `\nhint: the names of this cluster and its user are: ${OWN_NAMES}` : '';

/** Resolves the context, with flag overrides (models clientcmd's overrides). */
export function contextOf(config: KubeConfig, flags: Flags): Context {
  const name = flags.text('context') || config.currentContext;
  const context = config.contexts[name];
  if (!context && (flags.has('context') || name !== ''))
    throw new KubectlError(
      `Error in configuration: context was not found for specified context: ${name}${missingContextHint(config, name)}`,
      { isPlain: true },
    );
  const userName = flags.global('user');
  const entry = config.users[userName || (context?.user ?? '')];
  if (!entry && userName !== '')
    throw new KubectlError(`auth info ${JSON.stringify(userName)} does not exist${missingEntryHint(config, userName)}`);
  const clusterName = flags.text('cluster');
  const cluster = config.clusters[clusterName || (context?.cluster ?? '')];
  if (!cluster && flags.has('cluster'))
    throw new KubectlError(`no server found for cluster ${JSON.stringify(clusterName)}${missingEntryHint(config, clusterName)}`);
  const impersonated = flags.text('as');
  if (impersonated === '' && !entry?.['as'] && ['as-group', 'as-uid', 'as-user-extra'].some((name) => flags.has(name))) {
    throw new KubectlError(
      `Error in configuration: requesting uid, groups or user-extra for ${userName || (context?.user ?? '')} without impersonating a user`,
      { isPlain: true },
    );
  }
  return {
    namespace: flags.text('namespace') || context?.namespace || 'default',
    server: flags.global('server') || cluster?.server || DEFAULT_SERVER,
    userName: userName || (context?.user ?? ''),
    entry,
    cluster,
    hint: flags.global('server') || cluster?.server ? '' : contextHint(config, name),
  };
}

/** --request-timeout in microseconds; Infinity without one. Throws KubectlError. */
export function requestTimeoutUs(flags: Flags): number {
  const text = flags.text('request-timeout');
  const duration = parseGoDuration(/^\d+$/.test(text) ? `${text}s` : text);
  if (!duration.ok)
    throw new KubectlError(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  return duration.us === 0 ? Infinity : duration.us;
}

/** Throws the real kubectl's connection error unless the server is reachable. */
export function checkConnection(isReachable: boolean, { server, hint }: Context, flags: Flags, unixUs: number): void {
  requestTimeoutUs(flags);
  if (isReachable) return;
  const [, scheme = 'http', host = ''] = /^(?:(\w+):\/\/)?([^/]*)/.exec(server) ?? [];
  const address = `${host.replace(/^localhost/, '127.0.0.1')}${host.includes(':') ? '' : scheme === 'https' ? ':443' : ':80'}`;
  const said = `couldn't get current server API group list: Get "${scheme}://${host}/api?timeout=32s": dial tcp ${address}: connect: connection refused`;
  const line = `${klogLine('E', unixUs, 1, 'memcache.go:265', `"Unhandled Error" err=${JSON.stringify(said)}`)}\n`;
  throw new KubectlError(
    `${line.repeat(DISCOVERY_ATTEMPTS)}The connection to the server ${host} was refused - did you specify the right host or port?${hint}`,
    { isPlain: true },
  );
}

const DISCOVERY_ATTEMPTS = 5;

interface NamedEntry {
  readonly name?: string;
}
interface File {
  readonly clusters?: readonly (NamedEntry & { readonly cluster: ClusterEntry | null })[] | null;
  readonly users?: readonly (NamedEntry & { readonly user: UserEntry | null })[] | null;
  readonly contexts?: readonly (NamedEntry & { readonly context: ContextEntry | null })[] | null;
  readonly 'current-context'?: string;
}

/** Parses the content of a kubeconfig file. */
export function configOf(content: unknown): KubeConfig {
  const { clusters, users, contexts, 'current-context': currentContext = '' } = (content ?? {}) as File;
  return {
    clusters: Object.fromEntries((clusters ?? []).map(({ name = '', cluster }) => [name, { server: '', ...cluster }])),
    users: Object.fromEntries((users ?? []).map(({ name = '', user }) => [name, user ?? {}])),
    contexts: Object.fromEntries((contexts ?? []).map(({ name = '', context }) => [name, { cluster: '', user: '', ...context }])),
    currentContext,
  };
}

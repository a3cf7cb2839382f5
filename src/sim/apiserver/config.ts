// The server's configuration, equivalent to the flags of kube-apiserver.
import type { CustomResourceDefinition, JsonObject } from '../api/generated/types.ts';
import { OptionError } from '#lib/base/option-error.ts';
import type { Catalog } from './catalog.ts';
import type { Credentials } from '../wire/api.ts';
import type { ServiceRange } from '../net/service-range.ts';
import { DEFAULT_SERVICE_RANGE, addressAt, serviceRange } from '../net/service-range.ts';
import { customVersion } from '../api/version.ts';
import { CURRENT_OPTIONS } from '#lib/base/compat/versions.ts';
import { hasNotes } from '#lib/kubernetes/simulation-notes.ts';
import { type KubernetesVersion, kubernetesOf } from '#lib/kubernetes/version.ts';

/** Builds the OpenAPI document for a path; undefined if there is none. Optional, because the documents are large. */
export type OpenApiSource = (
  path: string,
  catalog: Catalog,
  definitions: readonly CustomResourceDefinition[],
  kubernetes: KubernetesVersion,
) => JsonObject | undefined;

export interface ServerConfig {
  /** The `host:port` of the `kubernetes` Service's endpoint, where pods reach the server. */
  readonly address: string;
  /** The hosts of all servers, in the order of their machines, if there are several. */
  readonly peerHosts?: readonly string[];
  /** The host name for clients outside the cluster, if it differs. Reported in /api. */
  readonly externalHost?: string;
  readonly openApi: OpenApiSource | undefined;
  readonly serviceRange: ServiceRange;
  /** Admission plugins that are off, by their real names. */
  readonly disabledPlugins: ReadonlySet<string>;
  /** The users of --token-auth-file, by their tokens. */
  readonly tokens: Readonly<Record<string, Omit<Credentials, 'token' | 'impersonate'> | undefined>>;
  /** In evaluation order. */
  readonly authorizationModes: readonly AuthorizationMode[];
  /** Whether requests without credentials run as system:anonymous instead of being rejected. */
  readonly anonymousAuth: boolean;
  /** How many requests execute at once, over all priority levels. */
  readonly seats: number;
  /** The Kubernetes distribution. OpenShift adds a few objects and defaults. */
  readonly distribution: Distribution;
  /** The options of the whole cluster. */
  readonly options: Flags;
  readonly hasNotes: boolean;
  /** Answers an unexpected exception with status 500, for a host that cannot undo the action that caused it. */
  readonly recoversFromPanics?: boolean;
  /** The value of --version, which /version reports in place of the cluster's own. */
  readonly gitVersion?: string;
}

const DISTRIBUTIONS = ['kubernetes', 'openshift'] as const;
type Distribution = (typeof DISTRIBUTIONS)[number];

const AUTHORIZATION_MODES = ['Node', 'RBAC', 'AlwaysAllow', 'AlwaysDeny'] as const;
export type AuthorizationMode = (typeof AUTHORIZATION_MODES)[number];

/** The default in-flight limits. With API Priority and Fairness, only their sum matters. */
const INFLIGHT = { 'max-requests-inflight': 400, 'max-mutating-requests-inflight': 200 };

const NO_PLUGINS: ReadonlySet<string> = new Set();
export const DEFAULT_CONFIG: ServerConfig = {
  address: '10.0.0.1:6443',
  openApi: undefined,
  serviceRange: serviceRange(DEFAULT_SERVICE_RANGE),
  disabledPlugins: NO_PLUGINS,
  authorizationModes: ['Node', 'RBAC'],
  anonymousAuth: true,
  tokens: {},
  seats: seatsOf({}),
  distribution: 'kubernetes',
  options: CURRENT_OPTIONS,
  hasNotes: false,
};

/** The cluster IP of the `kubernetes` Service: the first address of the Service range. */
export function kubernetesServiceIp({ serviceRange: range }: Pick<ServerConfig, 'serviceRange'>): string {
  return addressAt(range, 1);
}

export function hostAndPort({ address }: ServerConfig): { readonly host: string; readonly port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}

/** The server address reported by /api (models GenericAPIServer's ExternalAddress). */
export function externalAddress(config: ServerConfig): string {
  return config.externalHost === undefined ? config.address : `${config.externalHost}:${hostAndPort(config).port}`;
}

type Flags = Readonly<Record<string, string | undefined>>;

/**
 * Applies the supported kube-apiserver flags, given without leading dashes: `advertise-address`, `secure-port`, `external-hostname`,
 * `service-cluster-ip-range`, `disable-admission-plugins`, `authorization-mode`, `anonymous-auth`, `max-requests-inflight`,
 * `max-mutating-requests-inflight` and `version`. `distribution` is not a real flag; it is compiled into the real server. Throws
 * OptionError.
 */
export function withFlags(config: ServerConfig, args: unknown): ServerConfig {
  const { flags = {}, options = {} } = (args ?? {}) as { readonly flags?: Flags; readonly options?: Flags };
  const { host, port } = hostAndPort(config);
  const { 'service-cluster-ip-range': range, 'disable-admission-plugins': disabled, distribution, version } = flags;
  const externalHost = flags['external-hostname'];
  return {
    ...config,
    address: `${flags['advertise-address'] ?? host}:${flags['secure-port'] ?? port}`,
    ...(externalHost !== undefined && { externalHost }),
    ...(range !== undefined && { serviceRange: serviceRange(range) }),
    ...(disabled !== undefined && { disabledPlugins: new Set(disabled.split(',')) }),
    ...(distribution !== undefined && {
      distribution: oneOf(DISTRIBUTIONS, distribution, `distribution ${JSON.stringify(distribution)} is not known`),
    }),
    ...(version !== undefined && { gitVersion: customVersion(version, kubernetesOf(options)) }),
    options,
    hasNotes: hasNotes(options),
    ...accessFlags(config, flags),
    seats: seatsOf(flags),
  };
}

function seatsOf(flags: Flags): number {
  let seats = 0;
  for (const [name, standard] of Object.entries(INFLIGHT)) {
    const text = flags[name] ?? String(standard);
    if (!/^\d{1,9}$/.test(text))
      throw new OptionError(`invalid argument ${JSON.stringify(text)} for "--${name}" flag: expected a whole number`);
    seats += Number(text);
  }
  if (seats === 0) throw new OptionError('--max-requests-inflight and --max-mutating-requests-inflight must add up to something positive');
  return seats;
}

/** AlwaysAllow disables anonymous authentication (kubeapiserver's authentication options, ApplyAuthorization). */
function accessFlags(
  config: ServerConfig,
  { 'authorization-mode': modes, 'anonymous-auth': anonymous }: Flags,
): Pick<ServerConfig, 'authorizationModes' | 'anonymousAuth'> {
  const authorizationModes =
    modes === undefined
      ? config.authorizationModes
      : modes.split(',').map((mode) => oneOf(AUTHORIZATION_MODES, mode, `authorization-mode ${JSON.stringify(mode)} is not a valid mode`));
  if (anonymous !== undefined && anonymous !== 'true' && anonymous !== 'false')
    throw new OptionError(`invalid argument ${JSON.stringify(anonymous)} for "--anonymous-auth" flag: expected true or false`);
  return {
    authorizationModes,
    anonymousAuth: (anonymous === undefined ? config.anonymousAuth : anonymous === 'true') && !authorizationModes.includes('AlwaysAllow'),
  };
}

function oneOf<T extends string>(known: readonly T[], name: string, problem: string): T {
  const found = known.find((each) => each === name);
  if (found === undefined) throw new OptionError(`${problem}: there are ${known.join(', ')}`);
  return found;
}

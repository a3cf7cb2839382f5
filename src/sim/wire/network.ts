// Connections and DNS queries between processes, network plugins and container runtimes. A connection has no source port, because
// the simulation does not model single packets.
import type { ActorId, MessageId } from '../kernel/actor.ts';
import type { DatabaseReply, DatabaseRequest } from './database.ts';
import type { RawHttpRequest } from './http.ts';
import type { PullImageRequest, RemoveContainerRequest, StopContainerRequest } from './cri.ts';
import type { ServiceName } from './machine.ts';
import type { Request } from './rpc.ts';
import type { LogOptions } from './streams.ts';
import type { DockerRequest } from './docker.ts';
import type { SystemCall } from './kernel.ts';
import type { ServerSetup } from './servers.ts';
import type { KubectlCall, SetupCall } from './setup.ts';
import type { Waypoint } from './waypoints.ts';

/** An outgoing connection request from a process. */
export interface Dial {
  /** A name or an address. */
  readonly host: string;
  /** DNS: name lookup only. ICMP: an echo request, as sent by ping. */
  readonly protocol: 'TCP' | 'ICMP' | 'DNS';
  /** 0 unless the protocol is TCP. */
  readonly port: number;
  /** A command for the local service named by `host`. It does not use the network. */
  readonly order?: NodeCommand;
  /** A new configuration for the container's own server. It does not use the network. */
  readonly reload?: ServerSetup;
  /** The client uses TLS. */
  readonly secure?: boolean;
  /** The HTTP request. Undefined: connect without sending data. */
  readonly asked: RawHttpRequest | undefined;
  /** Sent to a database in place of an HTTP request. */
  readonly login?: DatabaseRequest;
  /** Set if a stand-in makes a call that its settings state. `needed`: its request fails without it. */
  readonly stated?: 'needed' | 'optional';
  /** The DNS server to ask, in place of the container's. */
  readonly server?: string;
  /** How long the process waits for a response. */
  readonly timeoutUs: number;
}

/** The `text` of an echo reply that passed no router, and of a connection that was refused because there is no route. */
export const BRIDGE_TTL = '64';
export const NETWORK_UNREACHABLE = 'Network unreachable';
/** The text of a connection that was accepted and then reset. */
export const CONNECTION_RESET = 'Connection reset by peer';

/** A DNS response. `name` is the final name that the query resolved to; for a reverse lookup, the address's name. */
export interface NameAnswer {
  readonly rcode: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly name: string;
  readonly addresses: readonly string[];
  readonly missing: string;
  /** The CNAME records that led to `name`, starting with the name that was asked for. */
  readonly aliases?: readonly string[];
}

/**
 * The result of a Dial. `unresolved`: the name does not exist or no DNS server responded. A DNS-only dial reports the latter as `timeout`.
 */
export interface DialResult {
  readonly outcome: 'answered' | 'refused' | 'timeout' | 'unresolved';
  /** The fully qualified name that resolved, or the host if it is an IP address. */
  readonly name: string;
  readonly addresses: readonly string[];
  /** The unsimulated feature that might have let the connection succeed in a real cluster, or ''. */
  readonly missing: string;
  /** The server uses TLS. */
  readonly secure: boolean;
  /** The raw response; for a DNS lookup, the address of the server that answered. */
  readonly text: string;
  /** The DNS response code if no address was returned. Absent if no server responded. */
  readonly rcode?: NameAnswer['rcode'];
  readonly aliases?: readonly string[];
  /** The answer to a `login`, if a database gave one. */
  readonly database?: DatabaseReply;
  /** Set for a visit in the browser, a typed request and a stand-in's call, from the outside in. */
  readonly waypoints?: readonly Waypoint[];
}

/** A connection request to a node's network plugin, from a process on that node or from a client outside the cluster. */
export interface NetDial extends Request<'net-dial'> {
  readonly dial: Dial;
  /** The pod that the process runs in. */
  readonly pod: string;
  /** The pod's namespace, which is searched first for short names. */
  readonly namespace: string;
  /** The process's DNS configuration. Absent if no lookup is needed. */
  readonly resolver?: Resolver;
  /** The source address. */
  readonly client: string;
  /** True for a command that a user typed and is waiting for; false for a container's own program. */
  readonly isTyped: boolean;
  /** The external actor that gets the response. Absent: the node's container runtime. */
  readonly outside?: ActorId;
  /** For a proxy's connection to its upstream, the id of the `net-connect` that it is serving. */
  readonly proxiedFor?: MessageId;
  /** The connection goes to the machine's own localhost, and does not wait for the cluster's routes. */
  readonly isUnrouted?: boolean;
  /** The terminal called the Docker host as localhost. */
  readonly isToLocalhost?: boolean;
  /** The terminal is on a node, so the connection starts there although `outside` gets the response. */
  readonly isFromNode?: boolean;
}
export interface NetDialResponse extends Request<'net-dial-response'>, DialResult {}

/** An incoming connection, from a network plugin to the runtime of the node that has the destination address. */
export interface NetConnect extends Request<'net-connect'>, Pick<NetDial, 'isToLocalhost'>, Pick<Dial, 'login'> {
  readonly address: string;
  /** UDP is a DNS query for the name in `question`. */
  readonly protocol: 'TCP' | 'ICMP' | 'UDP';
  readonly port: number;
  readonly question?: string;
  /** The pod that has the address; '' for the node itself. */
  readonly pod: string;
  readonly client: string;
  readonly asked: RawHttpRequest | undefined;
  /** The client uses TLS. */
  readonly secure?: boolean;
  readonly isTyped: boolean;
  /** The pod runs a stand-in, and one of its Services targets this port. */
  readonly isServicePort?: boolean;
  /** docker-proxy has accepted the connection before it tries the container. */
  readonly isAccepted?: boolean;
}
export interface NetConnectResponse extends Request<'net-connect-response'>, Pick<DialResult, 'waypoints' | 'database'> {
  readonly outcome: 'answered' | 'refused';
  /** The unsimulated setting that might have opened the port in a real cluster. */
  readonly missing?: string;
  readonly text: string;
  /** The server uses TLS. */
  readonly secure?: boolean;
  /** The response of a DNS server, with the name that was queried. */
  readonly answer?: NameAnswer & { readonly question: string };
}

/** From a container runtime to the DNS server in one of its containers. The server responds directly to `plugin`. */
export interface DnsQuery extends Request<'dns-query'> {
  readonly question: string;
  readonly plugin: ActorId;
  readonly client: string;
}

/** A command sent to a service on the node over its local socket. */
export type NodeCommand =
  /** A system call by the process with this PID. */
  | { readonly to: 'kernel'; readonly pid: number; readonly call: SystemCall }
  | { readonly to: 'systemd'; readonly verb: 'start' | 'stop' | 'enable' | 'disable'; readonly service: ServiceName }
  | { readonly to: 'setup'; readonly call: SetupCall }
  /** Runs a container's kubectl command. */
  | { readonly to: 'kubectl'; readonly call: KubectlCall }
  | { readonly to: 'dockerd'; readonly request: DockerRequest }
  /** Responds as soon as the journal has lines newer than `afterUnixUs`. */
  | { readonly to: 'journald'; readonly afterUnixUs: number }
  /** Reads a container's log file, which containerd writes. */
  | { readonly to: 'logs'; readonly containerId: string; readonly options: LogOptions }
  /** Lists the node's Service rules. Refused if the cluster has no kube-proxy. */
  | { readonly to: 'netfilter'; readonly listing: RulesListing }
  /** Lists the devices and routes of the caller's network namespace, as JSON. The runtime fills in the sandbox. */
  | { readonly to: 'netlink'; readonly sandboxId?: string | undefined }
  /** The runtime assigns the request id. */
  | { readonly to: 'containerd'; readonly request: StopContainerRequest | RemoveContainerRequest | PullImageRequest };

export type RulesListing = 'iptables' | 'ipvs' | 'nftables';

export interface Resolver {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  /** A name with at least this many dots is tried as an absolute name first. */
  readonly ndots: number;
}

/** Builds the response to a connection that involves no name lookup and no TLS. */
export function dialResponse(requestId: number, outcome: DialResult['outcome'], text: string): NetDialResponse {
  return { type: 'net-dial-response', requestId, outcome, name: '', addresses: [], missing: '', secure: false, text };
}

/** Whether the response to a request lists its waypoints, because the user is watching it. */
export function isTraced(isTyped: boolean, asked: RawHttpRequest | undefined): boolean {
  return asked !== undefined && (isTyped || asked.visit === 'page');
}

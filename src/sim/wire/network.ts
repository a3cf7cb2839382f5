// Connections and DNS queries between processes, network plugins and container runtimes.
import type { ActorId } from '../kernel/actor.ts';
import type { HttpAsked } from './http.ts';
import type { PullImageRequest, RemoveContainerRequest, StopContainerRequest } from './cri.ts';
import type { ServiceName } from './machine.ts';
import type { Request } from './rpc.ts';
import type { LogOptions } from './streams.ts';

/** A connection that a process wants. */
export interface Dial {
  /** A name or an address. */
  readonly host: string;
  /** DNS: only the name is looked up. ICMP: an echo, as ping sends it. */
  readonly protocol: 'TCP' | 'ICMP' | 'DNS';
  /** 0 but for TCP. */
  readonly port: number;
  /** It does not go over the network: the service `host` of the same machine is to do this. */
  readonly order?: Order;
  /** It speaks TLS. */
  readonly secure?: boolean;
  /** Undefined: it connects and says nothing. */
  readonly asked: HttpAsked | undefined;
  /** The DNS server to ask, in place of the container's. */
  readonly server?: string;
  /** After so long without an answer the process gives up. */
  readonly timeoutUs: number;
}

/** What a DNS server says of a name. `name` is where it led to in the end; of an address it is the name. */
export interface NameAnswer {
  readonly rcode: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly name: string;
  readonly addresses: readonly string[];
  readonly missing: string;
}

/** What came of it. `unresolved`: nobody knows the name, or nobody has answered; who only asks for a name is told a `timeout` then. */
export interface Dialled {
  readonly outcome: 'answered' | 'refused' | 'timeout' | 'unresolved';
  /** The whole name that was found; the host where that is an address. */
  readonly name: string;
  readonly addresses: readonly string[];
  /** Where a real cluster might have gone on: what is not simulated; else ''. */
  readonly missing: string;
  /** The server speaks TLS. */
  readonly secure: boolean;
  /** The answer as it comes over the line; of a name the address of who knew it. */
  readonly text: string;
  /** What a DNS server has said in place of an address; absent where none has answered. */
  readonly rcode?: NameAnswer['rcode'];
}

/** From the machine's processes to its network plugin; or from outside of the cluster to that of the node that the connection reaches. */
export interface NetDial extends Request<'net-dial'> {
  readonly dial: Dial;
  /** Whose process it is. */
  readonly pod: string;
  /** The pod's: short names are looked up there first. */
  readonly namespace: string;
  /** How names are looked up where the process runs; absent where there is none to look up. */
  readonly resolver?: Resolver;
  /** The address that the connection comes from. */
  readonly client: string;
  /** False: a container's own program asks, and nobody waits for it. */
  readonly isTyped: boolean;
  /** Who gets the answer; absent: the machine's processes. */
  readonly outside?: ActorId;
}
export interface NetDialResponse extends Request<'net-dial-response'>, Dialled {}

/** From a network plugin to the processes of the machine that has the address. */
export interface NetConnect extends Request<'net-connect'> {
  readonly address: string;
  /** UDP: a DNS server is asked for the name in `question`. */
  readonly protocol: 'TCP' | 'ICMP' | 'UDP';
  readonly port: number;
  readonly question?: string;
  /** Who has the address; '' for the machine itself. */
  readonly pod: string;
  readonly client: string;
  readonly asked: HttpAsked | undefined;
  /** It speaks TLS. */
  readonly secure?: boolean;
  readonly isTyped: boolean;
  /** The pod runs a stand-in, and one of its Services targets this port. */
  readonly isServicePort?: boolean;
}
export interface NetConnectResponse extends Request<'net-connect-response'> {
  readonly outcome: 'answered' | 'refused';
  readonly text: string;
  /** The server speaks TLS. */
  readonly secure?: boolean;
  /** Of a DNS server; `question` is what it was asked. */
  readonly answer?: NameAnswer & { readonly question: string };
}

/** From a container runtime to the DNS server in one of its containers, which answers the network plugin that has asked. */
export interface DnsQuery extends Request<'dns-query'> {
  readonly question: string;
  readonly plugin: ActorId;
  readonly client: string;
}

/** What is said to a service at its socket. */
export type Order =
  | { readonly to: 'systemd'; readonly verb: 'start' | 'stop' | 'enable' | 'disable'; readonly service: ServiceName }
  /** Is answered as soon as the journal has lines that are newer. */
  | { readonly to: 'journald'; readonly afterUnixUs: number }
  /** The log of a container, which is a file that containerd writes. */
  | { readonly to: 'logs'; readonly containerId: string; readonly options: LogOptions }
  /** The number of the request is the runtime's to give. */
  | { readonly to: 'containerd'; readonly request: StopContainerRequest | RemoveContainerRequest | PullImageRequest };

export interface Resolver {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  /** Names with as many dots are asked for as they are first. */
  readonly ndots: number;
}

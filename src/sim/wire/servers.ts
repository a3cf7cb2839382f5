// The ports and configuration that a server has when it starts listening, as plain data.

/** A directive of an nginx configuration, with the place where it was written. */
export interface NginxDirective {
  readonly name: string;
  readonly args: readonly string[];
  /** `FILE:LINE`. */
  readonly place: string;
  readonly block?: readonly NginxDirective[];
}

/** The configuration that an nginx has loaded. */
export interface NginxSite {
  /** The main context, with includes expanded. */
  readonly directives: readonly NginxDirective[];
  /** Upstream addresses by host name. nginx resolves them only when it loads its configuration. */
  readonly addresses: ReadonlyMap<string, readonly string[]>;
}

export interface ServerSetup {
  /** The ports that the server is known to bind. Absent if its ports are guessed. */
  readonly bound?: readonly number[] | undefined;
  /** The ports that accept connections only from their own network namespace. */
  readonly loopback?: readonly number[] | 'all' | undefined;
  /** Absent if nginx runs with the image's configuration and logs to the container's log. */
  readonly site?: NginxSite | undefined;
}

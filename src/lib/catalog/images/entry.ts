// The fields of an image's catalogue entry.

/** A combination of variables with which an image's program logs an error and exits with 1. An empty variable counts as unset. */
export interface StartCheck {
  readonly set?: readonly string[];
  readonly unset?: readonly string[];
  readonly values?: Readonly<Record<string, RegExp>>;
  /** The server itself would start, so a container whose `command` names it is not affected. */
  readonly needsEntrypoint?: boolean;
  /** The check is part of the first set-up, which an initialised data directory skips. */
  readonly isOfSetUp?: boolean;
  /** The failure comes after the data directory is filled. If that is a volume, the next attempt skips the set-up and starts. */
  readonly leavesData?: boolean;
  /** Matches the names of the images that were built before the check was added. */
  readonly exceptIn?: RegExp;
  /** The error. `{timestamp}` and `{time}` stand for the moment of the start. */
  readonly lines: readonly string[];
}

export interface CatalogueImage {
  readonly repository: string;
  /** The tags known to exist. If stand-ins are enabled, tags.ts decides on the others. */
  readonly tags: RegExp;
  /** No other tag exists. */
  readonly hasOnlyListedTags?: boolean;
  /** The highest plausible version, with room for future releases. The minor version is limited only if releases increment it. */
  readonly maxVersion?: readonly [major: number, minor?: number];
  /** Its versions may be tagged `v2.10`, which most images with a `maxVersion` do not do. */
  readonly hasPrefixedVersions?: boolean;
  /** The entry was generated for an image that is not in the catalogue. */
  readonly isStandIn?: boolean;
  readonly sizeBytes: number;
  /** `server` listens until stopped, `shell` exits immediately without a terminal, and `once` prints and exits. */
  readonly kind: 'server' | 'shell' | 'once';
  /** The name of its files, responses, log lines and errors in src/sim/software/servers. */
  readonly software?: string;
  /** A stand-in whose repository ends like this has the same `software`. Defaults to the last part of the entry's repository. */
  readonly namesake?: string;
  /** The commands that start its server in the foreground. */
  readonly serverCommands?: readonly string[];
  /** Whether args are passed to the image's program. Otherwise they replace it, as with CMD or docker-entrypoint scripts. */
  readonly entrypoint: boolean;
  /** The program to which its entrypoint script passes args that begin with an option, if that is not its server. */
  readonly optionsProgram?: string;
  /** Even args that begin with an option replace its server's command. */
  readonly takesNoOptions?: boolean;
  /** The user that it declares by name. Otherwise official images run as root, and others as an unprivileged user. */
  readonly userName?: string;
  readonly ports: readonly number[];
  /** The environment variable that overrides the port. */
  readonly portVariable?: string;
  /** The time from process start until a server listens or a `once` program exits. */
  readonly startMs: number;
  readonly memoryMi: number;
  /** The exit code and delay after the stop signal. If absent, the process ignores SIGTERM, like a PID 1 without a handler. */
  readonly stop?: { readonly exitCode: number; readonly afterMs: number };
  /** The HTTP paths that return 200. Others return 404. If absent, every path returns 200. */
  readonly httpPaths?: readonly string[];
  /** The CPU time of one request. Negligible if absent. */
  readonly requestMs?: number;
  /** The format of its access log, if it has one. */
  readonly accessLog?: 'nginx' | 'apache';
  /** The upstream to which it proxies every request. */
  readonly passesTo?: string;
  /** The image contains only the program: no shell, no tar. */
  readonly bare?: boolean;
  /** The image's contents are unknown, so any unknown program is assumed to exist and to be its server. */
  readonly bringsPrograms?: boolean;
  /** Its entrypoint, if the simulated shell implements that program. */
  readonly program?: string;
  /** The actor that runs in its containers. With `listens`, the actor reports its own ports. */
  readonly actor?: {
    readonly kind:
      | 'coredns'
      | 'dra-example-driver'
      | 'elasticsearch'
      | 'fluentd'
      | 'ingress-nginx'
      | 'kube-proxy'
      | 'nfs-provisioner'
      | 'nginx-gateway'
      | 'website-operator';
    readonly listens?: boolean;
    /** The actor computes the responses to HTTP requests. */
    readonly responds?: boolean;
  };
  /** The settings with which its program exits at once. The first that matches is reported. */
  readonly startChecks?: readonly StartCheck[];
  /** The command, volumes and labels in the image's configuration, as Docker shows them. */
  readonly command?: readonly string[];
  readonly volumes?: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  /** Its server listens, but does none of the real program's work. */
  readonly isPlaceholder?: boolean;
  /** Its server writes files that are not simulated, so it may really fail as another user or on a read-only root filesystem. */
  readonly writesUnknownFiles?: boolean;
  /** Its configuration files are simulated. Those of other images that are based on nginx are unknown. */
  readonly isOfficialNginx?: boolean;
  /** Its default command is another program than a shell, although its kind is `shell`. */
  readonly opensNoShell?: boolean;
}

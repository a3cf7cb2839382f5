// Parses a Corefile (models the caddyfile parser and the plugins' own validation).
import { DNS_PORT } from '../../net/resolver.ts';

interface Token {
  readonly text: string;
  readonly line: number;
}
/** A directive in a server block: a plugin, its arguments, and the lines between its braces. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly (readonly string[])[];
}
export interface ServerBlock {
  /** Lowercase zone names without a trailing dot, such as `cluster.local`. The root is `.`. */
  readonly zones: readonly string[];
  readonly port: number;
  readonly directives: readonly Directive[];
}
export type Corefile = { readonly ok: true; readonly servers: readonly ServerBlock[] } | { readonly ok: false; readonly message: string };

/** The plugin names from CoreDNS's plugin.cfg. */
const PLUGINS = new Set(
  'root metadata geoip cancel tls quic grpc_server https https3 timeouts multisocket reload nsid bufsize bind debug trace ready health pprof prometheus errors log dnstap local dns64 any chaos loadbalance tsig rewrite autopath acl cache header dnssec minimal template transfer hosts route53 azure clouddns k8s_external kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad'.split(
    ' ',
  ),
);
const PROPERTIES: Readonly<Record<string, ReadonlySet<string>>> = {
  kubernetes: new Set(
    'pods endpoint_pod_names namespaces endpoint tls labels namespace_labels fallthrough ttl transfer noendpoints zonal ignore kubeconfig multicluster startup_timeout apiserver_qps apiserver_burst apiserver_max_inflight'.split(
      ' ',
    ),
  ),
  health: new Set(['lameduck']),
};

/** `file` is the name used in error messages. */
export function readCorefile(text: string, file: string): Corefile {
  try {
    return { ok: true, servers: new Parser(tokenize(text), file).servers() };
  } catch (error) {
    if (error instanceof CorefileError) return { ok: false, message: error.message };
    throw error;
  }
}

class CorefileError extends Error {}

/** Splits a Corefile into words and quoted strings, skipping `#` comments. */
function tokenize(text: string): readonly Token[] {
  return text
    .split('\n')
    .flatMap((content, i) =>
      [...content.replace(/(^|\s)#.*$/, '').matchAll(/"((?:[^"\\]|\\.)*)"|\S+/g)].map(([word, quoted]) => ({
        text: quoted?.replaceAll('\\"', '"') ?? word,
        line: i + 1,
      })),
    );
}

/** Parses a server block key such as `.:53` or `dns://example.org:1053`. */
function parseServerKey(key: string): { readonly zone: string; readonly port: number } {
  const [, zone = '.', port] = /^(?:\w+:\/\/)?(.*?)(?::(\d+))?$/.exec(key) ?? [];
  return { zone: normalizeName(zone), port: Number(port ?? DNS_PORT) };
}

/** Normalizes a name for comparison. The root stays a dot. */
export const normalizeName = (name: string): string => (name === '' ? '.' : name.toLowerCase().replace(/(.)\.$/, '$1'));

class Parser {
  private readonly tokens: readonly Token[];
  private readonly file: string;
  private at = 0;

  constructor(tokens: readonly Token[], file: string) {
    this.tokens = tokens;
    this.file = file;
  }

  servers(): readonly ServerBlock[] {
    const servers: ServerBlock[] = [];
    while (this.at < this.tokens.length) servers.push(...this.server());
    return servers;
  }

  /** A block whose keys name several ports yields one server per port. */
  private server(): readonly ServerBlock[] {
    const first = this.tokens[this.at]?.line;
    const keys: string[] = [];
    for (let token = this.tokens[this.at]; token && token.text !== '{' && token.line === first; token = this.tokens[this.at]) {
      keys.push(token.text.replace(/,$/, ''));
      this.at++;
    }
    const places = keys.map(parseServerKey);
    const hasBraces = this.tokens[this.at]?.text === '{';
    if (hasBraces) this.at++;
    const directives: Directive[] = [];
    while (this.at < this.tokens.length && this.tokens[this.at]?.text !== '}') directives.push(this.directive());
    if (hasBraces && this.at === this.tokens.length) {
      const last = this.tokens.at(-1);
      throw new CorefileError(`${this.file}:${last?.line} - Syntax error: Unexpected token '${last?.text}', expecting '}'`);
    }
    if (hasBraces) this.at++;
    return [...new Set(places.map(({ port }) => port))].map((port) => ({
      zones: places.filter((place) => place.port === port).map(({ zone }) => zone),
      port,
      directives,
    }));
  }

  private directive(): Directive {
    const token = this.tokens[this.at++] ?? { text: '', line: 0 };
    if (!PLUGINS.has(token.text)) this.fail(`Unknown directive '${token.text}'`, token);
    const { args, opens } = this.remainingArguments(token);
    const block: (readonly string[])[] = [];
    if (opens) {
      for (;;) {
        const next = this.tokens[this.at++];
        if (!next) return this.fail('Unexpected EOF', this.tokens.at(-1));
        if (next.text === '}') break;
        const known = PROPERTIES[token.text];
        if (known && !known.has(next.text)) this.fail(`unknown property '${next.text}'`, next, `plugin/${token.text}: `);
        block.push([next.text, ...this.remainingArguments(next).args]);
      }
    }
    return { name: token.text, args, block };
  }

  /** Returns the arguments that follow a token on its line, up to a brace. */
  private remainingArguments({ line }: Token): { readonly args: readonly string[]; readonly opens: boolean } {
    const args: string[] = [];
    for (let token = this.tokens[this.at]; token?.line === line; token = this.tokens[this.at]) {
      if (token.text === '}') return { args, opens: false };
      this.at++;
      if (token.text === '{') return { args, opens: true };
      args.push(token.text);
    }
    return { args, opens: false };
  }

  private fail(problem: string, token: Token | undefined, by = ''): never {
    throw new CorefileError(`${by}${this.file}:${token?.line ?? 1} - Error during parsing: ${problem}`);
  }
}

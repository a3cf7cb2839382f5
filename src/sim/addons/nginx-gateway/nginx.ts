// A Gateway's nginx: rule matching and request handling (models the configuration that NGINX Gateway Fabric writes).
//
// Unlike the real proxy, it has no agent, and is configured by one message. Of an HTTPRoute's filters, only redirects, rewrites and header
// changes have an effect.
import { capturesOf, matchesPattern } from '#lib/go/regexp.ts';
import { hostOf, headerOf, isKeepAlive } from '../../net/http-text.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import { withRequestHeaders } from '../../net/proxy-program.ts';
import type { ProxyRequest, Decision, LocalStatus } from '../../net/proxy-program.ts';
import { accessLine } from '../../net/access-log.ts';
import type { GatewayConfiguration, PathChange, Redirect, Rule, ValueMatch, VirtualServer, WeightedUpstream } from '../../wire/nginx.ts';
import { ANY_HOST, covers } from './hostnames.ts';

export function routeRequest(configuration: GatewayConfiguration, asking: ProxyRequest): Decision {
  const { asked, port, secure, random } = asking;
  if (!secure && configuration.ports.some((each) => each.port === port && each.secure)) return localResponse(400);
  const server = serverFor(configuration, port, hostOf(asked));
  const rule = server?.rules.find((each) => matchesRule(each, asked));
  if (!server || !rule) return localResponse(404);
  if (rule.redirect) return redirectResponse(rule.redirect, rule, asking);
  const upstream = pickBackend(rule.backends, random.below(10_000) / 10_000);
  if (upstream === '') return localResponse(500);
  const addresses = configuration.upstreams[upstream] ?? [];
  const share = totalWeight(rule.backends.filter((each) => each.upstream === upstream)) / totalWeight(rule.backends);
  const matched = { host: server.host, path: rule.path, share };
  if (addresses.length === 0) return { status: 503, upstream, rule: matched };
  const { set = [], ...others } = rule.responseHeaders ?? {};
  // nginx sets these two headers itself, overriding the upstream's.
  const between = [
    { name: 'Server', value: 'nginx' },
    { name: 'Connection', value: isKeepAlive(asked) ? 'keep-alive' : 'close' },
  ];
  return {
    asked: upstreamRequest(rule, asking),
    addresses,
    upstream,
    rule: matched,
    answerHeaders: { ...others, set: [...between, ...set] },
  };
}

const localResponse = (status: LocalStatus): Decision => ({ status, upstream: '' });

/** Returns the server with that exact host, or else the most specific wildcard match. */
function serverFor({ servers }: GatewayConfiguration, port: number, host: string): VirtualServer | undefined {
  const here = servers.filter((server) => server.port === port);
  const wide = here.filter((server) => server.host.startsWith('*.') && covers(server.host, host));
  return (
    here.find((server) => server.host === host) ??
    wide.toSorted((a, b) => b.host.length - a.host.length)[0] ??
    here.find((server) => server.host === ANY_HOST)
  );
}

function matchesRule({ path, kind, method, headers, queryParams }: Rule, asked: RawHttpRequest): boolean {
  const [place = '/', query = ''] = asked.path.split('?');
  const isPlace =
    kind === 'Exact'
      ? place === path
      : kind === 'RegularExpression'
        ? matchesPattern(`^${path}`, place)
        : place === path || place.startsWith(path.endsWith('/') ? path : `${path}/`);
  if (!isPlace || (method !== '' && method !== asked.method)) return false;
  const given = query.split('&').map((each) => each.split('='));
  return (
    headers.every((wanted) => matchesValue(wanted, headerOf(asked, wanted.name.toLowerCase()))) &&
    queryParams.every((wanted) => matchesValue(wanted, given.find(([name]) => name === wanted.name)?.[1] ?? ''))
  );
}

const matchesValue = ({ type, value }: ValueMatch, given: string): boolean =>
  type === 'RegularExpression' ? given !== '' && matchesPattern(value, given) : given === value;

const totalWeight = (backends: readonly WeightedUpstream[]): number => backends.reduce((sum, { weight }) => sum + weight, 0);

/** @param chance a random number in [0, 1) */
function pickBackend(backends: readonly WeightedUpstream[], chance: number): string {
  let left = chance * totalWeight(backends);
  for (const { upstream, weight } of backends) {
    left -= weight;
    if (left < 0) return upstream;
  }
  return '';
}

function redirectResponse(
  { scheme, hostname, port, path, statusCode = 302 }: Redirect,
  rule: Rule,
  { asked, ...asking }: ProxyRequest,
): Decision {
  const usedScheme = scheme ?? (asking.secure ? 'https' : 'http');
  const usual = { http: 80, https: 443 }[usedScheme];
  const hidesPort = scheme !== undefined && (port === undefined || port === usual);
  const host = hostname ?? hostOf(asked);
  const place = hidesPort ? host : `${host}:${port ?? asking.port}`;
  return {
    status: statusCode as LocalStatus,
    location: `${usedScheme}://${place}${path ? rewritePath(path, rule, asked.path) : asked.path}`,
    upstream: '',
  };
}

/** Returns the path after a rewrite or redirect filter. */
function rewritePath({ type, replaceFullPath = '', replacePrefixMatch = '' }: PathChange, { path }: Rule, asked: string): string {
  const [place = '/', query] = asked.split('?');
  const end = query === undefined ? '' : `?${query}`;
  if (type === 'ReplaceFullPath') return replaceFullPath + end;
  const rest = place.slice(path.length).replace(/^\//, '');
  const prefix = replacePrefixMatch.replace(/\/$/, '');
  return `${rest === '' ? replacePrefixMatch || '/' : `${prefix}/${rest}`}${end}`;
}

/** Builds the upstream request, with headers that describe the original client and request. */
function upstreamRequest(rule: Rule, { asked, client, port, secure }: ProxyRequest): RawHttpRequest {
  const before = headerOf(asked, 'x-forwarded-for');
  const known = [
    { name: 'Host', value: rule.hostname ?? headerOf(asked, 'host') },
    { name: 'X-Forwarded-For', value: before === '' ? client : `${before}, ${client}` },
    { name: 'X-Real-IP', value: client },
    { name: 'X-Forwarded-Proto', value: secure ? 'https' : 'http' },
    { name: 'X-Forwarded-Host', value: hostOf(asked) },
    { name: 'X-Forwarded-Port', value: String(port) },
    { name: 'Connection', value: 'close' },
  ];
  const path = rule.pathChange ? rewritePath(rule.pathChange, rule, asked.path) : asked.path;
  return withRequestHeaders(withRequestHeaders({ ...asked, path }, { set: known }), rule.requestHeaders ?? {});
}

/** Formats an access log line in nginx's `combined` format. */
export function logLine(unixUs: number, client: string, asked: RawHttpRequest, text: string): string {
  const [, status = '0'] = capturesOf(String.raw`^HTTP/\S+ (\d+)`, text) ?? [];
  const access = { unixUs, client, request: `${asked.method} ${asked.path} ${asked.version}`, status: Number(status), agent: '' };
  return `${accessLine('apache', access, text.length - text.indexOf('\r\n\r\n') - 4)} "-" "${headerOf(asked, 'user-agent') || '-'}"`;
}

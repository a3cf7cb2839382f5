// Decides how a configured nginx answers a request, and what it logs.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { nginxPage, reasonOf } from '#sim/net/http-text.ts';
import type { HttpAnswer } from '#sim/net/http-text.ts';
import { withRequestHeaders } from '#sim/net/proxy-program.ts';
import { mediaTypeOf } from '#sim/net/media-types.ts';
import type { Header, RawHttpRequest } from '#sim/wire/http.ts';
import type { NginxDirective, NginxSite } from '#sim/wire/servers.ts';
import { allows } from '#sim/linux/access.ts';
import { absolute } from '#sim/linux/files.ts';
import type { Files } from '#sim/linux/files.ts';
import type { LogLine, ServerContext, SiteDecision } from '#sim/node/process/image-software.ts';
import { serverName } from '#sim/node/process/server-responses.ts';
import { httpBlockOf, parseUpstreamUrl, upstreamServers } from './addresses.ts';
import { NGINX_PREFIX } from './load.ts';
import { ACCESS_LOG, ERROR_LOG, NGINX_UID, errorLogLine, logPath } from './own-files.ts';
import { inherited, routeOf } from './routing.ts';
import type { Route } from './routing.ts';
import { directivesNamed } from './syntax.ts';
import { expandVariables } from './variables.ts';
import type { NginxRequest } from './variables.ts';

/** A running nginx. `atUs` is the time since its container started. */
interface NginxServer {
  readonly site: NginxSite;
  readonly files: Files;
  readonly atUs: number;
  readonly uid: number;
  /** Its name in error pages, such as `nginx/1.27`. */
  readonly name: string;
}

interface NginxDecision extends Pick<SiteDecision, 'answer' | 'upstream'> {
  /** The message for the error log. */
  readonly error?: string;
  readonly route?: Route;
}

const REDIRECTS_MAX = 10;
const WORKER_PID = 29;
const COMBINED = '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';
const REASONS: Readonly<Record<number, string>> = {
  204: 'No Content',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  405: 'Not Allowed',
  410: 'Gone',
  429: 'Too Many Requests',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

export function statusPage(status: number, server: string): HttpAnswer {
  const reason = REASONS[status] ?? reasonOf(status);
  return { status, reason, type: 'text/html', body: status < 300 ? '' : nginxPage(`${status} ${reason}`, server) };
}

const uriOf = ({ request }: Route): string => request.values['uri'] ?? '/';
const firstArgument = (route: Route, name: string): string | undefined => inherited(route, name)[0]?.args[0];

function typeOf(route: Route, path: string): string {
  return mediaTypeOf(path) ?? firstArgument(route, 'default_type') ?? 'text/plain';
}

function redirectTo(target: string, status: number, { request }: Route, { name }: NginxServer): HttpAnswer {
  const port = request.port === 80 ? '' : `:${request.port}`;
  return {
    ...statusPage(status, name),
    location: target.startsWith('/') ? expandVariables('$scheme://$host', request) + port + target : target,
  };
}

function returned({ args }: NginxDirective, route: Route, server: NginxServer): NginxDecision {
  const [code = '', given] = /^\d+$/.test(args[0] ?? '') ? args : ['302', ...args];
  const page = statusPage(Number(code), server.name);
  if (given === undefined) return { answer: page };
  const text = expandVariables(given, route.request);
  if (/^30[12378]$/.test(code)) return { answer: redirectTo(text, page.status, route, server) };
  return { answer: { ...page, type: typeOf(route, uriOf(route)), body: text } };
}

function proxied({ args: [text = ''], place }: NginxDirective, route: Route, { site, name }: NginxServer): NginxDecision {
  const { request, matched } = route;
  const url = parseUpstreamUrl(expandVariables(text, request));
  if (!url) return { answer: statusPage(500, name), error: `invalid URL prefix in "${text}"` };
  const rest = text.includes('$') ? '' : uriOf(route).slice(matched.length) + expandVariables('$is_args$args', request);
  const upstreamRequest = { ...request, values: { ...request.values, proxy_host: url.authority } };
  const given = inherited(route, 'proxy_set_header').map(({ args: [header = '', value = ''] }) => ({
    name: header,
    value: expandVariables(value, upstreamRequest),
  }));
  const host = given.some((each) => each.name.toLowerCase() === 'host') ? [] : [{ name: 'Host', value: url.authority }];
  const changes = { set: [...host, ...given.filter(({ value }) => value !== '')] };
  const asked = withRequestHeaders({ ...request.asked, path: url.path === '' ? request.asked.path : url.path + rest }, changes);
  const addresses = upstreamServers(httpBlockOf(site.directives), url, place).flatMap(({ host: each, port }) =>
    (site.addresses.get(each) ?? [each]).map((address) => `${address}:${port}`),
  );
  return { answer: statusPage(502, name), ...(addresses.length > 0 && { upstream: { asked, addresses } }) };
}

/** Maps a URI to a path, through `alias` or `root`. */
function pathOf(route: Route, uri: string): string {
  const alias = directivesNamed(route.location?.block, 'alias')[0]?.args[0];
  const base = expandVariables(alias ?? firstArgument(route, 'root') ?? 'html', route.request);
  return absolute(base + (alias === undefined || !uri.startsWith(route.matched) ? uri : uri.slice(route.matched.length)), NGINX_PREFIX);
}

const isFile = ({ files, atUs }: NginxServer, path: string): boolean => files.isUserProvided(path, atUs) && !files.isFolder(path, atUs);

/** Serves a file. Returns a URI string for an internal redirect. */
function fromFiles(route: Route, server: NginxServer, uri: string): NginxDecision | string {
  const { files, atUs, name, uid } = server;
  const path = pathOf(route, uri);
  const isFolder = files.isFolder(path, atUs);
  if (isFolder && !uri.endsWith('/')) return { answer: redirectTo(`${uri}/`, 301, route, server) };
  if (isFolder) {
    const names = inherited(route, 'index').flatMap(({ args }) => args);
    const index = (names.length > 0 ? names : ['index.html']).find((each) => isFile(server, `${path}/${each}`));
    return index === undefined ? { answer: statusPage(403, name), error: `directory index of "${path}/" is forbidden` } : uri + index;
  }
  if (!isFile(server, path)) return { answer: statusPage(404, name), error: `open() "${path}" failed (2: No such file or directory)` };
  if (!/^(?:GET|HEAD)$/.test(route.request.asked.method)) return { answer: statusPage(405, name) };
  // Only the master process keeps root's privileges.
  const dropsRoot = uid === 0 && firstArgument(route, 'user') !== 'root';
  const worker = { uid: NGINX_UID, gid: NGINX_UID, supplementalGroups: [] };
  if (dropsRoot && !allows(files.accessOf(path, atUs), worker, 'read'))
    return { answer: statusPage(403, name), error: `open() "${path}" failed (13: Permission denied)` };
  const body = files.contentOf(path, atUs) ?? `<p>Wheelhouse does not simulate the contents of ${path}.</p>\n`;
  return { answer: { status: 200, type: typeOf(route, path), body } };
}

function handle(route: Route, server: NginxServer): NginxDecision | string {
  const own = route.location?.block ?? route.server;
  const [returning] = [...directivesNamed(route.server, 'return'), ...directivesNamed(own, 'return')];
  if (returning) return returned(returning, route, server);
  const tried = directivesNamed(own, 'try_files')[0]?.args.map((each) => expandVariables(each, route.request));
  const exists = (uri: string): boolean =>
    uri.endsWith('/') ? server.files.isFolder(pathOf(route, uri), server.atUs) : isFile(server, pathOf(route, uri));
  const found = tried?.slice(0, -1).find(exists);
  const fallback = found === undefined ? tried?.at(-1) : undefined;
  if (fallback !== undefined) return fallback.startsWith('=') ? { answer: statusPage(Number(fallback.slice(1)), server.name) } : fallback;
  const [proxy] = directivesNamed(own, 'proxy_pass');
  return proxy
    ? proxied(proxy, route, server)
    : fromFiles(route, server, found === undefined || found.endsWith('/') ? uriOf(route) : found);
}

/** Handles a URI and its internal redirects. */
function follow(server: NginxServer, request: NginxRequest, target: string, redirects = 0): NginxDecision {
  const [path = '/'] = target.split('?');
  const uri = path.startsWith('@') ? path : absolute(path, '/').replace(/(?<=.)$/, path.endsWith('/') && /[^/.]/.test(path) ? '/' : '');
  const route = routeOf(server.site, request, uri);
  if (!route) return { answer: { status: 200, type: 'text/plain', body: `${DOES_NOT_SIMULATE} the stream module of nginx.\n` } };
  const result = handle(route, server);
  if (typeof result !== 'string') return { ...result, route };
  if (redirects < REDIRECTS_MAX) return follow(server, route.request, result, redirects + 1);
  return {
    answer: statusPage(500, server.name),
    error: `rewrite or internal redirection cycle while internally redirecting to "${result}"`,
    route,
  };
}

export function applySite(site: NginxSite, port: number, asked: RawHttpRequest, from: ServerContext): SiteDecision {
  const { image, config, files, atUs, ip, client, unixUs } = from;
  const server = { site, files, atUs, uid: config.user.uid, name: serverName(image, config) };
  const values = { nginx_version: server.name.slice('nginx/'.length) };
  const decision = decide(server, { asked, client, port, ip, hostname: config.hostname, unixUs, values });
  return { ...decision, addedHeaders: addedHeaders(decision), logLines: (status, bytes) => logLines(server, decision, status, bytes) };
}

function decide(server: NginxServer, request: NginxRequest): NginxDecision {
  const decision = follow(server, request, request.asked.path);
  const { route, answer, upstream } = decision;
  const page = route && !upstream ? inherited(route, 'error_page').find(({ args }) => args.includes(String(answer.status))) : undefined;
  if (!route || !page) return decision;
  const replacement = follow(server, route.request, page.args.at(-1) ?? '/');
  if (replacement.upstream || replacement.answer.status !== 200) return replacement.upstream ? replacement : decision;
  const changed = page.args.find((each) => each.startsWith('='));
  const status = changed === undefined ? answer.status : Number(changed.slice(1) || 200);
  return { ...decision, answer: { ...statusPage(status, server.name), type: replacement.answer.type, body: replacement.answer.body } };
}

/** Returns the headers of `add_header`, which skips error responses unless it says `always`. */
function addedHeaders({ route, answer, upstream }: NginxDecision): readonly Header[] {
  if (!route) return [];
  return inherited(route, 'add_header')
    .filter(({ args }) => upstream !== undefined || answer.status < 400 || args[2] === 'always')
    .map(({ args: [name = '', value = ''] }) => ({ name, value: expandVariables(value, route.request) }));
}

/** Returns the lines that a request adds to the error log and the access logs. */
function logLines({ site, files }: NginxServer, { route, error }: NginxDecision, status: number, bytes: number): readonly LogLine[] {
  if (!route) return [];
  const request = { ...route.request, values: { ...route.request.values, status: String(status), body_bytes_sent: String(bytes) } };
  const formats = directivesNamed(httpBlockOf(site.directives), 'log_format');
  const named = inherited(route, 'access_log').map(({ args }) => args);
  const lines = (named.length > 0 ? named : [[ACCESS_LOG]]).map(([name = '', format]) => {
    const parts = formats.find(({ args }) => args[0] === format)?.args.slice(1);
    return { name, line: expandVariables(parts?.filter((part) => !part.startsWith('escape=')).join('') ?? COMBINED, request, '-') };
  });
  const about = expandVariables('client: $remote_addr, server: $server_name, request: "$request", host: "$http_host"', request);
  if (error !== undefined)
    lines.unshift({
      name: firstArgument(route, 'error_log') ?? ERROR_LOG,
      line: errorLogLine(request.unixUs, 'error', `*1 ${error}, ${about}`, WORKER_PID),
    });
  return lines.flatMap(({ name, line }) => {
    const path = logPath(name, files);
    return path === undefined ? [] : [{ path, line }];
  });
}

// HTTP responses and access logs of the catalogue's servers. For an unknown program, the response says that it is not simulated.
import { formatTime } from '../../../base/time.ts';
import { dateParts, headerOf, nginxPage } from '../../net/http-text.ts';
import type { HttpAnswer } from '../../net/http-text.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import { HTTPD_INDEX, NGINX_INDEX } from './image-files.ts';
import { digestOf, versionOf } from '../../../catalog/images/reference.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import { flagValue } from './server-ports.ts';
import { absolute } from '../../linux/files.ts';
import type { Files } from '../../linux/files.ts';
import { demoBody, isDemoApp } from './demo-apps.ts';

/** A server's environment and content. */
export interface ServerContext {
  readonly image: CatalogueImage;
  readonly config: ContainerConfig;
  /** The document root of a small file server. */
  readonly root: string | undefined;
  /** The pod's IP. */
  readonly ip: string;
  /** The client's address. */
  readonly client: string;
  readonly files: Files;
  /** Time of the request, relative to the server's start. */
  readonly atUs: number;
  readonly unixUs: number;
}

const HTML = 'text/html';
/** Default document roots. */
const ROOTS = { apache: '/usr/local/apache2/htdocs', nginx: '/usr/share/nginx/html' };
/** Titles of directory listings, shown when there is no index page. Other servers show no listing. */
const LISTINGS: Readonly<Record<string, string>> = { httpd: 'Index of', python: 'Directory listing for' };
const TEXT = 'text/plain; charset=utf-8';
/** Well-known servers that do not speak HTTP. */
const OTHER_PROTOCOLS = /\/(?:redis|memcached|postgres|mysql|mariadb|mongo|rabbitmq)$/;

const page = (title: string, more = ''): string =>
  `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n${more}</body>\n</html>\n`;

export function speaksHttp({ repository, isStandIn }: CatalogueImage, port: number): boolean {
  return isStandIn === true || !OTHER_PROTOCOLS.test(repository) || port === 15_672;
}

/** Returns the last part of the repository. A stand-in runs no known program, whatever it is called. */
export function programOf({ repository, isStandIn }: CatalogueImage): string {
  return isStandIn ? '' : repository.slice(repository.lastIndexOf('/') + 1);
}

/** An instruction in a request, which test servers such as agnhost obey. */
export interface RequestDirective {
  readonly status?: number;
  /** If set, the process exits with this code. */
  readonly exitCode?: number;
}
const NO_DIRECTIVE: RequestDirective = {};

export function parseDirective(image: string, path: string): RequestDirective {
  const [, program] = /(?:^|\/)(agnhost|podinfo|go-httpbin)(?:[:@]|$)/.exec(image) ?? [];
  if (program === undefined) return NO_DIRECTIVE;
  const [place = ''] = path.split('?');
  if (program !== 'agnhost') {
    const status = /^\/status\/([1-9]\d\d)$/.exec(place)?.[1];
    if (status !== undefined) return { status: Number(status) };
    return program === 'podinfo' && place === '/panic' ? { exitCode: 255 } : NO_DIRECTIVE;
  }
  const code = Number(parameterOf(path, 'code') || 0);
  if (place === '/exit') return { exitCode: code };
  return place === '/echo' && code > 0 ? { status: code } : NO_DIRECTIVE;
}

/** Returns a query parameter, or '' if it is absent. */
function parameterOf(path: string, name: string): string {
  const parameters = (path.split('?')[1] ?? '').split('&').map((each) => each.split('='));
  return decodeURIComponent(parameters.find(([each]) => each === name)?.[1]?.replaceAll('+', ' ') ?? '');
}

/** Returns the value of the Server header. */
export function serverName(image: CatalogueImage, { image: name }: ContainerConfig): string {
  const version = /:v?(\d+(?:\.\d+)*)/.exec(name)?.[1];
  const withVersion = (program: string): string => (version === undefined ? program : `${program}/${version}`);
  switch (image.accessLog) {
    case 'nginx':
      return withVersion('nginx');
    case 'apache':
      return `${withVersion('Apache')} (Unix)`;
    default:
      // A client that asks only for the headers must also learn that the status is not the real program's.
      return image.bringsPrograms && !image.actor && !isDemoApp(image) ? `Wheelhouse (a stand-in for ${name})` : '';
  }
}

/** Builds the response for a request that the process handles with `status`, which is 404 for paths that it does not serve. */
export function buildHttpResponse(status: number, asked: RawHttpRequest, from: ServerContext): HttpAnswer {
  const path = asked.path.split('?')[0] ?? '/';
  const root = from.root ?? (from.image.accessLog && ROOTS[from.image.accessLog]);
  const folder = root === '/' ? '' : root;
  const found = folder === undefined || status >= 500 ? undefined : (redirect(asked, folder, from) ?? fromFolder(path, folder, from));
  if (found) return found;
  if (isDemoApp(from.image)) return { status, type: TEXT, body: demoBody(from.config, status) };
  if (status !== 200) return { status, type: HTML, body: failureOf(status, from) };
  return { status, ...bodyOf(asked, from) };
}

/** Redirects a directory path that lacks its trailing slash. */
function redirect(asked: RawHttpRequest, root: string, { image, config, files, atUs }: ServerContext): HttpAnswer | undefined {
  const [path = '/'] = asked.path.split('?');
  if (path.endsWith('/') || !files.isFolder(`${root}${path}`, atUs)) return undefined;
  if (image.accessLog === undefined)
    return { status: programOf(image) === 'python' ? 301 : 302, type: HTML, body: '', location: `${path}/` };
  const title = '301 Moved Permanently';
  const body = image.accessLog === 'nginx' ? nginxPage(title, serverName(image, config)) : page(title);
  return { status: 301, type: HTML, body, location: `http://${headerOf(asked, 'host')}${path}/` };
}

/** Returns undefined to fall back to the image's default content. */
function fromFolder(path: string, root: string, from: ServerContext): HttpAnswer | undefined {
  const {
    files,
    atUs,
    image: { accessLog },
    config: { hostname },
  } = from;
  const isFolder = path.endsWith('/');
  const file = `${root}${path}${isFolder ? 'index.html' : ''}`;
  if (files.isUserProvided(file, atUs))
    return {
      status: 200,
      type: HTML,
      body:
        files.contentOf(file, atUs) ?? `<p>Wheelhouse does not simulate the contents of this file: the request reached ${hostname}.</p>\n`,
    };
  if (from.root === undefined && !files.isMounted(file) && files.exists(file, atUs)) return undefined;
  const folder = absolute(`.${path}`, root);
  const isThere = isFolder && files.isFolder(folder, atUs);
  const title = LISTINGS[programOf(from.image)];
  if (isThere && title)
    return {
      status: 200,
      type: HTML,
      body: page(
        `${title} ${path}`,
        `<ul>\n${files
          .list(folder, atUs)
          .map((name) => `<li><a href="${name}">${name}</a></li>\n`)
          .join('')}</ul>\n`,
      ),
    };
  const status = isThere && accessLog === 'nginx' ? 403 : 404;
  return {
    status,
    type: HTML,
    body: from.root === undefined ? failureOf(status, from) : page('404 Not Found', 'The requested URL was not found\n'),
  };
}

function failureOf(status: number, { image, config }: ServerContext): string {
  const text =
    status === 403
      ? '403 Forbidden'
      : status === 404
        ? '404 Not Found'
        : status === 503
          ? '503 Service Temporarily Unavailable'
          : '500 Internal Server Error';
  return image.accessLog === 'nginx' ? nginxPage(text, serverName(image, config)) : page(text);
}

function bodyOf(asked: RawHttpRequest, from: ServerContext): Omit<HttpAnswer, 'status'> {
  const { image, config } = from;
  if (image.isStandIn)
    return { type: TEXT, body: `Hello from ${config.hostname}, version ${versionOf(config.image)} (a stand-in for ${config.image})\n` };
  switch (programOf(image)) {
    case 'nginx':
    case 'nginx-unprivileged':
    case 'nginx-slim':
    case 'nginxhttps':
      return { type: HTML, body: NGINX_INDEX };
    case 'httpd':
      return { type: HTML, body: HTTPD_INDEX };
    case 'whoami':
      return { type: TEXT, body: whoAmI(asked, from) };
    case 'http-echo':
      return { type: TEXT, body: `${echoText(config)}\n` };
    case 'hello':
    case 'nginx-hello':
      return { type: TEXT, body: nginxHello(asked, from) };
    case 'hello-app':
      return { type: TEXT, body: `Hello, world!\nVersion: ${/:2/.test(config.image) ? '2.0.0' : '1.0.0'}\nHostname: ${config.hostname}\n` };
    case 'node-hello':
      return { type: TEXT, body: 'Hello Kubernetes!' };
    case 'kubernetes-bootcamp':
      return {
        type: TEXT,
        body: `Hello Kubernetes bootcamp! | Running on: ${config.hostname} | v=${/:v?(\d)/.exec(config.image)?.[1] ?? '1'}\n`,
      };
    case 'echoserver':
      return { type: TEXT, body: echoedRequest(asked, from) };
    case 'gb-frontend':
      return { type: HTML, body: page('Guestbook', '<form><input placeholder="Messages"><button>Submit</button></form>\n') };
    case 'hpa-example':
      return { type: HTML, body: 'OK!' };
    case 'agnhost':
      return { type: TEXT, body: agnhostBody(asked, from) };
    case 'serve_hostname':
      return { type: TEXT, body: `${config.hostname}\n` };
    case 'hello-go-gke':
      return { type: 'application/json', body: '{"message":"Hello"}\n' };
    case 'hello-world':
      return { type: HTML, body: '<pre>\nHello World\n</pre>\n' };
    default:
      return { type: TEXT, body: `Wheelhouse does not simulate responses from ${config.image}: the request reached ${config.hostname}.\n` };
  }
}

/** `netexec` serves its test endpoints, and the current time on all other paths. The other agnhost commands return the hostname. */
function agnhostBody(asked: RawHttpRequest, { config: { command, args, hostname }, client, unixUs }: ServerContext): string {
  if (![...command, ...args].includes('netexec')) return hostname;
  switch (asked.path.split('?')[0]) {
    case '/echo':
      return parameterOf(asked.path, 'msg');
    case '/header':
      return headerOf(asked, parameterOf(asked.path, 'key').toLowerCase());
    case '/hostname':
    case '/hostName':
      return hostname;
    case '/clientip':
      return `${client}:40000`;
    case '/healthz':
    case '/exit':
      return '';
    default:
      return `NOW: ${formatTime(unixUs).replace('T', ' ').replace('Z', '')} +0000 UTC`;
  }
}

/** Echoes the client and the request, in the format of version 1.4 or of later versions. */
function echoedRequest(asked: RawHttpRequest, { image, config, client }: ServerContext): string {
  const [path = '/', query = ''] = asked.path.split('?');
  const host = headerOf(asked, 'host').replace(/:\d+$/, '');
  const headers = asked.headers.map(([name, value]) => `${name.toLowerCase()}=${value}\n`).sort();
  const uri = `http://${host}:${image.ports[0]}${asked.path}`;
  const body = asked.body ?? '-no body in request-';
  if (/:1\.[0-4]$/.test(config.image))
    return `CLIENT VALUES:\nclient_address=${client}\ncommand=${asked.method}\nreal path=${path}\nquery=${query || 'nil'}\nrequest_version=1.1\nrequest_uri=${uri}\n\nSERVER VALUES:\nserver_version=nginx: 1.10.0 - lua: 10001\n\nHEADERS RECEIVED:\n${headers.join('')}BODY:\n${body}`;
  return `\n\nHostname: ${config.hostname}\n\nPod Information:\n\t-no pod information available-\n\nServer values:\n\tserver_version=nginx: 1.13.3 - lua: 10008\n\nRequest Information:\n\tclient_address=${client}\n\tmethod=${asked.method}\n\treal path=${path}\n\tquery=${query}\n\trequest_version=1.1\n\trequest_scheme=http\n\trequest_uri=${uri}\n\nRequest Headers:\n${headers.map((line) => `\t${line}`).join('')}\nRequest Body:\n\t${body}\n\n`;
}

/** Simulates these images' page in the format of their `plain-text` tag. */
function nginxHello({ path }: RawHttpRequest, { image, config: { hostname }, ip, unixUs }: ServerContext): string {
  const { day, month, year, time } = dateParts(unixUs);
  const id = digestOf(`${hostname} ${unixUs}`).slice(-32);
  return `Server address: ${ip}:${image.ports[0]}\nServer name: ${hostname}\nDate: ${day}/${month}/${year}:${time} +0000\nURI: ${path}\nRequest ID: ${id}\n`;
}

function whoAmI(asked: RawHttpRequest, { config: { hostname }, ip, client }: ServerContext): string {
  const headers = asked.headers
    .filter(([name]) => name.toLowerCase() !== 'host')
    .map(([name, value]) => `${name}: ${value}\n`)
    .join('');
  return `Hostname: ${hostname}\nIP: 127.0.0.1\nIP: ${ip}\nRemoteAddr: ${client}:40000\n${asked.method} ${asked.path} HTTP/1.1\nHost: ${headerOf(asked, 'host')}\n${headers}\n`;
}

function echoText(config: ContainerConfig): string {
  return flagValue(config, /^--?text$/) ?? config.env.find(({ name }) => name === 'ECHO_TEXT')?.value ?? 'hello-world';
}

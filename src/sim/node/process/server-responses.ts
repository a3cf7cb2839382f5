// HTTP responses and access logs of the catalogue's servers. For an unknown program, the response says that it is not simulated.
import { GREETING, NO_RESPONSES, STAND_IN_FOR } from '#lib/kubernetes/messages/phrases.ts';
import type { CatalogueImage } from '#lib/catalog/images/entry.ts';
import { versionNumberOf, versionOf } from '#lib/catalog/images/reference.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { absolute } from '../../linux/files.ts';
import { headerOf, nginxPage } from '../../net/http-text.ts';
import type { HttpAnswer } from '../../net/http-text.ts';
import { mediaTypeOf } from '../../net/media-types.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import { contentsOf, isApproximate, serverOf } from './image-software.ts';
import type { RequestDirective, ServerContext } from './image-software.ts';

export const HTML = 'text/html';
export const TEXT = 'text/plain; charset=utf-8';
/** Default document roots. */
const ROOTS = { apache: '/usr/local/apache2/htdocs', nginx: '/usr/share/nginx/html' };
const FAILURES: Readonly<Record<number, string>> = {
  403: '403 Forbidden',
  404: '404 Not Found',
  503: '503 Service Temporarily Unavailable',
};
const NO_DIRECTIVE: RequestDirective = {};

export const page = (title: string, more = ''): string =>
  `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n${more}</body>\n</html>\n`;

export function speaksHttp(image: CatalogueImage, port: number): boolean {
  return serverOf(image).httpPorts?.includes(port) ?? true;
}

export function parseDirective(image: string, path: string): RequestDirective {
  return contentsOf(pulledImage(image)).directive?.(path) ?? NO_DIRECTIVE;
}

/** Returns how many requests an image's server answers before it starts to fail, or undefined if it never does. */
export function healthyRequests(image: string): number | undefined {
  return contentsOf(pulledImage(image)).application?.healthyRequests(image);
}

/** Returns the value of the Server header. */
export function serverName(image: CatalogueImage, { image: name }: ContainerConfig): string {
  const version = versionNumberOf(name);
  const withVersion = (program: string): string => (version === undefined ? program : `${program}/${version}`);
  switch (image.accessLog) {
    case 'nginx':
      return withVersion('nginx');
    case 'apache':
      return `${withVersion('Apache')} (Unix)`;
    default:
      // A client that asks only for the headers must also learn that the status is not the real program's.
      return isApproximate(image) && !image.actor ? `Wheelhouse (a stand-in for ${name})` : '';
  }
}

export function documentRoot({ root, image }: Pick<ServerContext, 'root' | 'image'>): string | undefined {
  return root ?? (image.accessLog && ROOTS[image.accessLog]);
}

/** Builds the response for a request that the process handles with `status`, which is 404 for paths that it does not serve. */
export function buildHttpResponse(status: number, asked: RawHttpRequest, from: ServerContext): HttpAnswer {
  const path = asked.path.split('?')[0] ?? '/';
  const root = documentRoot(from);
  const folder = root === '/' ? '' : root;
  const found = folder === undefined || status >= 500 ? undefined : (redirect(asked, folder, from) ?? fromFolder(path, folder, from));
  if (found) return found;
  const { application } = contentsOf(from.image);
  if (application) return application.respond(status, from.config);
  if (status !== 200) return { status, type: HTML, body: failureOf(status, from) };
  return { status, ...bodyOf(asked, from) };
}

/** Redirects a directory path that lacks its trailing slash. */
function redirect(asked: RawHttpRequest, root: string, { image, config, files, atUs }: ServerContext): HttpAnswer | undefined {
  const [path = '/'] = asked.path.split('?');
  if (path.endsWith('/') || !files.isFolder(`${root}${path}`, atUs)) return undefined;
  if (image.accessLog === undefined) return { status: serverOf(image).redirectStatus ?? 302, type: HTML, body: '', location: `${path}/` };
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
      type: mediaTypeOf(file) ?? HTML,
      body:
        files.contentOf(file, atUs) ?? `<p>Wheelhouse does not simulate the contents of this file: the request reached ${hostname}.</p>\n`,
    };
  if (from.root === undefined && !files.isMounted(file) && files.exists(file, atUs)) return undefined;
  const folder = absolute(`.${path}`, root);
  const isThere = isFolder && files.isFolder(folder, atUs);
  const title = serverOf(from.image).listingTitle;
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
  const text = FAILURES[status] ?? '500 Internal Server Error';
  return image.accessLog === 'nginx' ? nginxPage(text, serverName(image, config)) : page(text);
}

function bodyOf(asked: RawHttpRequest, from: ServerContext): Omit<HttpAnswer, 'status'> {
  const { image, config } = from;
  if (image.isStandIn)
    return { type: TEXT, body: `${GREETING} ${config.hostname}, version ${versionOf(config.image)} (${STAND_IN_FOR} ${config.image})\n` };
  const unknown = `${NO_RESPONSES} from ${config.image}: the request reached ${config.hostname}.\n`;
  return serverOf(image).page?.(asked, from) ?? { type: TEXT, body: unknown };
}

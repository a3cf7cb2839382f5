import type { IncomingMessage } from 'node:http';

const LOCAL = /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])(:\d+)?$/i;
const PORT = /:\d+$/;

/** The path under which the bridge serves the Kubernetes API. */
export const BRIDGE_PREFIX = '/cluster';

export function isLoopback(address: string | undefined): boolean {
  return /^(::ffff:)?127\.|^::1$/.test(address ?? '');
}

/** Whether a request comes from this machine, under a local name, and not through a reverse proxy. */
export function isLocalRequest({ headers, socket }: Pick<IncomingMessage, 'headers' | 'socket'>): boolean {
  const isProxied = headers.forwarded !== undefined || headers['x-forwarded-for'] !== undefined;
  return isLoopback(socket.remoteAddress) && LOCAL.test(headers.host ?? '') && !isProxied;
}

/**
 * Whether to reject a request because it names another host (as after DNS rebinding) or comes from another site's page. kubectl and client
 * libraries send neither Origin nor Sec-Fetch-Site.
 */
export function isUntrustedRequest({ headers, socket }: Pick<IncomingMessage, 'headers' | 'socket'>): boolean {
  const { host, origin } = headers;
  if (host === undefined || !(LOCAL.test(host) || isOwnAddress(host, socket.localAddress))) return true;
  if (origin !== undefined && !LOCAL.test(origin.replace(/^https?:\/\//, ''))) return true;
  return headers['sec-fetch-site'] === 'cross-site';
}

/** Whether Host is the socket's own IP address. Other machines must connect by address, because anyone can point a name at it. */
function isOwnAddress(host: string, localAddress: string | undefined): boolean {
  const address = host.replace(PORT, '').replace(/^\[(.*)\]$/, '$1');
  return localAddress !== undefined && address === localAddress.replace(/^::ffff:/, '');
}

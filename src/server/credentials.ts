import type { IncomingMessage } from 'node:http';
import { TLSSocket } from 'node:tls';
import type { Credentials } from '../sim/wire/api.ts';
import { decodePart } from '../sim/rest/routes.ts';

type Identity = Omit<Credentials, 'impersonate'>;

/** Without TLS a local client that shows nothing is the administrator. */
export const ADMIN: Identity = { user: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
const ANONYMOUS: Identity = { user: '', groups: [], token: '' };
/** No token reads like that: a certificate that this authority did not sign is refused as a wrong token is. */
const REFUSED: Identity = { user: '', groups: [], token: '-' };

/** Connections on which somebody showed a token. */
const identified = new WeakSet<object>();

/**
 * Who a request says it is, and whom it wants to act as. Over TLS that is the client's certificate (CN the user, O the
 * groups), else its bearer token, else nobody. Without TLS a client that never shows credentials is the administrator; one
 * that shows them on a connection and then leaves them out means to be anonymous, as does one that tries another scheme.
 */
export function credentialsOf(request: IncomingMessage): Credentials {
  const base = request.socket instanceof TLSSocket ? overTls(request, request.socket) : identity(request);
  const impersonate = impersonation(request.rawHeaders);
  return impersonate ? { ...base, impersonate } : base;
}

const byToken = (token: string): Identity => ({ user: '', groups: [], token });

function bearer({ headers }: IncomingMessage): string | undefined {
  return /^Bearer +(\S+) *$/i.exec(headers.authorization ?? '')?.[1];
}

/** The order of the real authenticators: a certificate before a token. */
function overTls(request: IncomingMessage, socket: TLSSocket): Identity {
  const shown = socket.getPeerX509Certificate();
  const token = bearer(request);
  if (shown && socket.authorized) {
    const { CN, O: organizations = [] } = socket.getPeerCertificate().subject as {
      readonly CN?: string;
      readonly O?: string | readonly string[];
    };
    if (CN !== undefined)
      return {
        user: CN,
        groups: [organizations].flat(),
        extra: { 'authentication.kubernetes.io/credential-id': [`X509SHA256=${shown.fingerprint256.replaceAll(':', '').toLowerCase()}`] },
      };
  }
  if (token !== undefined) return byToken(token);
  return shown && !socket.authorized ? REFUSED : ANONYMOUS;
}

function identity(request: IncomingMessage): Identity {
  if (request.headers.authorization === undefined) return identified.has(request.socket) ? ANONYMOUS : ADMIN;
  const token = bearer(request);
  if (token === undefined) return ANONYMOUS;
  identified.add(request.socket);
  return byToken(token);
}

/** `Impersonate-Extra-Scopes: view`: the rest of the name is the key, which may be written with percents. */
const EXTRA = 'impersonate-extra-';

/** Whom the Impersonate-… headers ask for; `headers` has names and values in turn, as some come several times. */
export function impersonation(headers: readonly string[]): Credentials['impersonate'] {
  if (!headers.some((name, i) => i % 2 === 0 && /^impersonate-/i.test(name))) return undefined;
  const pairs = headers.flatMap((name, i) => (i % 2 === 0 ? [[name.toLowerCase(), headers[i + 1] ?? ''] as const] : []));
  const all = (wanted: string): readonly string[] => pairs.flatMap(([name, value]) => (name === wanted ? [value] : []));
  const extras = new Set(pairs.map(([name]) => name).filter((name) => name.startsWith(EXTRA)));
  const extra = Object.fromEntries([...extras].map((name) => [decodePart(name.slice(EXTRA.length)), all(name)]));
  return { user: all('impersonate-user')[0] ?? '', uid: all('impersonate-uid')[0] ?? '', groups: all('impersonate-group'), extra };
}

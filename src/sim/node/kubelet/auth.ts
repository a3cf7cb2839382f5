// Kubelet authentication and authorization: the API server reviews the client's token, then the user's access to this node (models
// pkg/kubelet/server auth.go and its webhooks, without their caches).
import type { JsonObject } from '../../api/generated/types.ts';
import { SUBJECT_ACCESS_REVIEWS, TOKEN_REVIEWS } from '../../api/resources.ts';
import type { ApiResponse } from '../../wire/api.ts';
import { createRequest } from '../../client/requests.ts';
import type { Context } from '../../kernel/actor.ts';
import { HEALTH_PORT } from '../../wire/ports.ts';
import { plainHttpError } from '../network/api-calls.ts';
import { headerOf } from '../../net/http-text.ts';
import type { NetConnect, NetConnectResponse } from '../../wire/network.ts';
import { onHttpRequest } from './http-endpoints.ts';
import { respondWith } from './server.ts';
import type { KubeletState } from './state.ts';
import { registerHttpClient } from './http-clients.ts';

const VERBS: Readonly<Record<string, string | undefined>> = { GET: 'get', POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' };

/** Node subresources that authorize each path, most specific first. One suffices (GetRequestAttributes, KubeletFineGrainedAuthz). */
const SUBRESOURCES_BY_PATH: readonly (readonly [path: RegExp, subresources: readonly string[]])[] = [
  [/^\/(?:running)?pods(?:\/|$)/, ['pods', 'proxy']],
  [/^\/healthz(?:\/|$)/, ['healthz', 'proxy']],
  [/^\/configz(?:\/|$)/, ['configz', 'proxy']],
  [/^\/stats(?:\/|$)/, ['stats']],
  [/^\/metrics(?:\/|$)/, ['metrics']],
  [/^\/logs(?:\/|$)/, ['log']],
];
const DEFAULT_SUBRESOURCES = ['proxy'];

interface ReviewedUser {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: JsonObject;
}

/** Handles an incoming connection to a kubelet port. */
export function onConnection(state: KubeletState, message: NetConnect, ctx: Context): void {
  const { requestId, port, asked, secure = false } = message;
  const isOpen = port === HEALTH_PORT;
  if (!asked || (!isOpen && !secure)) {
    const text = asked ? plainHttpError(asked, ctx.unixUs) : '';
    const response: NetConnectResponse = { type: 'net-connect-response', requestId, outcome: 'answered', text, secure: !isOpen };
    ctx.send(ctx.from, response);
    return;
  }
  const id = registerHttpClient(state, message, asked, ctx);
  if (isOpen) {
    const { method, path } = asked;
    return onHttpRequest(state, { type: 'kubelet-http', requestId: id, method, path: path.startsWith('/healthz') ? path : '' }, ctx);
  }
  const token = headerOf(asked, 'authorization').replace(/^Bearer +/i, '');
  if (token === '') return respondWith(state, id, UNAUTHORIZED, ctx);
  const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', metadata: {}, spec: { token } };
  state.client.request(ctx, createRequest(TOKEN_REVIEWS, review, ''), { kind: 'token-review', uid: String(id) });
}

const UNAUTHORIZED = { status: 401, text: 'Unauthorized' };

export function onTokenReviewed(state: KubeletState, id: number, { body }: ApiResponse, ctx: Context): void {
  const { authenticated, user } =
    (body as { readonly status?: { readonly authenticated?: boolean; readonly user?: ReviewedUser } }).status ?? {};
  if (authenticated && user) reviewAccess(state, id, user, 0, ctx);
  else respondWith(state, id, UNAUTHORIZED, ctx);
}

/** Sends a SubjectAccessReview for the candidate subresource at `index`. */
function reviewAccess(state: KubeletState, id: number, { username = '', ...user }: ReviewedUser, index: number, ctx: Context): void {
  const asked = state.visitors.get(id)?.asked;
  if (!asked) return;
  const verb = VERBS[asked.method] ?? '';
  const needed = SUBRESOURCES_BY_PATH.find(([path]) => path.test(asked.path.split('?')[0] ?? ''))?.[1] ?? DEFAULT_SUBRESOURCES;
  const subresource = needed[index];
  if (subresource === undefined) {
    const text = `Forbidden (user=${username}, verb=${verb}, resource=nodes, subresource(s)=[${needed.join(' ')}])\n`;
    return respondWith(state, id, { status: 403, text }, ctx);
  }
  const resourceAttributes = { verb, version: 'v1', resource: 'nodes', subresource, name: state.nodeName };
  const review = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    metadata: {},
    spec: { resourceAttributes, user: username, ...user },
  };
  state.client.request(ctx, createRequest(SUBJECT_ACCESS_REVIEWS, review, ''), { kind: 'access-review', uid: `${id}/${index}` });
}

/** `which` is the request ID and the index of the reviewed subresource, joined by a slash. */
export function onAccessReviewed(state: KubeletState, which: string, { body }: ApiResponse, ctx: Context): void {
  const [id = 0, index = 0] = which.split('/').map(Number);
  const { spec, status } = body as {
    readonly spec?: ReviewedUser & { readonly user?: string };
    readonly status?: { readonly allowed?: boolean };
  };
  const asked = state.visitors.get(id)?.asked;
  if (!asked) return;
  if (status?.allowed) return onHttpRequest(state, { type: 'kubelet-http', requestId: id, method: asked.method, path: asked.path }, ctx);
  const { user: username = '', uid, groups, extra } = spec ?? {};
  reviewAccess(state, id, { username, ...(uid && { uid }), ...(groups && { groups }), ...(extra && { extra }) }, index + 1, ctx);
}

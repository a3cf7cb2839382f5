// The tokens of a pod's service account, which its volumes bring (models pkg/kubelet/token). They are asked for with the first
// container in which somebody could read them, and not renewed: the API server lets those for itself live for a year.
import type { Container, ServiceAccountTokenProjection } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { SERVICE_ACCOUNTS } from '../../api/resources.ts';
import type { ApiResponse } from '../../wire/api.ts';
import { createRequest } from '../../client/requests.ts';
import type { RequestSpec } from '../../client/requests.ts';
import type { Context } from '../../kernel/actor.ts';
import { resolveImage } from '../../../catalog/images/registry.ts';
import type { KubeletState, PodTokens, PodWorker } from './state.ts';

export const TOKEN_VOLUME = 'kube-api-access-';
/** What a volume that the API server has added asks for. */
const USUAL: Asked = { audiences: [], expirationSeconds: 3607 };
const HOUR_SECONDS = 3600;

interface Asked {
  readonly audiences: readonly string[];
  readonly expirationSeconds: number;
}
interface TokenRequest extends ApiObject {
  readonly spec: Asked;
  readonly status?: { readonly token?: string };
}
export const NO_TOKENS: PodTokens = {};

const keyOf = ({ audiences, expirationSeconds }: Asked): string => `${audiences.join(' ')} ${expirationSeconds}`;
const askedBy = ({ audience, expirationSeconds = HOUR_SECONDS }: ServiceAccountTokenProjection): Asked => ({
  audiences: audience ? [audience] : [],
  expirationSeconds,
});

/** A token that has been asked for and come; without a projection the usual one. */
export function tokenOf({ tokens }: PodWorker, projection?: ServiceAccountTokenProjection): string | undefined {
  const found = tokens[keyOf(projection ? askedBy(projection) : USUAL)];
  return typeof found === 'object' ? found.text : undefined;
}

/** Whether all that a container's volumes need is there; if not, the pod is taken up again when it comes. */
export function hasTokens(state: KubeletState, worker: PodWorker, spec: Container, ctx: Context): boolean {
  const wanted = hasReaders(state, spec) ? wantedBy(worker, spec) : NONE;
  for (const each of wanted) if (worker.tokens[keyOf(each)] === undefined) ask(state, worker, each, ctx);
  return !wanted.some((each) => worker.tokens[keyOf(each)] === 'asked');
}

const NONE: readonly Asked[] = [];

/** Of an image without any programs nobody can read a file, unless what acts for it does. */
function hasReaders({ args }: KubeletState, { image = '' }: Container): boolean {
  const found = resolveImage(image, args.options);
  return 'image' in found && (found.image.bare !== true || found.image.actor !== undefined);
}

function wantedBy({ pod }: PodWorker, { volumeMounts = [] }: Container): readonly Asked[] {
  const volumes = pod.spec?.volumes?.filter(({ name, projected }) => projected && volumeMounts.some((mount) => mount.name === name)) ?? [];
  return volumes.flatMap(({ name, projected }) =>
    name.startsWith(TOKEN_VOLUME)
      ? [USUAL]
      : (projected?.sources ?? []).flatMap(({ serviceAccountToken: token }) => (token ? [askedBy(token)] : [])),
  );
}

function ask(state: KubeletState, worker: PodWorker, spec: Asked, ctx: Context): void {
  const { name = '', namespace = '', uid = '' } = worker.pod.metadata;
  const request = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    metadata: {},
    spec: { ...spec, boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name, uid } },
  };
  worker.tokens = { ...worker.tokens, [keyOf(spec)]: 'asked' };
  state.client.request(
    ctx,
    createRequest(SERVICE_ACCOUNTS, request, namespace, 'token', worker.pod.spec?.serviceAccountName ?? 'default'),
    { kind: 'token', uid },
  );
}

export function onToken(worker: PodWorker | undefined, { body: asked }: Pick<RequestSpec, 'body'>, { body }: ApiResponse): void {
  if (worker) worker.tokens = { ...worker.tokens, [keyOf((asked as TokenRequest).spec)]: { text: (body as TokenRequest).status?.token } };
}

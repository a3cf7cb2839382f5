// The Ingresses that the admission webhook of ingress-nginx refuses: a pattern in a plain path, and a host and path that are taken.
import { imageThatRuns, pulledImage } from '#lib/catalog/images/registry.ts';
import type { ConfigMap, Container, Ingress, IngressClass, Pod, ValidatingWebhookConfiguration } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { StatusError, badRequest } from '../../api/status.ts';
import { type Attributes, getCached, listCached } from './plugin.ts';

const WEBHOOK = 'validate.nginx.ingress.kubernetes.io';
const PLAIN_PATH = /^\/[\w./-]*$/;
/** The controller checks paths by default since v1.12. */
const LENIENT_VERSION = /:v?(?:0\.|1\.(?:\d|1[01])\.)/;

interface Route {
  /** `_` for any host. */
  readonly host: string;
  readonly path: string;
  readonly pathType: string;
}

function routesOf({ spec }: Ingress): readonly Route[] {
  return (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map(({ path, pathType }) => ({ host: host || '_', path: path || '/', pathType })),
  );
}

interface Controller {
  readonly namespace: string;
  readonly container: Container;
}

function flagOf({ container }: Controller, name: string): string | undefined {
  return container.args?.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
}

function runningControllers(attributes: Attributes): readonly Controller[] {
  const running = (listCached(attributes, 'pods', '') as readonly Pod[]).filter(({ status }) => status?.phase === 'Running');
  return running.flatMap(({ metadata: { namespace = '' }, spec }) =>
    (spec?.containers ?? [])
      .filter(({ image = '' }) => pulledImage(imageThatRuns(image, attributes.server.config.options)).actor?.kind === 'ingress-nginx')
      .map((container) => ({ namespace, container })),
  );
}

/** A controller whose manifests have a webhook of their own stops checking when that is deleted, as guides often advise. */
function hasWebhook(controller: Controller, attributes: Attributes): boolean {
  if (flagOf(controller, 'validating-webhook') === undefined) return true;
  const configurations = listCached(attributes, 'validatingwebhookconfigurations.admissionregistration.k8s.io', '');
  return (configurations as readonly ValidatingWebhookConfiguration[]).some(({ webhooks }) =>
    webhooks?.some(({ name }) => name === WEBHOOK),
  );
}

function serves(controller: Controller, { metadata, spec }: Ingress, attributes: Attributes): boolean {
  const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
  if (annotated) return annotated === (flagOf(controller, 'ingress-class') ?? 'nginx');
  if (spec?.ingressClassName === undefined) return flagOf(controller, 'watch-ingress-without-class') === 'true';

  const ingressClass = getCached(attributes, 'ingressclasses.networking.k8s.io', '', spec.ingressClassName) as IngressClass | undefined;
  return ingressClass?.spec?.controller === (flagOf(controller, 'controller-class') ?? 'k8s.io/ingress-nginx');
}

function checksPaths({ namespace, container }: Controller, attributes: Attributes): boolean {
  const settings = getCached(attributes, 'configmaps', namespace, 'ingress-nginx-controller') as ConfigMap | undefined;
  const setting = settings?.data?.['strict-validate-path-type'];
  return setting === undefined ? !LENIENT_VERSION.test(container.image ?? '') : setting === 'true';
}

function patternError(ingress: Ingress): string | undefined {
  const invalid = routesOf(ingress).filter(({ path, pathType }) => pathType !== 'ImplementationSpecific' && !PLAIN_PATH.test(path));
  const errors = invalid.map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`);
  return errors.length > 0 ? `ingress contains invalid paths: ${errors.join('\n')}` : undefined;
}

const isCanary = ({ metadata }: Ingress): boolean => metadata.annotations?.['nginx.ingress.kubernetes.io/canary'] === 'true';
const hasRoute = (ingress: Ingress, { host, path }: Route): boolean =>
  routesOf(ingress).some((route) => route.host === host && route.path === path);

/** A canary may share its route with one ordinary Ingress. An Ingress keeps the routes that it already has. */
function overlapError(controller: Controller, ingress: Ingress, attributes: Attributes): string | undefined {
  const old = attributes.old as Ingress | undefined;
  const rivals = (listCached(attributes, 'ingresses.networking.k8s.io', '') as readonly Ingress[]).filter(
    (other) => keyOf(other) !== keyOf(ingress) && isCanary(other) === isCanary(ingress) && serves(controller, other, attributes),
  );

  for (const route of routesOf(ingress).filter((each) => !old || !hasRoute(old, each))) {
    const holder = rivals.find((other) => hasRoute(other, route));
    if (holder) return `host "${route.host}" and path "${route.path}" is already defined in ingress ${keyOf(holder)}`;
  }
  return undefined;
}

/** Throws StatusError if a running controller would refuse the Ingress. */
export function checkIngress(ingress: Ingress, attributes: Attributes): void {
  if (ingress.metadata.deletionTimestamp) return;
  const controller = runningControllers(attributes).find((each) => serves(each, ingress, attributes) && hasWebhook(each, attributes));
  if (!controller) return;

  const error = (checksPaths(controller, attributes) ? patternError(ingress) : undefined) ?? overlapError(controller, ingress, attributes);
  if (error !== undefined) throw new StatusError(badRequest(`admission webhook "${WEBHOOK}" denied the request: ${error}`));
}

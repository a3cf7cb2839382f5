// Decides the operator's next write for one Website. Each write comes back as a watch event, which leads to the next decision.
import type { ConfigMap, Deployment, Service } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import { controllerOf } from '../../api/meta.ts';
import type { ApiObject, GroupVersionResource } from '../../api/meta.ts';
import { CONFIG_MAPS, DEPLOYMENTS, SERVICES } from '../../api/resources.ts';
import { createRequest, patchRequest, updateRequest } from '../../client/requests.ts';
import type { RequestSpec } from '../../client/requests.ts';

export const WEBSITES: GroupVersionResource = { group: 'demo.wheelhouse.dev', version: 'v1', resource: 'websites' };
/** The ConfigMap in the operator's namespace that lists every Website. An owner reference cannot remove an entry, so a finalizer does. */
export const DIRECTORY = 'website-directory';
const FINALIZER = 'demo.wheelhouse.dev/directory';
const CONTAINER = 'web';

export interface Website extends ApiObject {
  readonly spec?: { readonly image?: string; readonly replicas?: number };
  readonly status?: object;
}

/** A Website and the related objects in the operator's cache. */
export interface Observed {
  readonly website: Website;
  readonly deployment: Deployment | undefined;
  readonly service: Service | undefined;
  readonly directory: ConfigMap | undefined;
  readonly operatorNamespace: string;
}

export interface Action {
  readonly request: RequestSpec;
  /** The line for the operator's log. */
  readonly summary: string;
}

const urlOf = ({ metadata }: Website): string => `http://${metadata.name}.${metadata.namespace}`;
const entryOf = ({ metadata }: Website): string => `${metadata.namespace}.${metadata.name}`;
const selectorOf = ({ metadata }: Website): Readonly<Record<string, string>> => ({ website: metadata.name ?? '' });

export function nextAction(observed: Observed): Action | undefined {
  const { website, deployment, service } = observed;
  const finalizers = website.metadata.finalizers ?? [];
  if (website.metadata.deletionTimestamp) {
    if (!finalizers.includes(FINALIZER)) return undefined;
    const others = finalizers.filter((each) => each !== FINALIZER);
    return syncDirectory(observed, undefined) ?? setFinalizers(website, others, 'Removed the finalizer');
  }
  if (!finalizers.includes(FINALIZER)) return setFinalizers(website, [...finalizers, FINALIZER], 'Added the finalizer');
  const foreign = [deployment, service].find((object) => object && controllerOf(object)?.uid !== website.metadata.uid);
  if (foreign)
    return syncStatus(website, { message: `${foreign.kind} ${website.metadata.name} exists and does not belong to this Website` });
  return (
    syncDeployment(observed) ??
    syncService(observed) ??
    syncDirectory(observed, urlOf(website)) ??
    syncStatus(website, { readyReplicas: deployment?.status?.readyReplicas ?? 0, url: urlOf(website) })
  );
}

function setFinalizers(website: Website, finalizers: readonly string[], summary: string): Action {
  return { request: updateRequest(WEBSITES, { ...website, metadata: { ...website.metadata, finalizers } }), summary };
}

export function syncStatus(website: Website, fields: object): Action | undefined {
  const status = { ...fields, observedGeneration: website.metadata.generation };
  if (jsonEqual(status, website.status)) return undefined;
  const updated: Website = { ...website, status };
  return { request: updateRequest(WEBSITES, updated, 'status'), summary: 'Updated the status' };
}

function createOwned(website: Website, gvr: GroupVersionResource, apiVersion: string, kind: string, spec: object): Action {
  const { name = '', namespace = '', uid = '' } = website.metadata;
  const owner = { apiVersion: website.apiVersion, kind: website.kind, name, uid, controller: true, blockOwnerDeletion: true };
  const object = { apiVersion, kind, metadata: { name, namespace, labels: selectorOf(website), ownerReferences: [owner] }, spec };
  return { request: createRequest(gvr, object, namespace), summary: `Created ${kind} ${name}` };
}

function syncDeployment({ website, deployment }: Observed): Action | undefined {
  const { name = '', namespace = '' } = website.metadata;
  const { image = '', replicas = 1 } = website.spec ?? {};
  const labels = selectorOf(website);
  const template = { metadata: { labels }, spec: { containers: [{ name: CONTAINER, image, ports: [{ containerPort: 80 }] }] } };
  if (!deployment)
    return createOwned(website, DEPLOYMENTS, 'apps/v1', 'Deployment', { replicas, selector: { matchLabels: labels }, template });
  const container = deployment.spec?.template.spec?.containers.find((each) => each.name === CONTAINER);
  if (deployment.spec?.replicas === replicas && container?.image === image) return undefined;
  const request = patchRequest(DEPLOYMENTS, namespace, name, 'strategic', { spec: { replicas, template } });
  return { request, summary: `Set Deployment ${name} to ${replicas} replicas of ${image}` };
}

function syncService({ website, service }: Observed): Action | undefined {
  const { name = '', namespace = '' } = website.metadata;
  const selector = selectorOf(website);
  const ports = [{ port: 80, targetPort: 80 }];
  if (!service) return createOwned(website, SERVICES, 'v1', 'Service', { selector, ports });
  const hasPort = service.spec?.ports?.some(({ port, targetPort }) => port === 80 && targetPort === 80) === true;
  if (hasPort && jsonEqual(service.spec?.selector, selector)) return undefined;
  const patch = Object.entries({ selector, ports }).map(([field, value]) => ({ op: 'add', path: `/spec/${field}`, value }));
  return { request: patchRequest(SERVICES, namespace, name, 'json', patch), summary: `Restored the selector and port of Service ${name}` };
}

/** Sets the Website's entry in the directory, or removes it if `url` is undefined. */
function syncDirectory({ website, directory, operatorNamespace }: Observed, url: string | undefined): Action | undefined {
  const entry = entryOf(website);
  if (directory?.data?.[entry] === url) return undefined;
  const data = { [entry]: url ?? null };
  const request = directory
    ? patchRequest(CONFIG_MAPS, operatorNamespace, DIRECTORY, 'merge', { data })
    : createRequest(CONFIG_MAPS, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: DIRECTORY }, data }, operatorNamespace);
  return { request, summary: url === undefined ? 'Removed the directory entry' : 'Added the directory entry' };
}

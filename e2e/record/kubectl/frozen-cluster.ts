// Writes the frozen cluster's objects straight into etcd. Creating them through the API would replace their UIDs, times and statuses.
import type { Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { byKind } from '#sim/api/kinds/index.ts';
import type { ShiftedClock } from './clock.ts';

/** The resources whose folder in etcd is not their plural. */
const ETCD_FOLDERS: Readonly<Record<string, string>> = {
  apiservices: 'apiregistration.k8s.io/apiservices',
  customresourcedefinitions: 'apiextensions.k8s.io/customresourcedefinitions',
  endpoints: 'services/endpoints',
  ingresses: 'ingress',
  nodes: 'minions',
  replicationcontrollers: 'controllers',
  services: 'services/specs',
};

interface Definition {
  readonly spec: { readonly group: string; readonly names: { readonly kind: string; readonly plural: string } };
}

interface Resource {
  readonly plural: string;
  readonly etcdFolder: string;
}

function resourceOf({ apiVersion, kind }: ApiObject, objects: readonly ApiObject[]): Resource {
  const builtIn = byKind(apiVersion, kind);
  if (builtIn) return { plural: builtIn.plural, etcdFolder: ETCD_FOLDERS[builtIn.plural] ?? builtIn.plural };

  const definitions = objects.filter((object) => object.kind === 'CustomResourceDefinition') as readonly unknown[] as readonly Definition[];
  const spec = definitions.find((definition) => definition.spec.names.kind === kind)?.spec;
  if (!spec) throw new Error(`The frozen cluster has an object of the unknown kind ${kind}.`);
  return { plural: spec.names.plural, etcdFolder: `${spec.group}/${spec.names.plural}` };
}

/** Returns etcd's revision after the write. */
async function put(etcdUrl: string, key: string, value: string): Promise<number> {
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  const response = await fetch(`${etcdUrl}/v3/kv/put`, {
    method: 'POST',
    body: JSON.stringify({ key: base64(key), value: base64(value) }),
  });
  if (!response.ok) throw new Error(`etcd refused ${key}: ${await response.text()}`);
  const { header } = (await response.json()) as { readonly header: { readonly revision: string } };
  return Number(header.revision);
}

const NODE_PORTS = { first: 30_000, last: 32_767 };

/** The API server keeps a bitmap of the node ports in use. Without it, it would add a warning event to each Service that has one. */
function nodePortAllocation(objects: readonly ApiObject[]): object {
  const ports = (objects.filter(({ kind }) => kind === 'Service') as readonly Service[])
    .flatMap(({ spec }) => [spec?.healthCheckNodePort, ...(spec?.ports ?? []).map(({ nodePort }) => nodePort)])
    .filter((port) => port !== undefined);
  const bitmap = ports.reduce((bits, port) => bits | (1n << BigInt(port - NODE_PORTS.first)), 0n).toString(16);
  const data = Buffer.from(bitmap.length % 2 === 0 ? bitmap : `0${bitmap}`, 'hex').toString('base64');
  return { apiVersion: 'v1', kind: 'RangeAllocation', range: `${NODE_PORTS.first}-${NODE_PORTS.last}`, data };
}

const revisionOf = (object: ApiObject): number => Number(object.metadata.resourceVersion);

export async function writeObjects(etcdUrl: string, objects: readonly ApiObject[], clock: ShiftedClock): Promise<void> {
  let revision = await put(etcdUrl, '/registry/ranges/servicenodeports', JSON.stringify(nodePortAllocation(objects)));

  for (const object of objects.toSorted((a, b) => revisionOf(a) - revisionOf(b))) {
    // An object's resource version is the revision of its write, so other writes fill the gaps.
    while (revision < revisionOf(object) - 1) revision = await put(etcdUrl, '/filler', '');

    const { resourceVersion: _, ...metadata } = object.metadata;
    const key = ['/registry', resourceOf(object, objects).etcdFolder, metadata.namespace, metadata.name].filter(Boolean).join('/');
    revision = await put(etcdUrl, key, clock.moveForward(JSON.stringify({ ...object, metadata })));
  }
}

/** Fails unless the API server lists every object. A release may store a resource under another key, or no longer serve its version. */
export async function checkObjects(apiUrl: string, objects: readonly ApiObject[]): Promise<void> {
  const listPath = (object: ApiObject): string =>
    `/${object.apiVersion === 'v1' ? 'api' : 'apis'}/${object.apiVersion}/${resourceOf(object, objects).plural}`;

  const served = new Set<string | undefined>();
  for (const path of new Set(objects.map(listPath))) {
    const response = await fetch(apiUrl + path);
    const { items = [] } = response.ok ? ((await response.json()) as { readonly items?: readonly ApiObject[] }) : {};
    for (const item of items) served.add(item.metadata.uid);
  }

  const missing = objects.filter(({ metadata }) => !served.has(metadata.uid)).map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  if (missing.length > 0) throw new Error(`The API server does not serve these objects of the frozen cluster: ${missing.join(', ')}.`);
}

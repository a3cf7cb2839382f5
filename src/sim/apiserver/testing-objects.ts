// Fixtures for API server tests: small objects, and a cluster in which pods can be created.
import { allKinds } from '../api/kinds/index.ts';
import type { ConfigMap, Pod } from '../api/generated/types.ts';
import type { ApiObject, GroupVersionResource } from '../api/meta.ts';
import { createRequest, listRequest } from '../client/requests.ts';
import { TestWorld } from './testing.ts';

export const configMap = (name: string, more: Partial<ConfigMap['metadata']> = {}): ConfigMap => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...more },
  data: { k: 'v' },
});
export const pod = (name: string, nodeName?: string, more: Partial<Pod['metadata']> = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...more },
  spec: { containers: [{ name: 'app', image: 'nginx:1.29' }], ...(nodeName === undefined ? {} : { nodeName }) },
});
export const withData = (object: ConfigMap, k: string): ConfigMap => ({ ...object, data: { k } });
export const listOf = (gvr: GroupVersionResource, options = {}) => listRequest(gvr, 'default', options);
export interface List {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string; readonly remainingItemCount?: number };
  readonly items: readonly ApiObject[];
}

/** A test cluster whose default namespace already has its default ServiceAccount. */
export function newWorld(): TestWorld {
  const world = new TestWorld(allKinds);
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };
  world.must(createRequest({ group: '', version: 'v1', resource: 'serviceaccounts' }, account, 'default'));
  return world;
}

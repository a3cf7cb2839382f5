// Updates caches, routes and discovery so that custom resources are served while their CRDs are established.
import { isEstablished } from '../../api/custom/internal.ts';
import { customResources } from '../../api/custom/lazy-modules.ts';
import type { CustomResourceDefinition } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import type { Kind } from '../../api/kind.ts';
import { apiVersionOf } from '../../api/meta.ts';
import type { EtcdCancelWatch } from '../../wire/etcd.ts';
import type { Context } from '../../kernel/actor.ts';
import { fill } from '../caches.ts';
import { Scheme } from '../scheme.ts';
import type { Resource } from '../scheme.ts';
import type { KnownDefinition, Server } from '../server.ts';
import { closeWatch } from '../storage/watch.ts';
import { WatchCache } from '../watch-cache.ts';
import { definitionsOf } from './lookup.ts';

/** Updates the served resources to match the current CRDs. */
export function refreshDefinitions(server: Server, ctx: Context): void {
  const known = new Map<string, KnownDefinition>();
  const kinds: Kind[] = [];
  for (const definition of definitionsOf(server)) {
    if (!isEstablished(definition)) continue;
    const { uid = '' } = definition.metadata;
    const before = server.definitions.get(uid);
    const now =
      before && isSame(before.definition, definition) ? before : { definition, kinds: customResources.get().customKinds(definition) };
    known.set(uid, now);
    kinds.push(...now.kinds);
  }
  server.definitions = known;
  const { scheme } = server;
  if (kinds.length === scheme.custom.length && kinds.every((kind, i) => kind === scheme.custom[i])) return;
  server.scheme = new Scheme(scheme.builtIn, kinds);
  adaptCaches(server, ctx);
}

function isSame(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  return jsonEqual(a.spec, b.spec) && jsonEqual(a.status?.acceptedNames, b.status?.acceptedNames);
}

/** A changed CRD gets a new cache, because its objects may be read differently now and watchers must relist. */
function adaptCaches(server: Server, ctx: Context): void {
  const caches = new Map([...server.caches].filter(([, { resource }]) => !resource.custom));
  const fresh: string[] = [];
  for (const resource of server.scheme.resources) {
    if (!isStorage(resource)) continue;
    const before = server.caches.get(resource.prefix);
    if (before?.resource.kind === resource.kind) caches.set(resource.prefix, before);
    else {
      caches.set(resource.prefix, new WatchCache(resource));
      fresh.push(resource.prefix);
    }
  }
  const gone = [...server.caches].filter(([prefix, cache]) => caches.get(prefix) !== cache).map(([prefix]) => prefix);
  for (const prefix of gone) stopServing(server, prefix, ctx);
  server.caches = caches;
  for (const prefix of fresh) fill(server, prefix, ctx);
}

/** Whether a resource is the version in which custom resources are stored. */
function isStorage({ custom, kind }: Resource): boolean {
  return custom && kind.storedAs?.apiVersion === apiVersionOf(kind.group, kind.version);
}

function stopServing(server: Server, prefix: string, ctx: Context): void {
  for (const { prefix: watched, watcher } of server.watches.values()) {
    if (watched === prefix) closeWatch(server, watcher.client, watcher.requestId, true, ctx);
  }
  for (const [id, { pending }] of server.pending) if (pending.step === 'fill' && pending.prefix === prefix) server.pending.delete(id);
  for (const [watchId, watch] of server.etcdWatches) {
    if (watch.prefix !== prefix) continue;
    server.etcdWatches.delete(watchId);
    const cancel: EtcdCancelWatch = { type: 'etcd-cancel-watch', watchId };
    ctx.send(server.etcd.at, cancel);
  }
}

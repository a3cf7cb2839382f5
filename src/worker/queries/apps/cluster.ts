// The stored objects at the playhead, indexed for the queries of the Apps view.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { Named, Phrase } from '#protocol/index.ts';
import type { CronJob, Deployment, PodTemplateSpec } from '#sim/api/generated/types.ts';
import { type ApiObject, controllerOf } from '#sim/api/meta.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import type { MessageId } from '#sim/kernel/actor.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { ApiRequest, ApiResponse } from '#sim/wire/api.ts';
import { findCausingRequest } from '../../reading/causing-request.ts';
import { isBuiltIn } from '../../reading/object-summary.ts';
import { type PictureKind, builtInKindOf, kindAt } from '../../reading/picture-kinds.ts';
import type { Picture } from '../../reading/picture.ts';

export interface Stored {
  readonly key: string;
  readonly object: ApiObject;
  readonly kind: PictureKind;
  /** The etcd revision that created it. */
  readonly order: number;
}

export class Cluster {
  readonly kernel: Kernel;
  readonly unixUs: number;
  /** Sorted by creation. */
  readonly all: readonly Stored[];
  private readonly byName = new Map<string, Stored>();
  private readonly byUid = new Map<string, Stored>();
  private readonly byKind = new Map<string, Stored[]>();
  private readonly byOwner = new Map<string, Stored[]>();

  constructor(kernel: Kernel, picture: Picture) {
    this.kernel = kernel;
    this.unixUs = kernel.config.epochUs + kernel.nowUs;
    const store = etcdIn(kernel)?.store;
    const all = [...picture.keys()].flatMap((key): Stored[] => {
      const kv = store?.get(picture.etcdKeyOf(key) ?? '');
      const kind = store && kv && kindAt(kv, store);
      return kv && kind ? [{ key, object: kv.value, kind, order: kv.createRevision }] : [];
    });
    this.all = all.sort((a, b) => a.order - b.order);
    for (const stored of this.all) {
      const { kind, metadata } = stored.object;
      const name = `${kind}/${metadata.namespace ?? ''}/${metadata.name}`;
      // A reference means the built-in object, if a custom resource has the same kind and name.
      if (builtInKindOf(stored.object) || !this.byName.has(name)) this.byName.set(name, stored);
      this.byUid.set(metadata.uid ?? '', stored);
      if (builtInKindOf(stored.object)) append(this.byKind, kind, stored);
      for (const { uid } of metadata.ownerReferences ?? []) append(this.byOwner, uid, stored);
    }
  }

  find(kind: string, namespace: string, name: string): Stored | undefined {
    return this.byName.get(`${kind}/${namespace}/${name}`);
  }

  /** Lists the objects of a built-in kind. */
  list(kind: string): readonly Stored[] {
    return this.byKind.get(kind) ?? [];
  }

  dependents({ object }: Stored): readonly Stored[] {
    return this.byOwner.get(object.metadata.uid ?? '') ?? [];
  }

  controller({ object }: Stored): Stored | undefined {
    const owner = controllerOf(object);
    return owner && this.byUid.get(owner.uid);
  }
}

function append(map: Map<string, Stored[]>, key: string, stored: Stored): void {
  const list = map.get(key);
  if (list) list.push(stored);
  else map.set(key, [stored]);
}

export function isSystem({ object }: Stored): boolean {
  return isSystemNamespace(object.metadata.namespace ?? '') || isBuiltIn(object);
}

/** Lists the objects of some built-in kinds, oldest first. */
export function userObjects(cluster: Cluster, showSystem: boolean, ...kinds: readonly string[]): readonly Stored[] {
  return kinds
    .flatMap((kind) => cluster.list(kind))
    .filter((stored) => showSystem || !isSystem(stored))
    .sort((a, b) => a.order - b.order);
}

/** Names an object, or the placeholder for one that does not exist. */
export function namedOf(stored: Stored | undefined, kind = '', namespace = '', name = ''): Named {
  if (!stored) return { key: `missing:${kind}/${namespace}/${name}`, kind, namespace, name, missing: true };
  const { metadata } = stored.object;
  return { key: stored.key, kind: stored.object.kind, namespace: metadata.namespace ?? '', name: metadata.name ?? '' };
}

/** How many messages before the playhead are searched for a request. */
const REQUEST_WINDOW = 20_000;

/** Returns what `read` makes of the latest answered API request that it accepts. */
export function latestRequest<T>(
  kernel: Kernel,
  read: (request: ApiRequest, response: ApiResponse, client: string, id: MessageId) => T | undefined,
): T | undefined {
  for (let id = kernel.lastId; id > Math.max(0, kernel.lastId - REQUEST_WINDOW); id--) {
    const response = kernel.trace.bodyOf(id)?.type === 'api-response' ? kernel.trace.get(id) : undefined;
    const request = response && findCausingRequest(kernel, response, 'api-request');
    const found = request && read(request.body, response.body as ApiResponse, kernel.actorId(request.from), request.id);
    if (found !== undefined) return found;
  }
  return undefined;
}

const TEMPLATE_KINDS = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet', 'Job']);

/** Returns the pod template of a built-in workload. */
export function templateOf(object: ApiObject): PodTemplateSpec | undefined {
  if (!builtInKindOf(object)) return undefined;
  if (object.kind === 'CronJob') return (object as CronJob).spec.jobTemplate.spec?.template;
  return TEMPLATE_KINDS.has(object.kind) ? (object as Deployment).spec?.template : undefined;
}

export function phrase(code: Phrase['code'], params: Phrase['params'] = {}): Phrase {
  return { code, params };
}

/** Joins words that need no translation. */
export function text(...parts: readonly (string | number | undefined)[]): Phrase {
  return phrase('text', { text: parts.filter((part) => part !== undefined).join(' · ') });
}

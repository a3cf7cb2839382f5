// Holds a real cluster's objects in the etcd store of a world that never runs, so that the views' own queries can read them.
import '#worker/all-modules.ts';
import { by } from '#lib/base/order.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { Answer, AppsAnswer, Named, SettingsAnswer, PictureChange, Query } from '#protocol/index.ts';
import { type ApiObject, withMeta } from '#sim/api/meta.ts';
import type { EtcdState } from '#sim/etcd/state.ts';
import { Session } from '#sim/session.ts';
import { CLUSTER, ETCD } from '#sim/wire/actors.ts';
import type { Operation } from '#sim/wire/etcd.ts';
import { createWorld } from '#sim/world.ts';
import { Picture } from '#worker/reading/picture.ts';
import { answer } from '#worker/queries/index.ts';
import { redactSecret } from '#worker/queries/real-cluster/redact.ts';
import type { WatchedResource } from './resources.ts';

const HIDDEN_VALUE = '(hidden)';
/** The rollout chart draws from the history, which is discarded after this many changes. */
const HISTORY_REVISIONS = 20_000;

function keyOf({ prefix }: WatchedResource, { metadata: { namespace, name } }: ApiObject): string {
  return `${prefix}${namespace ? `${namespace}/` : ''}${name}`;
}

/** Adds the type, which list items omit, and removes Secret values. Only the managers' names remain of `managedFields`. */
function sanitize({ apiVersion, kind }: WatchedResource, item: ApiObject): ApiObject {
  const object = { ...item, apiVersion, kind };
  if (apiVersion === 'v1' && kind === 'Secret') return redactSecret(object, HIDDEN_VALUE);
  const managedFields = item.metadata.managedFields?.map(({ manager }) => ({ manager }));
  return managedFields ? withMeta(object, { managedFields }) : object;
}

/** Keeps what the cluster itself reports. A cause may rest on objects that could not be listed, or on simulated components. */
function reportedOnly(findings: readonly Finding[]): readonly Finding[] {
  return findings
    .filter(({ symptom }) => symptom && symptom.code !== 'ingressUntaken' && symptom.code !== 'missingRole')
    .map((finding) => ({ ...finding, cause: undefined, verdict: finding.verdict === 'note' ? 'note' : 'problem' }));
}

export class ClusterMirror {
  private readonly session = new Session(createWorld({ seed: 1, epochUs: 0 }));
  private readonly etcd: EtcdState;
  private readonly picture = new Picture();
  /** The real resource version by etcd key. The store stamps objects with its own revisions. */
  private readonly versions = new Map<string, string | undefined>();
  /** The revision of the last list. Objects that arrived in a list are not changes to chart. */
  private listedRevision = 0;

  constructor() {
    const { kernel } = this.session;
    for (const actor of [ETCD, CLUSTER]) kernel.spawn(actor, undefined, 0);
    this.etcd = kernel.stateOf(ETCD) as EtcdState;
  }

  put(resource: WatchedResource, item: ApiObject): void {
    const key = keyOf(resource, item);
    const { resourceVersion } = item.metadata;
    if (resourceVersion !== undefined && this.versions.get(key) === resourceVersion) return;
    this.versions.set(key, resourceVersion);
    this.commit({ op: 'put', key, value: sanitize(resource, item) });
  }

  remove(resource: WatchedResource, item: ApiObject): void {
    const key = keyOf(resource, item);
    this.versions.delete(key);
    this.commit({ op: 'delete', key });
  }

  /** Stores the oldest object first, because the Apps view orders its cards by creation. */
  replace(resource: WatchedResource, items: readonly ApiObject[]): void {
    const before = this.etcd.store.revision;
    const keys = new Set(items.map((item) => keyOf(resource, item)));
    for (const old of this.list(resource)) if (!keys.has(keyOf(resource, old))) this.remove(resource, old);
    for (const item of items.toSorted(by(({ metadata }) => metadata.creationTimestamp ?? ''))) this.put(resource, item);
    if (this.etcd.store.revision > before) this.listedRevision = this.etcd.store.revision;
  }

  list({ prefix }: WatchedResource): readonly ApiObject[] {
    return this.etcd.store.range(prefix, `${prefix}\uffff`, 0, 0).kvs.map(({ value }) => value);
  }

  get objectCount(): number {
    return this.versions.size;
  }

  /** Summarises the changes since the last call. */
  takeChange(): PictureChange {
    const change = this.summarise(this.picture);
    const { store } = this.etcd;
    store.compact(Math.max(this.listedRevision, store.revision - HISTORY_REVISIONS));
    return change;
  }

  /** Summarises every object, for a page that has just connected. */
  fullPicture(): PictureChange {
    return this.summarise(new Picture());
  }

  /** Answers the queries that need only objects. `unknownKinds` could not be listed, so a reference to one is not reported as broken. */
  answer(query: Query, unknownKinds: ReadonlySet<string>): Answer | undefined {
    // A release is kept in Secrets, whose data is never read from a real cluster.
    if (query.type === 'releases') return { type: 'releases', releases: [] };
    if (!['object', 'diagnosis', 'apps', 'appSettings', 'appLabels', 'appRoles', 'cluster', 'rollout', 'traffic'].includes(query.type))
      return undefined;
    const nowUs = Date.now() * 1000;
    if (query.type === 'traffic') return { type: 'traffic', nowUs, visitors: [], browser: undefined, sources: [], pods: [] };
    this.session.kernel.nowUs = nowUs;
    const asked = query.type === 'appSettings' ? { ...query, reveal: false } : { ...query, isUnderWay: true };
    const found = answer(this.session, this.picture, asked as Parameters<typeof answer>[2]);
    const unsure = <T extends Named>(named: T): T => (unknownKinds.has(named.kind) ? { ...named, missing: false } : named);
    if (found.type === 'apps') return readOnlyGraph(found, unknownKinds);
    if (found.type === 'appSettings') return withoutUnknownSources(found, unknownKinds);
    if (found.type === 'appRoles') return { ...found, subjects: found.subjects.map(unsure), roles: found.roles.map(unsure) };
    if (found.type === 'diagnosis') return { ...found, images: [], findings: reportedOnly(found.findings) };
    if (found.type !== 'object' || !found.object) return found;
    const resourceVersion = this.versions.get(this.picture.etcdKeyOf(found.key) ?? '');
    return { ...found, object: withMeta(found.object, { resourceVersion, managedFields: undefined }) };
  }

  private summarise(picture: Picture): PictureChange {
    return picture.change(
      this.etcd,
      Date.now(),
      () => ({ up: true, stopped: [] }),
      () => ({ standIn: false }),
    );
  }

  private commit(operation: Operation): void {
    this.etcd.store.txn({ type: 'etcd-txn', requestId: 0, compares: [], success: [operation], failure: [] });
  }
}

function readOnlyGraph(graph: AppsAnswer, unknownKinds: ReadonlySet<string>): AppsAnswer {
  const dropped = new Set(graph.objects.filter(({ missing, kind }) => missing && unknownKinds.has(kind)).map(({ key }) => key));
  return {
    ...graph,
    objects: graph.objects
      .filter(({ key }) => !dropped.has(key))
      .map((object) => (object.role === 'pod' ? object : { ...object, acceptsVisitors: false, isReadOnly: true })),
    links: graph.links.filter(({ to }) => !dropped.has(to)),
  };
}

function withoutUnknownSources(settings: SettingsAnswer, unknownKinds: ReadonlySet<string>): SettingsAnswer {
  const sources = settings.sources.filter(({ missing, kind }) => !missing || !unknownKinds.has(kind));
  const kept = new Set(sources.map(({ key }) => key));
  const pods = settings.pods.map((pod) => ({
    ...pod,
    groups: pod.groups
      .map((group) => ({ ...group, copies: group.copies.filter(({ source }) => kept.has(source)) }))
      .filter(({ copies }) => copies.length > 0),
  }));
  return { ...settings, sources, pods: pods.filter(({ groups }) => groups.length > 0) };
}

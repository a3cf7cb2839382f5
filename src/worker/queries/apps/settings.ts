// Compares the keys of ConfigMaps and Secrets with the variables and files that running containers really have.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CopyGroup, SettingCopy, SettingsAnswer, SettingsSource } from '#protocol/index.ts';
import type { ConfigMap, Container, Pod, VolumeMount } from '#sim/api/generated/types.ts';
import { dataOf } from '#sim/node/kubelet/environment.ts';
import { referencesOf } from '#sim/node/kubelet/volume-files.ts';
import type { ContainerRecord, RuntimeState } from '#sim/node/runtime/state.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import { type Cluster, namedOf, userObjects } from './cluster.ts';
import { runningContainers } from '../../reading/ports.ts';

const MAX_PODS = 8;
const MAX_ALIKE_PODS = 12;
const MAX_SOURCES = 12;
const MAX_ENTRIES = 8;
const MAX_VALUE_LENGTH = 20;

type Values = Readonly<Record<string, string>>;

/** A reference from a container to one key, or to all keys if `entry` is absent. */
export interface SettingUse {
  readonly kind: string;
  readonly source: string;
  readonly entry?: string;
  /** The name of the variable or file, or else the prefix of all names. */
  readonly name: string;
  readonly optional: boolean | undefined;
}

/** The values that a container has had under a name, if any. */
type History = (name: string) => readonly (string | undefined)[];

function shorten(value: string): string {
  const line = value.trim().replaceAll(/\s+/g, ' ');
  return line.length > MAX_VALUE_LENGTH ? `${line.slice(0, MAX_VALUE_LENGTH - 1)}…` : line;
}

function variableUses({ env = [], envFrom = [] }: Container): readonly SettingUse[] {
  const whole = envFrom.flatMap(({ prefix = '', configMapRef, secretRef }): SettingUse[] => {
    const { name, optional } = configMapRef ?? secretRef ?? {};
    return name ? [{ kind: configMapRef ? 'ConfigMap' : 'Secret', source: name, name: prefix, optional }] : [];
  });
  const single = env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }): SettingUse[] => {
    const { name: source, key = '', optional } = configMapKeyRef ?? secretKeyRef ?? {};
    return source ? [{ kind: configMapKeyRef ? 'ConfigMap' : 'Secret', source, entry: key, name, optional }] : [];
  });
  return [...whole, ...single];
}

function fileUses({ spec }: Pod, mount: VolumeMount): readonly SettingUse[] {
  const volume = spec?.volumes?.find(({ name }) => name === mount.name);
  return (volume ? referencesOf(volume) : []).flatMap(({ gvr, name: source, items, optional }): SettingUse[] => {
    const use = { kind: gvr.resource === 'secrets' ? 'Secret' : 'ConfigMap', source, optional };
    return items?.map(({ key, path }) => ({ ...use, entry: key, name: path })) ?? [{ ...use, name: '' }];
  });
}

export function settingUses(pod: Pod): readonly SettingUse[] {
  const containers = pod.spec?.containers ?? [];
  return containers.flatMap((spec) => [...variableUses(spec), ...(spec.volumeMounts ?? []).flatMap((mount) => fileUses(pod, mount))]);
}

class SettingsReader {
  private readonly cluster: Cluster;
  private readonly reveal: boolean;
  private readonly data = new Map<string, Values>();
  readonly sources = new Map<string, SettingsSource>();

  constructor(cluster: Cluster, reveal: boolean) {
    this.cluster = cluster;
    this.reveal = reveal;
  }

  /** Adds a source to the picture. Returns its key. */
  addSource(kind: string, namespace: string, name: string): string {
    const stored = this.cluster.find(kind, namespace, name);
    const named = namedOf(stored, kind, namespace, name);
    if (this.sources.has(named.key)) return named.key;
    const data = stored ? dataOf(stored.object as ConfigMap) : {};
    const entries = Object.entries(data).map(([entry, value]) => ({ name: entry, ...this.shown(kind, value) }));
    this.data.set(named.key, data);
    this.sources.set(named.key, { ...named, entries, moreEntries: 0 });
    return named.key;
  }

  groupsOf(pod: Pod): readonly CopyGroup[] {
    const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
    let running: readonly ContainerRecord[] | undefined;
    return containers.flatMap((spec): CopyGroup[] => {
      const record = (): ContainerRecord | undefined =>
        (running ??= runningContainers(this.cluster.kernel, pod)).find(({ container }) => container.name === spec.name);
      const container = containers.length > 1 ? spec.name : '';
      const literals = new Set(spec.env?.filter(({ valueFrom }) => !valueFrom?.configMapKeyRef && !valueFrom?.secretKeyRef).map(nameOf));
      const variables = this.copiesOf(pod, variableUses(spec), () => variableHistory(record()));
      const mounts = (spec.volumeMounts ?? []).map((mount): CopyGroup => {
        const { subPath = '', mountPath: path } = mount;
        const copies = this.copiesOf(pod, fileUses(pod, mount), () => this.fileHistory(pod, mount, record()));
        if (subPath === '') return { form: 'files', container, path, copies };
        return { form: 'subPath', container, path, copies: copies.filter(({ name }) => `${name}/`.startsWith(`${subPath}/`)) };
      });
      const groups: CopyGroup[] = [
        { form: 'variables', container, path: '', copies: variables.filter(({ name }) => !literals.has(name)) },
        ...mounts,
      ];
      return groups.filter(({ copies }) => copies.length > 0);
    });
  }

  private shown(kind: string, value: string | undefined): { readonly value?: string } {
    return value === undefined || (kind === 'Secret' && !this.reveal) ? {} : { value: shorten(value) };
  }

  private fileHistory(pod: Pod, { name, mountPath }: VolumeMount, record: ContainerRecord | undefined): History | undefined {
    const path = mountPath.replace(/(?<=.)\/+$/, '');
    const mount = record?.config.mounts.find(({ containerPath }) => containerPath === path);
    if (!record || !mount) return undefined;
    const runtime = this.cluster.kernel.stateOf(runtimeId(pod.spec?.nodeName ?? '')) as RuntimeState;
    const events = mount.subPath === '' ? (runtime.volumes.get(`${pod.metadata.uid}/${name}`) ?? []) : mount.files;
    return (file) => events.filter((event) => event.path === file).map(({ content }) => content);
  }

  /** A later use replaces an earlier one of the same name, as in the kubelet. */
  private copiesOf(pod: Pod, uses: readonly SettingUse[], read: () => History | undefined): readonly SettingCopy[] {
    const history = uses.length > 0 ? read() : undefined;
    const copies = new Map<string, SettingCopy>();
    for (const { kind, source: sourceName, entry: only, name: target, optional } of uses) {
      const namespace = pod.metadata.namespace ?? '';
      if (optional && !this.cluster.find(kind, namespace, sourceName)) continue;
      const source = this.addSource(kind, namespace, sourceName);
      const data = this.data.get(source) ?? {};
      const all = this.sources.get(source)?.missing ? ['*'] : Object.keys(data);
      for (const entry of only === undefined ? all : [only]) {
        const name = only === undefined ? `${target}${entry}` : target;
        const wanted = Object.hasOwn(data, entry) ? data[entry] : undefined;
        const values = history?.(name);
        if (optional && wanted === undefined && values?.at(-1) === undefined) continue;
        copies.set(name, { name, source, entry, state: stateOf(wanted, values), ...this.shown(kind, values?.at(-1)) });
      }
    }
    return [...copies.values()];
  }
}

const nameOf = ({ name }: { readonly name: string }): string => name;

function variableHistory(record: ContainerRecord | undefined): History | undefined {
  return record && ((name) => [record.config.env.find((each) => each.name === name)?.value]);
}

function stateOf(wanted: string | undefined, values: ReturnType<History> | undefined): SettingCopy['state'] {
  if (wanted === undefined && values?.at(-1) === undefined) return 'missing';
  if (!values) return 'unknown';
  if (values.at(-1) !== wanted) return 'stale';
  return values.length > 1 ? 'updated' : 'current';
}

/** Keeps the first few items, and after them those that must be seen. */
const firstAnd = <T>(items: readonly T[], isNotable: (item: T) => boolean): readonly T[] =>
  items.filter((item, index) => index < MAX_ENTRIES || isNotable(item)).slice(0, 2 * MAX_ENTRIES);

export function settingsAnswer(cluster: Cluster, showSystem: boolean, reveal: boolean): SettingsAnswer {
  const reader = new SettingsReader(cluster, reveal);
  for (const { object } of userObjects(cluster, showSystem, 'ConfigMap', 'Secret'))
    reader.addSource(object.kind, object.metadata.namespace ?? '', object.metadata.name ?? '');
  const alike = new Map<string, SettingsAnswer['pods'][number]>();
  for (const { key, object } of userObjects(cluster, showSystem, 'Pod')) {
    const groups = reader.groupsOf(object as Pod);
    const id = `${workloadOf(object)} ${JSON.stringify(groups)}`;
    const first = alike.get(id);
    const keys = [...(first?.keys ?? []), key].slice(0, MAX_ALIKE_PODS);
    if (groups.length > 0) alike.set(id, { key: first?.key ?? key, keys, count: (first?.count ?? 0) + 1, groups });
  }
  const pods = [...alike.values()]
    .slice(0, MAX_PODS)
    .map((pod) => ({
      ...pod,
      groups: pod.groups.map((group) => ({
        ...group,
        copies: firstAnd(group.copies, ({ state }) => state === 'stale' || state === 'missing'),
      })),
    }));
  const copies = pods.flatMap(({ groups }) => groups.flatMap((group) => group.copies));
  const sources = [...reader.sources.values()]
    .filter(({ key }, index) => index < MAX_SOURCES || copies.some(({ source }) => source === key))
    .map((source) => {
      const entries = firstAnd(source.entries, ({ name }) => copies.some((copy) => copy.source === source.key && copy.entry === name));
      return { ...source, entries, moreEntries: source.entries.length - entries.length };
    });
  return { type: 'appSettings', sources, pods, more: reader.sources.size - sources.length + alike.size - pods.length };
}

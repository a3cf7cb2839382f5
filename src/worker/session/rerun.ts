// Runs a session whose values have been replaced, and gives its commands the names that the objects then have.
import { groupBy } from '#lib/base/group-by.ts';
import { mapStrings, withRenames } from '#lib/base/map-strings.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { Command, GeneratedObject, RerunAnswer, RerunQuery, SavedSession, Update, UserInput, WorldConfig } from '#protocol/index.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';

/** The class that runs a session. */
type HostClass = new (config: WorldConfig) => {
  readonly kernel: Kernel;
  restore(saved: SavedSession, onProgress: undefined, adapt: (input: UserInput) => UserInput): unknown;
  handle(command: Extract<Command, { readonly type: 'seek' }>): unknown;
  save(): SavedSession;
  fullUpdate(): Update;
};

/** Owners come before their pods. */
const FOLDERS = ['secrets', 'configmaps', 'controllerrevisions', 'replicasets', 'pods'];
/** The time that the last command gets to take effect. */
const SETTLING_US = 45 * SECOND_US;

function podFacts(pod: Pod): Partial<GeneratedObject> {
  const { metadata, spec, status } = pod;
  const hasRestarted = status?.containerStatuses?.some(({ restartCount }) => restartCount > 0) === true;
  // A container in a restart loop is ready for a moment at each start.
  const state = [status?.phase, hasRestarted ? 'restarted' : isPodReady(pod), metadata.deletionTimestamp !== undefined].join();
  return { owner: metadata.ownerReferences?.[0]?.name, node: spec?.nodeName, address: status?.podIP, state };
}

function objectsIn(kernel: Kernel): readonly GeneratedObject[] {
  return FOLDERS.flatMap((folder) => {
    const stored = etcdIn(kernel)?.store.range(`/registry/${folder}/`, `/registry/${folder}0`, 0, 0).kvs ?? [];
    return stored
      .toSorted((a, b) => a.createRevision - b.createRevision)
      .map(({ value }) => {
        const { name = '', namespace = '' } = value.metadata;
        return { kind: folder, namespace, name, ...(folder === 'pods' && podFacts(value as Pod)) };
      });
  });
}

const withoutLastPart = (name: string): string => name.replace(/-[^-]*$/, '');
const idOf = ({ kind, namespace }: GeneratedObject, name: string): string => `${kind}/${namespace}/${name}`;

/** Pairs the objects of two runs: `web-7b4bff6c65` with `web-5d9f8c7b44`, and then the pods of the two. */
class Renames {
  readonly names: Record<string, string> = {};

  learn(before: readonly GeneratedObject[], now: readonly GeneratedObject[]): void {
    for (const [kind, olds] of groupBy(before, (object) => object.kind)) {
      const unpaired = new Map(now.flatMap((object) => (object.kind === kind ? [[idOf(object, object.name), object]] : [])));
      const take = (old: GeneratedObject, found: GeneratedObject | undefined): boolean => {
        if (found) this.pair(old, found);
        return found !== undefined && unpaired.delete(idOf(found, found.name));
      };
      const unknown = olds.filter((old) => !take(old, unpaired.get(idOf(old, this.nameOf(old.name)))));

      const families = groupBy([...unpaired.values()], (object) => idOf(object, object.owner ?? withoutLastPart(object.name)));
      const relativesOf = (old: GeneratedObject): readonly GeneratedObject[] =>
        (families.get(idOf(old, this.ownerOf(old) ?? withoutLastPart(old.name))) ?? []).filter((each) =>
          unpaired.has(idOf(each, each.name)),
        );

      // A pod is paired with one on the same node, if there is one.
      const moved = unknown.filter(
        (old) =>
          !take(
            old,
            relativesOf(old).find(({ node }) => node === old.node),
          ),
      );
      for (const old of moved) take(old, relativesOf(old)[0]);
    }
  }

  nameOf(name: string): string {
    return Object.hasOwn(this.names, name) ? (this.names[name] ?? name) : name;
  }

  ownerOf({ owner }: GeneratedObject): string | undefined {
    return owner === undefined ? undefined : this.nameOf(owner);
  }

  private pair(old: GeneratedObject, found: GeneratedObject): void {
    const hasMoved = old.address !== found.address || Object.hasOwn(this.names, old.address ?? '');
    if (old.address && found.address && hasMoved) this.names[old.address] = found.address;
    if (old.name === found.name) return;

    this.names[old.name] = found.name;
    // The hash is also a label, and part of the names of pods that are gone.
    const [oldHash = '', newHash = ''] = [old, found].map(({ name }) => name.split('-').at(-1));
    if (old.kind !== 'pods' && oldHash.length >= 6) this.names[oldHash] = newHash;
  }
}

/** Describes the pods without their own names, so that two runs can be compared. */
function podsAsText(objects: readonly GeneratedObject[], rename: (name: string) => string, hasNodes: boolean): string {
  const pods = objects.filter(({ kind }) => kind === 'pods');
  const lines = pods.map(({ namespace, name, owner = name, state, node }) => [namespace, rename(owner), state, hasNodes && node].join());
  return lines.toSorted().join('\n');
}

export function rerun(Host: HostClass, { session, like }: RerunQuery): RerunAnswer {
  const host = new Host(session.config);
  const renames = new Renames();
  const moments: (readonly GeneratedObject[])[] = [];
  const observe = (): void => {
    const objects = objectsIn(host.kernel);
    renames.learn(like?.moments[moments.length] ?? [], objects);
    moments.push(objects);
  };

  host.restore(session, undefined, (input) => {
    observe();
    return mapStrings(input, withRenames(renames.names));
  });
  observe();

  const saved = host.save();
  host.handle({ type: 'seek', to: { timeUs: Math.max(saved.nowUs, saved.inputs.at(-1)?.atUs ?? 0) + SETTLING_US } });
  observe();

  const { failed = [] } = host.save();
  const isSameAt = (objects: readonly GeneratedObject[], index: number, hasNodes: boolean): boolean =>
    podsAsText(like?.moments[index] ?? [], (name) => renames.nameOf(name), hasNodes) === podsAsText(objects, (name) => name, hasNodes);
  const isSimilar = failed.every((index) => like?.failed.includes(index)) && isSameAt(moments.at(-1) ?? [], moments.length - 1, false);
  const isSame = isSimilar && moments.every((objects, index) => isSameAt(objects, index, true));

  return {
    type: 'rerun',
    saved,
    course: { moments, failed },
    renames: renames.names,
    likeness: isSame ? 'same' : isSimilar ? 'similar' : 'different',
    printed: host.fullUpdate().outputs.reduce((text, { stdout }) => `${text}${stdout}\n`, ''),
  };
}

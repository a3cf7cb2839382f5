// Field ownership through the scale subresource. A Scale's `.spec.replicas` and its parent's replicas field are one field with two paths.
import type { ApiObject } from '../../api/meta.ts';
import { decodeEntries, encodeEntries, entriesOf } from './entries.ts';
import type { ManagedFieldsEntry, OwnedFields } from './entries.ts';
import { difference, fieldElement, has, setOf } from './field-set.ts';
import type { Path } from './field-set.ts';
import { readable } from './manager.ts';

const SCALE_REPLICAS: Path = ['f:spec', 'f:replicas'];

/** The owners of one path, as the owners of only another path in another API version. */
function translated(owners: Iterable<readonly [string, OwnedFields]>, from: Path, to: Path, apiVersion: string): [string, OwnedFields][] {
  return [...owners].filter(([, { set }]) => has(set, from)).map(([id, { applied }]) => [id, { set: setOf(to), apiVersion, applied }]);
}

/** The managedFields of a parent's Scale. `path` names the parent's replicas field. */
export function scaleEntries(parent: ApiObject, path: readonly string[]): readonly ManagedFieldsEntry[] {
  const { fields, times } = readable(parent);
  return encodeEntries({ fields: new Map(translated(fields, path.map(fieldElement), SCALE_REPLICAS, 'autoscaling/v1')), times });
}

/** The managedFields of a parent after its Scale was written. */
export function parentEntries(
  parent: ApiObject,
  scale: ApiObject,
  parentVersion: string,
  path: readonly string[],
): readonly ManagedFieldsEntry[] {
  const replicas = path.map(fieldElement);
  const { fields, times } = readable(parent);
  const inScale = decodeEntries(entriesOf(scale)).fields;
  const owners = new Set([...fields].filter(([, { set }]) => has(set, replicas)).map(([id]) => id));
  const remaining = [...fields]
    .map(([id, entry]) => [id, inScale.has(id) ? entry : { ...entry, set: difference(entry.set, setOf(replicas)) }] as const)
    .filter(([id, { set }]) => set.size > 0 || !owners.has(id));
  const newcomers = translated(inScale, SCALE_REPLICAS, replicas, parentVersion).filter(([id]) => !owners.has(id));
  return encodeEntries({ fields: new Map([...remaining, ...newcomers]), times });
}

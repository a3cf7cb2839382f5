// Field ownership through the scale subresource. A Scale's `.spec.replicas` and its parent's replicas field are one field with two paths.
import type { ApiObject } from '../../api/meta.ts';
import { difference, fieldElement, has, setOf } from './field-set.ts';
import type { Path } from './field-set.ts';
import { ownersOf, recordOf, withOwner } from './owners.ts';
import type { Owner } from './owners.ts';

const SCALE_REPLICAS: Path = ['f:spec', 'f:replicas'];

/** The owners of one path, as the owners of only another path in another API version. They keep their keys. */
function translated(owners: readonly Owner[], from: Path, to: Path, apiVersion: string): readonly Owner[] {
  return owners.filter(({ set }) => has(set, from)).map((owner) => ({ ...owner, set: setOf(to), apiVersion }));
}

/** The owners of a parent's Scale. `path` names the parent's replicas field. */
export function scaleOwners(parent: ApiObject, path: readonly string[]): readonly Owner[] {
  return translated(ownersOf(parent), path.map(fieldElement), SCALE_REPLICAS, 'autoscaling/v1');
}

/** The owners of a parent after its Scale was written. The Scale's times are not carried over. */
export function parentOwners(parent: ApiObject, scale: ApiObject, parentVersion: string, path: readonly string[]): readonly Owner[] {
  const replicas = path.map(fieldElement);
  const before = ownersOf(parent);
  const inScale = ownersOf(scale);
  const holders = before.filter(({ set }) => has(set, replicas));
  const remaining = before
    .map((owner) => (recordOf(inScale, owner) ? owner : { ...owner, set: difference(owner.set, setOf(replicas)) }))
    .filter((owner) => owner.set.size > 0 || !recordOf(holders, owner));
  return translated(inScale, SCALE_REPLICAS, replicas, parentVersion)
    .filter((owner) => !recordOf(holders, owner))
    .reduce<readonly Owner[]>((owners, owner) => withOwner(owners, { ...owner, time: undefined }), remaining);
}

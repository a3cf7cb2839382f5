// Explains a pod or a volume that names a node or a zone which the cluster has never had, such as that of a tutorial's author.
import { listOf } from '#lib/base/short-list.ts';
import type { FieldName } from '#protocol/diagnosis.ts';
import type { NodeSelector, PersistentVolume, PersistentVolumeClaim, Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { storageClassOf } from '#sim/api/volumes.ts';
import type { ClusterState } from '#sim/cluster.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { isRealCluster } from '../examination.ts';
import { type Details, describeCommand, fieldOf, namesOf, specField } from '../finding.ts';
import { ZONE_LABEL, claimsOf, volumeOfClaim } from '../storage/volume-symptoms.ts';

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';
const NAME_FIELD = 'metadata.name';
const GET_NODES = 'kubectl get nodes --show-labels';

/** Lists the values that the Nodes have for a key of a node selector. */
function presentValues(cluster: ClusterReader, key: string): readonly string[] {
  const nodes = cluster.listAll('minions');
  return key === NAME_FIELD ? namesOf(nodes) : nodes.flatMap(({ metadata }) => metadata.labels?.[key] ?? []);
}

/** A machine may have lost its Node, or have been removed. The past of a real cluster is not known. */
function hasNeverHad(cluster: ClusterReader, key: string, values: readonly string[]): boolean {
  if (isRealCluster(cluster)) return false;

  const { machines, formerMachines } = cluster.kernel.stateOf(CLUSTER) as ClusterState;
  const specs = [...[...machines.values()].map(({ spec }) => spec), ...formerMachines];
  const known = new Set([...presentValues(cluster, key), ...specs.map(({ name, zone }) => (key === ZONE_LABEL ? zone : name))]);
  return presentValues(cluster, key).length > 0 && !values.some((value) => known.has(value));
}

/** `key` is the label or the field by which a pod names its node. */
export function unknownNodeCause(
  cluster: ClusterReader,
  values: readonly string[],
  fields: readonly FieldName[],
  key = NAME_FIELD,
): Details | undefined {
  if (!hasNeverHad(cluster, key, values)) return undefined;
  return { cause: { code: 'unknownNode', params: { node: listOf(values), nodes: listOf(presentValues(cluster, key)) } }, fields };
}

interface UnknownPlace {
  readonly key: string;
  readonly values: readonly string[];
  readonly path: string;
}

/** Returns the first unknown place of a node selector, if each of its alternatives has one. */
function unknownPlaceIn(cluster: ClusterReader, selector: NodeSelector | undefined, keys: readonly string[]): UnknownPlace | undefined {
  const places = (selector?.nodeSelectorTerms ?? []).map((term, termIndex) =>
    (['matchExpressions', 'matchFields'] as const).flatMap((list) =>
      (term[list] ?? []).flatMap(({ key, operator, values = [] }, index) => {
        const isUnknown = operator === 'In' && keys.includes(key) && hasNeverHad(cluster, key, values);
        return isUnknown ? { key, values, path: `nodeSelectorTerms[${termIndex}].${list}[${index}].values[0]` } : [];
      }),
    ),
  );
  return places.every((each) => each.length > 0) ? places[0]?.[0] : undefined;
}

/** Explains a required node affinity that has only unknown nodes. */
export function unknownAffinityCause(cluster: ClusterReader, workload: ApiObject, { spec }: Pod): Details | undefined {
  const required = 'requiredDuringSchedulingIgnoredDuringExecution';
  const place = unknownPlaceIn(cluster, spec?.affinity?.nodeAffinity?.[required], [HOSTNAME_LABEL, NAME_FIELD]);
  const fields = place ? [specField(workload, `affinity.nodeAffinity.${required}.${place.path}`)] : [];
  return place && unknownNodeCause(cluster, place.values, fields, place.key);
}

/** There is no Fix, because only the user knows which machine has the disk. */
export function unknownVolumePlace(cluster: ClusterReader, volume: PersistentVolume): Details | undefined {
  const place = unknownPlaceIn(cluster, volume.spec?.nodeAffinity?.required, [HOSTNAME_LABEL, NAME_FIELD, ZONE_LABEL]);
  if (!place) return undefined;

  const [name, named, present] = [volume.metadata.name ?? '', listOf(place.values), listOf(presentValues(cluster, place.key))];
  return {
    cause:
      place.key === ZONE_LABEL
        ? { code: 'volumeUnknownZone', params: { volume: name, zone: named, zones: present } }
        : { code: 'volumeUnknownNode', params: { volume: name, node: named, nodes: present } },
    fields: [fieldOf(volume, `spec.nodeAffinity.required.${place.path}`)],
    commands: [describeCommand(volume), GET_NODES],
  };
}

/** Lists the volume of a claim or, if the claim waits for its pod, the available volumes of its class. */
function volumesFor(cluster: ClusterReader, claim: PersistentVolumeClaim): readonly PersistentVolume[] {
  const bound = volumeOfClaim(cluster, claim);
  if (bound) return [bound];

  const volumes = cluster.listAll('persistentvolumes') as readonly PersistentVolume[];
  return volumes.filter((volume) => !volume.spec?.claimRef && storageClassOf(volume) === storageClassOf(claim));
}

/** Explains a Pending pod with a claim whose every possible volume is in an unknown place. */
export function unknownClaimPlace(cluster: ClusterReader, pod: Pod): Details | undefined {
  return claimsOf(cluster, pod)
    .map((claim) => volumesFor(cluster, claim).map((volume) => unknownVolumePlace(cluster, volume)))
    .find((causes) => causes.length > 0 && causes.every((cause) => cause !== undefined))?.[0];
}

/** Whether a pod without a node needs a volume, so that the pod's finding tells of it. */
export function isAwaitedVolume(cluster: ClusterReader, volume: PersistentVolume): boolean {
  const waiting = (cluster.listAll('pods') as readonly Pod[]).filter(({ spec }) => !spec?.nodeName);
  return waiting.some((pod) => claimsOf(cluster, pod).some((claim) => volumesFor(cluster, claim).includes(volume)));
}

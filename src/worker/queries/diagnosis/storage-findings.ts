// Follows a claim to its class or its volume.
import type { Finding } from '../../../protocol/diagnosis.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../sim/api/generated/types.ts';
import { ON_OFFER, USABLE, storageClassOf, suits } from '../../../sim/api/volumes.ts';
import type { Respect } from '../../../sim/api/volumes.ts';
import type { ClusterReader } from './cluster-reader.ts';
import { describeCommand, fieldOf, findingOf, namesOf, similarName } from './finding.ts';
import type { Details } from './finding.ts';
import { objectProblems } from './object-problems.ts';

const CLASS = 'spec.storageClassName';
const isProvisioned = ({ metadata }: PersistentVolume): boolean => metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined;
const ownVolumes = (cluster: ClusterReader): readonly PersistentVolume[] =>
  (cluster.listAll('persistentvolumes') as readonly PersistentVolume[]).filter((volume) => !isProvisioned(volume));
const differences = (volume: PersistentVolume, claim: PersistentVolumeClaim): readonly Respect[] =>
  [...USABLE, ...ON_OFFER].filter((respect) => !suits(volume, claim, respect));

function mismatchOf(volume: PersistentVolume, claim: PersistentVolumeClaim): Details | undefined {
  const name = volume.metadata.name ?? '';
  const differ = (field: string, wanted: unknown, offered: unknown, claimPath = `spec.${field}`, volumePath = claimPath): Details => ({
    cause: { code: 'volumeMismatch', params: { volume: name, field, wanted: String(wanted) || '""', offered: String(offered) || '""' } },
    fields: [fieldOf(claim, claimPath), fieldOf(volume, volumePath)],
    fix: typeof offered === 'string' ? offered : undefined,
  });
  const { accessModes = [], capacity, volumeMode, claimRef } = volume.spec ?? {};
  const [respect] = differences(volume, claim);
  if (respect === 'class') return differ('storageClassName', storageClassOf(claim), storageClassOf(volume));
  if (respect === 'mode') return differ('volumeMode', claim.spec?.volumeMode, volumeMode);
  if (respect === 'access')
    return { ...differ('accessModes', claim.spec?.accessModes, accessModes, 'spec.accessModes[0]'), fix: accessModes[0] };
  if (respect === 'size') {
    const wanted = claim.spec?.resources?.requests?.['storage'];
    return differ('storage', wanted, capacity?.['storage'], 'spec.resources.requests.storage', 'spec.capacity.storage');
  }
  if (respect === 'selector') return { fields: [fieldOf(claim, 'spec.selector'), fieldOf(volume, 'metadata.labels')] };
  if (respect !== 'untaken' || !suits(volume, claim, 'class')) return undefined;
  return { cause: { code: 'volumeTaken', params: { volume: name, holder: claimRef?.name ?? '' } }, fields: [fieldOf(claim, 'spec')] };
}

function pendingCause(cluster: ClusterReader, claim: PersistentVolumeClaim): Details {
  const wanted = storageClassOf(claim);
  const classes = cluster.listAll('storageclasses') as readonly StorageClass[];
  const storageClass = classes.find(({ metadata }) => metadata.name === wanted);
  const volumeName = claim.spec?.volumeName;
  if (storageClass && storageClass.provisioner !== 'kubernetes.io/no-provisioner' && !volumeName)
    return { fields: [fieldOf(claim, CLASS), fieldOf(storageClass, 'provisioner')] };
  const [nearest] = ownVolumes(cluster)
    .filter(({ metadata }) => !volumeName || metadata.name === volumeName)
    .toSorted((a, b) => differences(a, claim).length - differences(b, claim).length);
  const mismatch = nearest && mismatchOf(nearest, claim);
  if (mismatch) return mismatch;
  if (storageClass || wanted === '') return { fields: [fieldOf(claim, volumeName ? 'spec.volumeName' : CLASS)] };
  const standard = classes.find(({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true');
  const fix = similarName(wanted, namesOf(classes)) ?? standard?.metadata.name;
  return { cause: { code: 'noClass', params: { class: wanted } }, fields: [fieldOf(claim, CLASS)], fix };
}

/** Notes a claim that got a new volume, although one without a class was waiting for it. */
function unusedVolume(cluster: ClusterReader, claim: PersistentVolumeClaim): Details | undefined {
  const volumes = ownVolumes(cluster);
  if (claim.status?.phase !== 'Bound' || namesOf(volumes).includes(claim.spec?.volumeName ?? '')) return undefined;
  const unused = volumes.find((volume) => storageClassOf(volume) === '' && differences(volume, claim).join() === 'class');
  if (!unused) return undefined;
  return {
    isNote: true,
    cause: { code: 'volumeUnused', params: { volume: unused.metadata.name ?? '', class: storageClassOf(claim) } },
    fields: [fieldOf(claim, CLASS), fieldOf(unused, 'metadata.name')],
  };
}

/** With `isNeeded`, a pod cannot be scheduled, so a claim that waits for its pod may be the cause. */
export function claimFindings(cluster: ClusterReader, claim: PersistentVolumeClaim, isNeeded = false): readonly Finding[] {
  const [symptom] = objectProblems(cluster, claim);
  const commands = [describeCommand(claim), 'kubectl get storageclasses,persistentvolumes'];
  const details = claim.status?.phase === 'Pending' ? pendingCause(cluster, claim) : unusedVolume(cluster, claim);
  if (symptom && symptom.code !== 'claimWaitsForPod') return [findingOf(claim, { symptom, commands, ...details })];
  return details?.cause && (isNeeded || details.isNote) ? [findingOf(claim, { commands, ...details })] : [];
}

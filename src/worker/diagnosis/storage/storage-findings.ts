// Follows a claim to its class or its volume.
import { PROVISIONER_ALIASES, isSimulatedDriver } from '#lib/kubernetes/storage-drivers.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '#sim/api/generated/types.ts';
import { UNRESERVED_CRITERIA, BASIC_CRITERIA, storageClassOf, meetsCriteria } from '#sim/api/volumes.ts';
import type { VolumeCriterion } from '#sim/api/volumes.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { describeCommand, fieldOf, findingOf, isBlocking, namesOf, similarName } from '../finding.ts';
import type { Details } from '../finding.ts';
import type { Examination } from '../examination.ts';
import type { Symptom } from '#protocol/symptoms.ts';
import { isAwaitedVolume, unknownVolumePlace } from '../scheduling/unknown-places.ts';
import { cloudClassLack } from './cloud-classes.ts';
import { nfsProvisionerCause } from './nfs-findings.ts';
import { claimPluginSymptom, volumePluginSymptom } from './volume-symptoms.ts';

const CLASS = 'spec.storageClassName';
const NO_PROVISIONER = 'kubernetes.io/no-provisioner';
const isProvisioned = ({ metadata }: PersistentVolume): boolean => metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined;
const ownVolumes = (cluster: ClusterReader): readonly PersistentVolume[] =>
  (cluster.listAll('persistentvolumes') as readonly PersistentVolume[]).filter((volume) => !isProvisioned(volume));
const differences = (volume: PersistentVolume, claim: PersistentVolumeClaim): readonly VolumeCriterion[] =>
  [...BASIC_CRITERIA, ...UNRESERVED_CRITERIA].filter((criterion) => !meetsCriteria(volume, claim, criterion));

function mismatchOf(volume: PersistentVolume, claim: PersistentVolumeClaim): Details | undefined {
  const name = volume.metadata.name ?? '';
  const differ = (field: string, wanted: unknown, offered: unknown, claimPath = `spec.${field}`, volumePath = claimPath): Details => ({
    cause: { code: 'volumeMismatch', params: { volume: name, field, wanted: String(wanted) || '""', offered: String(offered) || '""' } },
    fields: [fieldOf(claim, claimPath), fieldOf(volume, volumePath)],
    fix: typeof offered === 'string' ? offered : undefined,
  });
  const { accessModes = [], capacity, volumeMode, claimRef } = volume.spec ?? {};
  const [criterion] = differences(volume, claim);
  if (criterion === 'class') return differ('storageClassName', storageClassOf(claim), storageClassOf(volume));
  if (criterion === 'mode') return differ('volumeMode', claim.spec?.volumeMode, volumeMode);
  if (criterion === 'access')
    return { ...differ('accessModes', claim.spec?.accessModes, accessModes, 'spec.accessModes[0]'), fix: accessModes[0] };
  if (criterion === 'size') {
    const wanted = claim.spec?.resources?.requests?.['storage'];
    return differ('storage', wanted, capacity?.['storage'], 'spec.resources.requests.storage', 'spec.capacity.storage');
  }
  if (criterion === 'selector') return { fields: [fieldOf(claim, 'spec.selector'), fieldOf(volume, 'metadata.labels')] };
  if (criterion !== 'noOtherClaim' || !meetsCriteria(volume, claim, 'class')) return undefined;
  return { cause: { code: 'volumeTaken', params: { volume: name, holder: claimRef?.name ?? '' } }, fields: [fieldOf(claim, 'spec')] };
}

const defaultClassName = (cluster: ClusterReader): string | undefined =>
  cluster.listAll('storageclasses').find(({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true')
    ?.metadata.name;

/** Explains a class whose provisioner makes no volume. A misspelt or uninstalled one is a mistake, and any other is not simulated. */
function provisionerCause(cluster: ClusterReader, claim: PersistentVolumeClaim, storageClass: StorageClass): Details {
  const { provisioner } = storageClass;
  const fields = [fieldOf(claim, CLASS), fieldOf(storageClass, 'provisioner')];
  const cause = { code: 'volumeProvisioner', params: { provisioner } } as const;

  if (isSimulatedDriver(provisioner) || PROVISIONER_ALIASES.has(provisioner)) {
    const events = cluster.events(claim);
    const isUnanswered = events[0]?.reason === 'ExternalProvisioning' && !events.some(({ reason }) => reason?.startsWith('Provisioning'));
    return isUnanswered ? { cause, fields } : { fields };
  }

  const ofNfs = nfsProvisionerCause(cluster, storageClass, fields);
  if (ofNfs) return ofNfs;

  const fix = similarName(provisioner, [NO_PROVISIONER, ...PROVISIONER_ALIASES, ...namesOf(cluster.listAll('csidrivers'))]);
  if (fix) return { cause, fields: fields.toReversed(), fix };
  return { verdict: 'notSimulated', cause: { code: 'unsimulatedProvisioner', params: { provisioner } }, fields };
}

function missingClassCause(cluster: ClusterReader, claim: PersistentVolumeClaim): Details {
  const wanted = storageClassOf(claim);
  const fix = similarName(wanted, namesOf(cluster.listAll('storageclasses'))) ?? defaultClassName(cluster);
  return { cause: { code: 'noClass', params: { class: wanted } }, fields: [fieldOf(claim, CLASS)], fix };
}

function pendingCause(cluster: ClusterReader, claim: PersistentVolumeClaim): Details {
  const wanted = storageClassOf(claim);
  const classes = cluster.listAll('storageclasses') as readonly StorageClass[];
  const storageClass = classes.find(({ metadata }) => metadata.name === wanted);
  const volumeName = claim.spec?.volumeName;
  if (storageClass && storageClass.provisioner !== NO_PROVISIONER && !volumeName) return provisionerCause(cluster, claim, storageClass);
  if (volumeName && !cluster.get(`/registry/persistentvolumes/${volumeName}`)) {
    const fix = similarName(volumeName, namesOf(ownVolumes(cluster)));
    return { cause: { code: 'noNamedVolume', params: { volume: volumeName } }, fields: [fieldOf(claim, 'spec.volumeName')], fix };
  }

  const lack = cloudClassLack(cluster, claim);
  if (lack) return { ...missingClassCause(cluster, claim), ...lack };

  const [nearest] = ownVolumes(cluster)
    .filter(({ metadata }) => !volumeName || metadata.name === volumeName)
    .toSorted((a, b) => differences(a, claim).length - differences(b, claim).length);
  const mismatch = nearest && mismatchOf(nearest, claim);
  if (mismatch) return mismatch;
  if (volumeName && (storageClass || wanted === '')) return { fields: [fieldOf(claim, 'spec.volumeName')] };

  if (storageClass || wanted === '') {
    const fields = [fieldOf(claim, CLASS), ...(storageClass ? [fieldOf(storageClass, 'provisioner')] : [])];
    return nearest ? { fields } : { cause: { code: 'noVolume', params: { class: wanted || '""' } }, fields };
  }

  return missingClassCause(cluster, claim);
}

/** Notes a claim that gets a new volume from the default class, while one that the user wrote stays available. */
function unusedVolume(cluster: ClusterReader, claim: PersistentVolumeClaim): Details | undefined {
  const volumes = ownVolumes(cluster);
  if (storageClassOf(claim) !== defaultClassName(cluster) || namesOf(volumes).includes(claim.spec?.volumeName ?? '')) return undefined;
  const claims = cluster.listAll('persistentvolumeclaims') as readonly PersistentVolumeClaim[];
  const unused = volumes.find(
    (volume) => meetsCriteria(volume, claim, 'phase') && claims.every((each) => differences(volume, each).length > 0),
  );
  if (!unused) return undefined;
  const offer = {
    offered: storageClassOf(unused),
    modes: String(unused.spec?.accessModes),
    size: String(unused.spec?.capacity?.['storage'] ?? ''),
  };
  return {
    verdict: 'note',
    cause: { code: 'volumeUnused', params: { volume: unused.metadata.name ?? '', class: storageClassOf(claim), ...offer } },
    fields: [fieldOf(claim, CLASS), fieldOf(unused, 'metadata.name')],
  };
}

function pendingSymptom({ cluster, isAtRest }: Examination, claim: PersistentVolumeClaim): Symptom | undefined {
  if (claim.status?.phase !== 'Pending') return undefined;

  const events = cluster.events(claim);
  const [latest] = events;
  // No event reports that a claim waits for the volume that it names.
  if (!latest) return isAtRest && claim.spec?.volumeName ? { code: 'claimNoVolume', params: {} } : undefined;

  const failure = events.find(({ type, reason }) => type === 'Warning' || reason === 'FailedBinding');
  const { message } = failure ?? latest;
  const name = claim.spec?.storageClassName ?? '';
  if (name !== '' && !cluster.get(`/registry/storageclasses/${name}`)) return { code: 'claimNoClass', params: { name }, message };

  const waitsForPod = latest.reason === 'WaitForFirstConsumer' || latest.reason === 'WaitForPodScheduled';
  if (waitsForPod) return { code: 'claimWaitsForPod', params: {}, message: latest.message };

  // The controller repeats its event while it waits, so a low count means that the provisioner has only just been asked.
  const isJustAsked = !failure && !isAtRest && (latest.count ?? 1) <= 2;
  return isJustAsked ? undefined : { code: 'claimNoVolume', params: {}, message };
}

function unboundFinding(cluster: ClusterReader, claim: PersistentVolumeClaim, symptom: Symptom): Finding {
  const commands = [describeCommand(claim), 'kubectl get storageclasses,persistentvolumes'];
  return findingOf(claim, { symptom, commands, ...pendingCause(cluster, claim) });
}

export function claimFindings(examination: Examination, claim: PersistentVolumeClaim): readonly Finding[] {
  const { cluster } = examination;
  const removed = claimPluginSymptom(cluster, claim);
  if (removed) return [findingOf(claim, { symptom: removed, fields: [fieldOf(claim, CLASS)] })];

  if (claim.status?.phase === 'Lost')
    return [findingOf(claim, { symptom: { code: 'claimLost', params: { volume: claim.spec?.volumeName ?? '' } } })];

  const symptom = pendingSymptom(examination, claim);
  if (symptom && symptom.code !== 'claimWaitsForPod') return [unboundFinding(cluster, claim, symptom)];

  const notes = [symptom && { symptom }, unusedVolume(cluster, claim)];
  return notes.flatMap((details) => (details ? findingOf(claim, { ...details, verdict: 'note' }) : []));
}

/** Examines a claim that keeps a pod from being scheduled, so that waiting for that pod is no excuse. */
export function neededClaimFindings(examination: Examination, claim: PersistentVolumeClaim): readonly Finding[] {
  const reported = examination.of(claim).filter(isBlocking);
  if (reported.length > 0 || claim.status?.phase !== 'Pending') return reported;

  const finding = unboundFinding(examination.cluster, claim, { code: 'claimNoVolume', params: {} });
  return finding.cause ? [finding] : [];
}

/** Notes a volume that no pod could use: its place is unknown, or its plugin has been removed and no claim has taken it yet. */
export function volumeFindings({ cluster }: Examination, volume: PersistentVolume): readonly Finding[] {
  const ofPlace = unknownVolumePlace(cluster, volume);
  if (ofPlace && !isAwaitedVolume(cluster, volume)) return [findingOf(volume, { verdict: 'note', ...ofPlace })];

  const symptom = volume.spec?.claimRef ? undefined : volumePluginSymptom(volume);
  return symptom ? [findingOf(volume, { verdict: 'note', symptom, fields: [fieldOf(volume, 'spec')] })] : [];
}

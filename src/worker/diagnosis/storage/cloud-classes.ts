// Recognises a claim for the StorageClass of a cloud or of another local cluster, and writes the command that provides a stand-in.
import { editDistance } from '#lib/base/edit-distance.ts';
import { KNOWN_STORAGE_CLASSES } from '#lib/kubernetes/storage-classes.ts';
import { CSI_DRIVER } from '#lib/kubernetes/storage-drivers.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '#sim/api/generated/types.ts';
import { storageClassOf } from '#sim/api/volumes.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { isRealCluster } from '../examination.ts';
import { type Details, namesOf } from '../finding.ts';

/** A claim may instead be meant for a volume that is still free, or for a class of almost that name, as `gp3` for `gp2`. */
function lacksCloudClass(cluster: ClusterReader, claim: PersistentVolumeClaim): boolean {
  const wanted = storageClassOf(claim);
  if (!KNOWN_STORAGE_CLASSES.includes(wanted) || claim.spec?.volumeName) return false;

  const volumes = cluster.listAll('persistentvolumes') as readonly PersistentVolume[];
  const hasFreeVolume = volumes.some(({ status }) => status?.phase === 'Available');
  return !hasFreeVolume && namesOf(cluster.listAll('storageclasses')).every((name) => editDistance(name, wanted, true) > 1);
}

function classCommand(name: string): string {
  const fields = `metadata: {name: ${name}}, provisioner: ${CSI_DRIVER}, volumeBindingMode: WaitForFirstConsumer`;
  return `echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, ${fields}}' | kubectl apply -f -`;
}

/** The command creates every such class that some claim waits for. Undefined for any other claim. */
export function cloudClassLack(cluster: ClusterReader, claim: PersistentVolumeClaim): Details | undefined {
  if (isRealCluster(cluster) || !lacksCloudClass(cluster, claim)) return undefined;

  const claims = cluster.listAll('persistentvolumeclaims') as readonly PersistentVolumeClaim[];
  const names = new Set(claims.filter((each) => lacksCloudClass(cluster, each)).map(storageClassOf));
  return { isLackOfCluster: true, remedyCommand: [...names].map(classCommand).join(' && ') };
}

// The shared informers of kube-controller-manager: one watch per resource, however many controllers use it.
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import { claimOfVolume } from '../api/volumes.ts';
import type { Indexer, InformerSpec } from '../client/informer.ts';
import { byService } from '../client/service-slices.ts';
import { RESOURCES } from './discovery.ts';
import { controllerIndexValue } from './owners.ts';

const NONE: readonly string[] = [];

const namespace: Indexer = (object) => object.metadata.namespace ?? '';
/** Indexes by controller UID, or by namespace for orphans, to find the objects that a controller owns or may adopt (PodControllerIndex). */
const controller: Indexer = controllerIndexValue;
const nodeName: Indexer = (object) => (object as ApiObject as Pod).spec?.nodeName || NONE;

/** Pods by the claims that their volumes use (models PodPVCIndex). */
const claim: Indexer = (object) => {
  const pod = object as ApiObject as Pod;
  const volumes = pod.spec?.volumes;
  if (!volumes) return NONE;
  let keys: string[] | undefined;
  for (const volume of volumes) {
    const used = claimOfVolume(pod, volume);
    if (used) (keys ??= []).push(`${pod.metadata.namespace ?? ''}/${used.name}`);
  }
  return keys ?? NONE;
};

/** Returns the current and desired VolumeAttributesClasses of a claim or volume. */
export function attributesClassesOf({ spec, status }: PersistentVolume | PersistentVolumeClaim): readonly string[] {
  const wanted = spec?.volumeAttributesClassName;
  const { currentVolumeAttributesClassName: current, modifyVolumeStatus } = (status ?? {}) as NonNullable<PersistentVolumeClaim['status']>;
  if (!wanted && !current && !modifyVolumeStatus) return NONE;
  return [...new Set([wanted, current, modifyVolumeStatus?.targetVolumeAttributesClassName])].filter(
    (name): name is string => name !== undefined && name !== '',
  );
}
const attributesClass: Indexer = (object) => attributesClassesOf(object as ApiObject as PersistentVolume);

/** Indexers by plural. Every namespaced resource also gets `namespace`. */
const INDEXERS: Readonly<Record<string, Readonly<Record<string, Indexer>>>> = {
  pods: { controller, nodeName, claim },
  replicasets: { controller },
  controllerrevisions: { controller },
  jobs: { controller },
  endpointslices: { service: byService },
  persistentvolumes: { attributesClass },
  persistentvolumeclaims: { attributesClass },
};

/** The indexes of a custom resource. */
export const CUSTOM_INDEXERS: InformerSpec['indexers'] = { namespace };

/** Informer specs by plural. */
export const INFORMERS: ReadonlyMap<string, InformerSpec> = new Map(
  RESOURCES.map((resource) => {
    const name = resource.gvr.resource;
    const indexers = resource.namespaced ? { namespace, ...INDEXERS[name] } : (INDEXERS[name] ?? {});
    return [name, { name, gvr: resource.gvr, indexers }];
  }),
);

// Pod volumes and PersistentVolume sources. SOURCES has one entry per volume type.
import type { Json, JsonObject, PersistentVolumeSpec, ProjectedVolumeSource, Volume } from '../../sim/api/generated/types.ts';
import { goValue } from '../../go/format.ts';
import { milliValue } from '../../sim/api/quantity.ts';
import { claimLines } from './claim-lines.ts';
import { column, shortened, sortedEntries } from './page.ts';
import type { Lines } from './page.ts';

/** A title, a field name and the value to show if it is absent (Go's zero value or a placeholder); or a function for custom lines. */
type Field = readonly [title: string, member: string, absent: Json] | ((source: JsonObject) => Lines);
interface Source {
  readonly type: string;
  readonly fields: readonly Field[];
}

/** The text for a missing reference. */
const NO_REFERENCE = 'nil';
const text = (title: string, member: string): Field => [title, member, ''];
const readOnly: Field = ['ReadOnly', 'readOnly', false];
const fsType = text('FSType', 'fsType');
const secretRef: Field = ['SecretRef', 'secretRef', NO_REFERENCE];
const optional: Field = ['Optional', 'optional', false];

const attributes = ({ volumeAttributes }: JsonObject): Lines =>
  column(
    'VolumeAttributes',
    sortedEntries(volumeAttributes as Readonly<Record<string, string>> | undefined).map(
      ([key, value]) => `    ${shortened(`${key}=${value}`, 140)}`,
    ),
  );

const glusterfs: Source = {
  type: "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)",
  fields: [text('EndpointsName', 'endpoints'), text('Path', 'path'), readOnly],
};
const azureFile: Source = {
  type: 'AzureFile (an Azure File Service mount on the host and bind mount to the pod)',
  fields: [text('SecretName', 'secretName'), text('ShareName', 'shareName'), readOnly],
};
const csi: Source = {
  type: 'CSI (a Container Storage Interface (CSI) volume source)',
  fields: [text('Driver', 'driver'), fsType, readOnly, attributes],
};
const scaleIO: Source = {
  type: 'ScaleIO (a persistent volume backed by a block device in ScaleIO)',
  fields: [
    text('Gateway', 'gateway'),
    text('System', 'system'),
    text('Protection Domain', 'protectionDomain'),
    text('Storage Pool', 'storagePool'),
    text('Storage Mode', 'storageMode'),
    text('VolumeName', 'volumeName'),
    fsType,
    readOnly,
  ],
};

/** In the order in which kubectl checks them. */
const SOURCES: Readonly<Record<string, Source>> = {
  hostPath: { type: 'HostPath (bare host directory volume)', fields: [text('Path', 'path'), ['HostPathType', 'type', '<none>']] },
  emptyDir: {
    type: "EmptyDir (a temporary directory that shares a pod's lifetime)",
    fields: [
      text('Medium', 'medium'),
      ({ sizeLimit = '0' }) => [`SizeLimit:\t${milliValue(sizeLimit as string) > 0 ? goValue(sizeLimit) : '<unset>'}`],
    ],
  },
  gcePersistentDisk: {
    type: 'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    fields: [text('PDName', 'pdName'), fsType, ['Partition', 'partition', 0], readOnly],
  },
  awsElasticBlockStore: {
    type: 'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    fields: [text('VolumeID', 'volumeID'), fsType, ['Partition', 'partition', 0], readOnly],
  },
  gitRepo: {
    type: 'GitRepo (a volume that is pulled from git when the pod is created)',
    fields: [text('Repository', 'repository'), text('Revision', 'revision')],
  },
  secret: { type: 'Secret (a volume populated by a Secret)', fields: [text('SecretName', 'secretName'), optional] },
  configMap: { type: 'ConfigMap (a volume populated by a ConfigMap)', fields: [text('Name', 'name'), optional] },
  nfs: { type: 'NFS (an NFS mount that lasts the lifetime of a pod)', fields: [text('Server', 'server'), text('Path', 'path'), readOnly] },
  iscsi: {
    type: "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
    fields: [
      text('TargetPortal', 'targetPortal'),
      text('IQN', 'iqn'),
      ['Lun', 'lun', 0],
      text('ISCSIInterface', 'iscsiInterface'),
      fsType,
      readOnly,
      ['Portals', 'portals', []],
      ['DiscoveryCHAPAuth', 'chapAuthDiscovery', false],
      ['SessionCHAPAuth', 'chapAuthSession', false],
      secretRef,
      ['InitiatorName', 'initiatorName', '<none>'],
    ],
  },
  glusterfs,
  persistentVolumeClaim: {
    type: 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    fields: [text('ClaimName', 'claimName'), readOnly],
  },
  ephemeral: {
    type: 'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
    fields: [
      ({ volumeClaimTemplate }) =>
        volumeClaimTemplate === undefined ? [] : claimLines(volumeClaimTemplate as unknown as Parameters<typeof claimLines>[0]),
    ],
  },
  rbd: {
    type: "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)",
    fields: [
      ['CephMonitors', 'monitors', []],
      text('RBDImage', 'image'),
      fsType,
      text('RBDPool', 'pool'),
      text('RadosUser', 'user'),
      text('Keyring', 'keyring'),
      secretRef,
      readOnly,
    ],
  },
  quobyte: {
    type: "Quobyte (a Quobyte mount on the host that shares a pod's lifetime)",
    fields: [text('Registry', 'registry'), text('Volume', 'volume'), readOnly],
  },
  downwardAPI: { type: 'DownwardAPI (a volume populated by information about the pod)', fields: [downwardItems] },
  azureDisk: {
    type: 'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)',
    fields: [
      text('DiskName', 'diskName'),
      text('DiskURI', 'diskURI'),
      ['Kind', 'kind', ''],
      fsType,
      text('CachingMode', 'cachingMode'),
      readOnly,
    ],
  },
  vsphereVolume: {
    type: 'vSphereVolume (a Persistent Disk resource in vSphere)',
    fields: [text('VolumePath', 'volumePath'), fsType, text('StoragePolicyName', 'storagePolicyName')],
  },
  cinder: { type: 'Cinder (a Persistent Disk resource in OpenStack)', fields: [text('VolumeID', 'volumeID'), fsType, readOnly, secretRef] },
  photonPersistentDisk: {
    type: 'PhotonPersistentDisk (a Persistent Disk resource in photon platform)',
    fields: [text('PdID', 'pdID'), fsType],
  },
  portworxVolume: { type: 'PortworxVolume (a Portworx Volume resource)', fields: [text('VolumeID', 'volumeID')] },
  scaleIO,
  cephfs: {
    type: "CephFS (a CephFS mount on the host that shares a pod's lifetime)",
    fields: [
      ['Monitors', 'monitors', []],
      text('Path', 'path'),
      text('User', 'user'),
      text('SecretFile', 'secretFile'),
      secretRef,
      readOnly,
    ],
  },
  storageos: {
    type: 'StorageOS (a StorageOS Persistent Disk resource)',
    fields: [text('VolumeName', 'volumeName'), text('VolumeNamespace', 'volumeNamespace'), fsType, readOnly],
  },
  fc: {
    type: 'FC (a Fibre Channel disk)',
    fields: [
      ({ targetWWNs }) => [`TargetWWNs:\t${((targetWWNs ?? []) as readonly string[]).join(', ')}`],
      ['LUN', 'lun', '<none>'],
      fsType,
      readOnly,
    ],
  },
  azureFile,
  flexVolume: {
    type: 'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
    fields: [text('Driver', 'driver'), fsType, secretRef, readOnly, ['Options', 'options', {}]],
  },
  flocker: {
    type: 'Flocker (a Flocker volume mounted by the Flocker agent)',
    fields: [text('DatasetName', 'datasetName'), text('DatasetUUID', 'datasetUUID')],
  },
  projected: {
    type: 'Projected (a volume that contains injected data from multiple sources)',
    fields: [(source) => projectedLines(source as unknown as ProjectedVolumeSource)],
  },
  csi,
  image: { type: 'Image (a container image or OCI artifact)', fields: [text('Reference', 'reference'), text('PullPolicy', 'pullPolicy')] },
};

/** Adds the sources that are specific to PersistentVolumes or show more detail for them. */
const PERSISTENT_SOURCES: Readonly<Record<string, Source>> = {
  ...SOURCES,
  local: { type: 'LocalVolume (a persistent volume backed by local storage on a node)', fields: [text('Path', 'path')] },
  glusterfs: { ...glusterfs, fields: glusterfs.fields.toSpliced(1, 0, ['EndpointsNamespace', 'endpointsNamespace', '<unset>']) },
  azureFile: { ...azureFile, fields: azureFile.fields.toSpliced(1, 0, text('SecretNamespace', 'secretNamespace')) },
  scaleIO: { ...scaleIO, fields: scaleIO.fields.toSpliced(6, 0, secretNames) },
  csi: { ...csi, fields: csi.fields.toSpliced(2, 0, text('VolumeHandle', 'volumeHandle')) },
};

function sourceLines(from: unknown, sources: Readonly<Record<string, Source>>): Lines | undefined {
  const found = Object.entries(from as Readonly<Record<string, JsonObject | undefined>>).find(
    ([name, value]) => value !== undefined && Object.hasOwn(sources, name),
  );
  const source = sources[found?.[0] ?? ''];
  const value = found?.[1];
  if (!source || !value) return undefined;
  return [
    `Type:\t${source.type}`,
    ...source.fields.flatMap((field): Lines => {
      if (typeof field === 'function') return field(value);
      const [title, member, absent] = field;
      return [`${titled(title)}\t${shown(member, value[member] ?? absent)}`];
    }),
  ];
}

/** Two titles are misprinted in the real kubectl. */
const titled = (title: string): string => (title === 'ISCSIInterface' ? title : title === 'Kind' ? 'Kind: ' : `${title}:`);

/** References are printed as Go prints pointers to them. */
function shown(member: string, value: Json): string {
  if (member !== 'secretRef' || value === NO_REFERENCE) return goValue(value);
  const { name = '', namespace } = value as { readonly name?: string; readonly namespace?: string };
  return namespace === undefined ? `&LocalObjectReference{Name:${name},}` : `&SecretReference{Name:${name},Namespace:${namespace},}`;
}

function secretNames({ secretRef: secret }: JsonObject): Lines {
  const { name = '', namespace = '' } = (secret ?? {}) as { readonly name?: string; readonly namespace?: string };
  return [`SecretName:\t${name}`, `SecretNamespace:\t${namespace}`];
}

function downwardItems({ items }: JsonObject): Lines {
  const all = (items ?? []) as unknown as NonNullable<Volume['downwardAPI']>['items'];
  return [
    'Items:',
    (all ?? []).flatMap(({ fieldRef, resourceFieldRef, path }) => [
      ...(fieldRef ? [`${fieldRef.fieldPath} -> ${path}`] : []),
      ...(resourceFieldRef ? [`${resourceFieldRef.resource} -> ${path}`] : []),
    ]),
  ];
}

function projectedLines({ sources = [] }: ProjectedVolumeSource): Lines {
  return sources.flatMap(({ secret, downwardAPI, configMap, serviceAccountToken }) => {
    if (secret) return [`SecretName:\t${secret.name ?? ''}`, `Optional:\t${secret.optional === true}`];
    if (downwardAPI) return ['DownwardAPI:\ttrue'];
    if (configMap) return [`ConfigMapName:\t${configMap.name ?? ''}`, `Optional:\t${configMap.optional === true}`];
    return serviceAccountToken ? [`TokenExpirationSeconds:\t${serviceAccountToken.expirationSeconds ?? 0}`] : [];
  });
}

/** `space` is the line prefix for a pod template. */
export function volumeLines(volumes: readonly Volume[] | undefined, space: string): Lines {
  if (!volumes || volumes.length === 0) return [`${space}Volumes:\t<none>`];
  return [
    `${space}Volumes:`,
    volumes.flatMap((volume): Lines => {
      const lines = sourceLines(volume, SOURCES);
      return [`${space === '' ? '' : ' '}${volume.name}:`, ...(lines ? [lines] : ['<unknown>'])];
    }),
  ];
}

export function persistentSourceLines(spec: PersistentVolumeSpec): Lines {
  const lines = sourceLines(spec, PERSISTENT_SOURCES);
  return ['Source:', lines ? [lines] : ['<unknown>']];
}

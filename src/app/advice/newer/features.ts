// The fields, values and kinds that work by default only in a newer Kubernetes than the simulated one, and the defaults that change.
// An upgrade removes the entries of its release, and adds those of later ones. Of the features that are off by default, only
// two that users often meet are listed.

/** The subject of the fields that a pod and every pod template have. */
export const POD_SPEC = 'PodSpec';

export interface NewerFeature {
  /** The minor version of the release that turns it on or, with `isAlpha`, of the latest release that the source describes. */
  readonly minor: number;
  /** It is alpha and off by default in that release, and no source says when that will change. */
  readonly isAlpha?: boolean;
  /** The pull request that the changelog names, or else the page of the feature gate. */
  readonly source: string;
  /** A kind with its group, or `POD_SPEC`. */
  readonly subject: string;
  /** Any one of these fields uses the feature. `[]` stands for every item of a list. */
  readonly fields: readonly string[];
  /** If set, only these values are new. */
  readonly values?: readonly (string | number)[];
  /** Set if the feature is a new default: the field that is left out, and the fields without which the default has no effect. */
  readonly newDefault?: { readonly field: string; readonly value: string; readonly needs: readonly string[] };
  /** How the simulated release treats the manifest. */
  readonly effect: 'dropped' | 'refused' | 'notServed' | 'podRejected' | 'olderDefault';
}

const pull = (number: number): string => `https://github.com/kubernetes/kubernetes/pull/${number}`;
const gate = (name: string): string => `https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/#${name}`;

const inContainers = (field: string): readonly string[] => [`containers[].${field}`, `initContainers[].${field}`];

function newKind(kind: string, group: string, version: string): Pick<NewerFeature, 'subject' | 'fields' | 'values' | 'effect'> {
  return { subject: `${kind}.${group}`, fields: ['apiVersion'], values: [`${group}/${version}`], effect: 'notServed' };
}

export const NEWER_FEATURES = {
  statefulSetMaxUnavailable: {
    minor: 37,
    source: pull(139466),
    subject: 'StatefulSet.apps',
    fields: ['spec.updateStrategy.rollingUpdate.maxUnavailable'],
    effect: 'dropped',
  },
  scaleToZero: {
    minor: 37,
    source: pull(139648),
    subject: 'HorizontalPodAutoscaler.autoscaling',
    fields: ['spec.minReplicas'],
    values: [0],
    effect: 'refused',
  },
  podCertificateVolume: {
    minor: 37,
    source: pull(139579),
    subject: POD_SPEC,
    fields: ['volumes[].projected.sources[].podCertificate'],
    effect: 'dropped',
  },
  trustBundleVolume: {
    minor: 37,
    source: pull(139437),
    subject: POD_SPEC,
    fields: ['volumes[].projected.sources[].clusterTrustBundle'],
    effect: 'dropped',
  },
  safeSysctls: {
    minor: 37,
    source: pull(138389),
    subject: POD_SPEC,
    fields: ['securityContext.sysctls[].name'],
    values: ['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat'],
    effect: 'podRejected',
  },
  seLinuxMountOption: {
    minor: 37,
    source: pull(139956),
    subject: POD_SPEC,
    fields: ['securityContext.seLinuxChangePolicy'],
    values: ['MountOption'],
    effect: 'refused',
  },
  seLinuxDefaultPolicy: {
    minor: 37,
    source: pull(139956),
    subject: POD_SPEC,
    fields: ['securityContext.seLinuxOptions.level', ...inContainers('securityContext.seLinuxOptions.level')],
    newDefault: { field: 'securityContext.seLinuxChangePolicy', value: 'MountOption', needs: ['volumes[].persistentVolumeClaim'] },
    effect: 'olderDefault',
  },
  missingCsiDriver: {
    minor: 37,
    source: pull(140612),
    subject: 'CSIDriver.storage.k8s.io',
    fields: ['spec.preventPodSchedulingIfMissing'],
    effect: 'dropped',
  },
  clusterTrustBundle: { minor: 37, source: pull(139437), ...newKind('ClusterTrustBundle', 'certificates.k8s.io', 'v1') },
  podCertificateRequest: { minor: 37, source: pull(139579), ...newKind('PodCertificateRequest', 'certificates.k8s.io', 'v1') },
  deviceTaintRule: { minor: 37, source: pull(138676), ...newKind('DeviceTaintRule', 'resource.k8s.io', 'v1') },
  storageVersionMigration: { minor: 37, source: pull(138560), ...newKind('StorageVersionMigration', 'storagemigration.k8s.io', 'v1') },

  stopSignal: {
    minor: 37,
    isAlpha: true,
    source: gate('ContainerStopSignals'),
    subject: POD_SPEC,
    fields: inContainers('lifecycle.stopSignal'),
    effect: 'dropped',
  },
  emptyDirMode: {
    minor: 37,
    isAlpha: true,
    source: gate('EmptyDirVolumeMode'),
    subject: POD_SPEC,
    fields: ['volumes[].emptyDir.mode'],
    effect: 'refused',
  },
} as const satisfies Readonly<Record<string, NewerFeature>>;

// Embedded Go structs. JSON inlines their fields, but Go's decode errors include the struct's name in the path.

interface EmbeddedStruct {
  readonly name: string;
  /** The outer struct's own fields. All other fields belong to the embedded struct. */
  readonly own?: readonly string[];
  /** The embedded struct's fields, used instead of `own` when this list is shorter. */
  readonly fields?: readonly string[];
}

const reference: EmbeddedStruct = { name: 'LocalObjectReference', fields: ['name'] };
const rule: EmbeddedStruct = { name: 'Rule', own: ['operations'] };
const device: EmbeddedStruct = { name: 'DeviceConfiguration', fields: ['opaque'] };

const embeddedStructs: Readonly<Record<string, EmbeddedStruct | undefined>> = {
  Volume: { name: 'VolumeSource', own: ['name'] },
  PersistentVolumeSpec: {
    name: 'PersistentVolumeSource',
    own: [
      'capacity',
      'accessModes',
      'claimRef',
      'persistentVolumeReclaimPolicy',
      'storageClassName',
      'mountOptions',
      'volumeMode',
      'nodeAffinity',
      'volumeAttributesClassName',
    ],
  },
  Probe: { name: 'ProbeHandler', fields: ['exec', 'httpGet', 'tcpSocket', 'grpc'] },
  EphemeralContainer: { name: 'EphemeralContainerCommon', own: ['targetContainerName'] },
  ConfigMapKeySelector: reference,
  SecretKeySelector: reference,
  ConfigMapEnvSource: reference,
  SecretEnvSource: reference,
  ConfigMapVolumeSource: reference,
  ConfigMapProjection: reference,
  SecretProjection: reference,
  IngressRule: { name: 'IngressRuleValue', own: ['host'] },
  RuleWithOperations: rule,
  NamedRuleWithOperations: { ...rule, name: 'RuleWithOperations.Rule', own: ['operations', 'resourceNames'] },
  DeviceClassConfiguration: device,
  DeviceClaimConfiguration: device,
  DeviceAllocationConfiguration: device,
};

/** Returns a field's path within its struct: `name`, or `LocalObjectReference.name` if it belongs to an embedded struct. */
export function fieldInStruct(struct: string, field: string): string {
  const inner = embeddedStructs[struct];
  if (inner === undefined) return field;
  if (struct === 'NamedRuleWithOperations' && field === 'operations') return `RuleWithOperations.${field}`;
  const isEmbedded = inner.fields?.includes(field) ?? !inner.own?.includes(field);
  return isEmbedded ? `${inner.name}.${field}` : field;
}

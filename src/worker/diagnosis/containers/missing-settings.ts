// Predicts the errors that the kubelet will report for a pod's variables, for a pod that has not come that far.
import type { Symptom } from '#protocol/symptoms.ts';
import type { ConfigMap, Container, Pod } from '#sim/api/generated/types.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';

interface Reference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name?: string;
  readonly key?: string;
  readonly optional?: boolean;
}

function referencesOf({ env = [], envFrom = [] }: Container): readonly Reference[] {
  const configMaps = [...envFrom.map(({ configMapRef }) => configMapRef), ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef)];
  const secrets = [...envFrom.map(({ secretRef }) => secretRef), ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef)];
  return [
    ...configMaps.flatMap((each): Reference | [] => (each ? { ...each, kind: 'ConfigMap' } : [])),
    ...secrets.flatMap((each): Reference | [] => (each ? { ...each, kind: 'Secret' } : [])),
  ];
}

/** Returns at most one symptom, because the kubelet too stops at the first. */
export function missingSettings(cluster: ClusterReader, { metadata, spec }: Pod): readonly Symptom[] {
  const references = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].flatMap(referencesOf);
  for (const { kind, name = '', key } of references.filter(({ optional }) => !optional)) {
    const source = cluster.get(`/registry/${kind.toLowerCase()}s/${metadata.namespace}/${name}`) as ConfigMap | undefined;
    if (!source) return [{ code: 'missingObject', params: { kind, name } }];
    if (key !== undefined && source.data?.[key] === undefined) return [{ code: 'missingKey', params: { kind, name, entry: key } }];
  }
  return [];
}

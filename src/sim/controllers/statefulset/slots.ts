// A StatefulSet gives each pod an ordinal. A slot is the stable identity of one ordinal: the pod's name, labels and claims.
import type { PersistentVolumeClaim, Pod, PodTemplateSpec, StatefulSet, Volume } from '../../api/generated/types.ts';
import { isPodReady } from '../../api/conditions.ts';
import { controllerRef } from '../owners.ts';

const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX = 'apps.kubernetes.io/pod-index';
const REVISION = 'controller-revision-hash';
const MAX_ORDINAL = 2 ** 31 - 1;

interface PodFacts {
  /** The pod's name without the ordinal suffix. Undefined if it has no such suffix. */
  readonly setName: string | undefined;
  /** -1 if the suffix is missing or too large. */
  readonly ordinal: number;
  readonly revision: string;
  readonly isTerminating: boolean;
  readonly isReady: boolean;
}

const knownFacts = new WeakMap<Pod, PodFacts>();

export function factsOf(pod: Pod): PodFacts {
  const known = knownFacts.get(pod);
  if (known) return known;
  const { name = '', labels, deletionTimestamp } = pod.metadata;
  const [, setName, digits] = /^(.*)-(\d+)$/.exec(name) ?? [];
  const facts = {
    setName,
    ordinal: Number(digits) <= MAX_ORDINAL ? Number(digits) : -1,
    revision: labels?.[REVISION] ?? '',
    isTerminating: deletionTimestamp !== undefined,
    isReady: pod.status?.phase === 'Running' && isPodReady(pod),
  };
  knownFacts.set(pod, facts);
  return facts;
}

/** The ordinals that should have a pod. */
export function rangeOf({ spec }: StatefulSet): { readonly first: number; readonly count: number } {
  return { first: spec?.ordinals?.start ?? 0, count: spec?.replicas ?? 1 };
}

export class Slot {
  private readonly set: StatefulSet;
  private readonly ordinal: number;
  private readonly name: string;
  /** One for each claim template. */
  private readonly volumes: readonly { readonly name: string; readonly persistentVolumeClaim: { readonly claimName: string } }[];

  constructor(set: StatefulSet, ordinal: number) {
    this.set = set;
    this.ordinal = ordinal;
    this.name = `${set.metadata.name}-${ordinal}`;
    this.volumes = (set.spec?.volumeClaimTemplates ?? []).map(({ metadata }) => ({
      name: metadata?.name ?? '',
      persistentVolumeClaim: { claimName: `${metadata?.name ?? ''}-${this.name}` },
    }));
  }

  get isWanted(): boolean {
    const { first, count } = rangeOf(this.set);
    return first <= this.ordinal && this.ordinal < first + count;
  }

  get claims(): readonly PersistentVolumeClaim[] {
    const { metadata, spec } = this.set;
    return (spec?.volumeClaimTemplates ?? []).map((template, at) => ({
      ...template,
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: {
        ...template.metadata,
        name: this.volumes[at]?.persistentVolumeClaim.claimName,
        namespace: metadata.namespace,
        labels: { ...template.metadata?.labels, ...spec?.selector.matchLabels },
      },
    }));
  }

  newPod({ metadata, spec }: PodTemplateSpec, revision: string): Pod {
    const { set, name } = this;
    const { labels, annotations, finalizers } = metadata ?? {};
    const volumes = this.withClaimVolumes(spec?.volumes);
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name,
        namespace: set.metadata.namespace,
        generateName: `${set.metadata.name}-`,
        ownerReferences: [controllerRef(set)],
        labels: { ...labels, [POD_NAME]: name, [POD_INDEX]: String(this.ordinal), [REVISION]: revision },
        ...(annotations && { annotations }),
        ...(finalizers && { finalizers }),
      },
      spec: {
        ...spec,
        containers: spec?.containers ?? [],
        hostname: name,
        ...(set.spec?.serviceName ? { subdomain: set.spec.serviceName } : {}),
        ...(volumes.length > 0 && { volumes }),
      },
    };
  }

  /** Returns corrected metadata if the pod-name label is wrong, and a corrected spec if a claim's volume is. Empty if both are right. */
  corrections({ metadata, spec }: Pod): Partial<Pick<Pod, 'metadata' | 'spec'>> {
    const { name = '', labels } = metadata;
    const claimIn = (volume: string): string | undefined =>
      spec?.volumes?.find((each) => each.name === volume)?.persistentVolumeClaim?.claimName;
    return {
      ...(labels?.[POD_NAME] !== name && {
        metadata: { ...metadata, labels: { ...labels, [POD_NAME]: name, [POD_INDEX]: String(this.ordinal) } },
      }),
      ...(this.volumes.some((own) => claimIn(own.name) !== own.persistentVolumeClaim.claimName) && {
        spec: spec && { ...spec, volumes: this.withClaimVolumes(spec.volumes) },
      }),
    };
  }

  private withClaimVolumes(base: readonly Volume[] = []): readonly Volume[] {
    return [...this.volumes, ...base.filter(({ name }) => this.volumes.every((own) => own.name !== name))];
  }
}

export const slotOf = (set: StatefulSet, pod: Pod): Slot => new Slot(set, factsOf(pod).ordinal);

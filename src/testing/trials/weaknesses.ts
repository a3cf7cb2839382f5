// The weaknesses that can be planted in a sturdy application, with the trial that must find each and the line that it must name.
import type { TrialKind, TrialResult, WeaknessCode } from '#protocol/trials.ts';
import type { Tier } from './sturdy-apps.ts';

export interface PlantedWeakness {
  readonly code: WeaknessCode;
  readonly tier: 'web' | 'database';
  readonly kind: TrialKind;
  readonly result: TrialResult;
  readonly losesData?: true;
  /** No change to the file is offered for it. */
  readonly hasNoCure?: true;
  /** The kind of the tier's object that has the line, and the text in that line. */
  readonly line: readonly [kind: string, text: string];
  plant(tier: Tier): void;
}

function withoutVolume({ container, pod, companions }: Tier): void {
  delete container.volumeMounts;
  delete pod.volumes;
  companions.clear();
}

function withVolume({ pod, companions }: Tier, source: object): void {
  pod.volumes = [{ name: 'data', ...source }];
  companions.clear();
}

const autoscalerOf = ({ companions }: Tier): Record<string, unknown> => companions.get('HorizontalPodAutoscaler') ?? {};

function onOneDisk({ companions }: Tier): void {
  Object.assign(companions.get('PersistentVolumeClaim') ?? {}, { accessModes: ['ReadWriteOnce'] });
}

const CONTAINER = ['Deployment', '- name: '] as const;
const DATA_LOSS = { tier: 'database', kind: 'deletePod', result: 'failed', losesData: true } as const;
const LOSSY_UPDATE = { tier: 'web', kind: 'update', result: 'recovered' } as const;
const OVERLOAD = { tier: 'web', kind: 'load', result: 'failed' } as const;

export const PLANTED_WEAKNESSES: readonly PlantedWeakness[] = [
  {
    code: 'oneReplica',
    tier: 'web',
    kind: 'deletePod',
    result: 'recovered',
    line: ['HorizontalPodAutoscaler', 'minReplicas: 1'],
    plant: (tier) => {
      // A longer pause would let the old pod answer until the new one is ready.
      tier.container.lifecycle = { preStop: { sleep: { seconds: 3 } } };
      tier.spec['replicas'] = 1;
      autoscalerOf(tier)['minReplicas'] = 1;
    },
  },
  {
    code: 'noOwner',
    tier: 'web',
    kind: 'deletePod',
    result: 'failed',
    line: ['Pod', 'kind: Pod'],
    plant: (tier) => {
      tier.kind = 'Pod';
      tier.companions.clear();
    },
  },
  { ...DATA_LOSS, code: 'dataNotKept', line: ['Deployment', 'image: '], plant: withoutVolume },
  { ...DATA_LOSS, code: 'dataNotKept', line: ['Deployment', 'emptyDir:'], plant: (tier) => withVolume(tier, { emptyDir: {} }) },
  {
    ...DATA_LOSS,
    code: 'dataMount',
    line: ['Deployment', 'mountPath: '],
    plant: ({ container }) => void (container.volumeMounts = [{ name: 'data', mountPath: '/srv/data' }]),
  },
  {
    ...DATA_LOSS,
    code: 'dataOnNode',
    kind: 'drain',
    line: ['Deployment', 'hostPath:'],
    plant: (tier) => withVolume(tier, { hostPath: { path: '/mnt/data' } }),
  },
  { ...LOSSY_UPDATE, code: 'noReadinessProbe', line: CONTAINER, plant: ({ container }) => delete container.readinessProbe },
  { ...LOSSY_UPDATE, code: 'noGracefulStop', line: CONTAINER, plant: ({ container }) => delete container.lifecycle },
  {
    ...LOSSY_UPDATE,
    code: 'stopsAllPods',
    line: ['Deployment', 'maxUnavailable: '],
    plant: ({ spec, container }) => {
      container.lifecycle = { preStop: { sleep: { seconds: 3 } } };
      spec['strategy'] = { rollingUpdate: { maxUnavailable: '100%' } };
    },
  },
  {
    ...LOSSY_UPDATE,
    code: 'killedWhileStarting',
    result: 'failed',
    line: ['Deployment', 'livenessProbe:'],
    plant: ({ container, pod }) => {
      container.livenessProbe = { tcpSocket: { port: container.ports?.[0]?.containerPort ?? 80 }, periodSeconds: 1, failureThreshold: 2 };
      pod.terminationGracePeriodSeconds = 15;
      delete container.lifecycle;
    },
  },
  {
    code: 'diskHeld',
    tier: 'database',
    kind: 'update',
    result: 'failed',
    line: ['Deployment', 'type: RollingUpdate'],
    plant: (tier) => {
      onOneDisk(tier);
      tier.spec['strategy'] = { type: 'RollingUpdate' };
    },
  },
  {
    code: 'lockHeld',
    tier: 'database',
    kind: 'update',
    result: 'failed',
    line: ['Deployment', 'type: RollingUpdate'],
    plant: ({ spec }) => void (spec['strategy'] = { type: 'RollingUpdate' }),
  },
  {
    code: 'replicasTogether',
    tier: 'web',
    kind: 'drain',
    result: 'failed',
    hasNoCure: true,
    line: ['Deployment', 'podAffinity:'],
    plant: ({ name, pod }) => {
      const term = { labelSelector: { matchLabels: { app: name } }, topologyKey: 'kubernetes.io/hostname' };
      pod.affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    },
  },
  {
    code: 'budgetBlocks',
    tier: 'web',
    kind: 'drain',
    result: 'failed',
    line: ['PodDisruptionBudget', 'minAvailable: '],
    plant: ({ name, spec, companions }) =>
      void companions.set('PodDisruptionBudget', { minAvailable: spec['replicas'], selector: { matchLabels: { app: name } } }),
  },
  {
    code: 'tiedToNode',
    tier: 'web',
    kind: 'drain',
    result: 'failed',
    line: ['Deployment', 'nodeSelector:'],
    plant: ({ pod }) => void (pod.nodeSelector = { 'kubernetes.io/hostname': 'node-2' }),
  },
  {
    code: 'noRoom',
    tier: 'web',
    kind: 'drain',
    result: 'failed',
    hasNoCure: true,
    line: ['Deployment', 'memory: '],
    plant: (tier) => {
      tier.container.resources = { requests: { cpu: '100m', memory: '5Gi' } };
      tier.spec['replicas'] = 3;
      Object.assign(autoscalerOf(tier), { minReplicas: 3, maxReplicas: 4 });
    },
  },
  {
    code: 'diskStuck',
    tier: 'database',
    kind: 'nodeLoss',
    result: 'failed',
    hasNoCure: true,
    line: ['PersistentVolumeClaim', 'accessModes:'],
    plant: onOneDisk,
  },
  {
    code: 'statefulSetStuck',
    tier: 'database',
    kind: 'nodeLoss',
    result: 'failed',
    hasNoCure: true,
    line: ['StatefulSet', 'kind: StatefulSet'],
    plant: (tier) => {
      tier.kind = 'StatefulSet';
      delete tier.spec['strategy'];
    },
  },
  {
    ...OVERLOAD,
    code: 'noAutoscaler',
    line: ['Deployment', 'replicas: '],
    plant: ({ companions }) => void companions.delete('HorizontalPodAutoscaler'),
  },
  { ...OVERLOAD, code: 'autoscalerWithoutRequests', line: CONTAINER, plant: ({ container }) => delete container.resources },
  {
    ...OVERLOAD,
    code: 'autoscalerAtMax',
    line: ['HorizontalPodAutoscaler', 'maxReplicas: '],
    plant: (tier) => void (autoscalerOf(tier)['maxReplicas'] = tier.spec['replicas']),
  },
];

// Builds the objects of the tests of placement.
import { NGINX, REPLICATED, SELECTOR, affinity, claim, object, pod, volume } from './cause-objects.ts';

export const ZONE = 'topology.kubernetes.io/zone';

export const requesting = (cpu: string): object => ({ resources: { requests: { cpu } } });

const template = (cpu: string, spec?: object): object => ({
  ...REPLICATED.template,
  spec: { containers: [{ ...NGINX, ...requesting(cpu) }], ...spec },
});

export const replicas = (count: number, spec: object, cpu = '100m'): object =>
  object('apps/v1', 'Deployment', { spec: { replicas: count, selector: SELECTOR, template: template(cpu, spec) } });

export const daemons = (cpu: string): object => object('apps/v1', 'DaemonSet', { spec: { selector: SELECTOR, template: template(cpu) } });

export const spreadBy = (topologyKey: string, rest?: object): object => ({
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey, whenUnsatisfiable: 'DoNotSchedule', labelSelector: SELECTOR, ...rest }],
});

export const preferring = (type: string, term: object): object => ({
  affinity: { [type]: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 80, ...term }] } },
});

export const APART = affinity('podAntiAffinity', [{ labelSelector: SELECTOR, topologyKey: ZONE }]);

/** With these pods, node-1 scores highest whenever a rule allows it. */
export const UNEVEN_LOAD = [pod(requesting('2'), { nodeName: 'node-3' }, 'mill'), pod(requesting('1'), { nodeName: 'node-2' }, 'press')];

/** Makes a volume in a zone and its claim, which are both named after the zone. */
export function inZone(zone: string): readonly object[] {
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: [zone] }] }] } };
  return [{ ...volume({ storageClassName: zone, nodeAffinity }), metadata: { name: zone } }, claim({ storageClassName: zone }, zone)];
}

/** A volume of the class menu, on the nodes with a label. */
export function diskOn(key: string, value: string): object {
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: [value] }] }] } };
  return volume({ storageClassName: 'menu', nodeAffinity });
}

export const NEEDS_DNS = affinity('podAffinity', [{ labelSelector: { matchLabels: { 'k8s-app': 'kube-dns' } }, topologyKey: ZONE }]);

export const usingClaims = (...names: readonly string[]): object => ({
  volumes: names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
});

function peers(spec: object): readonly object[] {
  return ['menu', 'till'].map((name) => {
    const labels = { app: name, tier: 'front' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'nginx:1.27' }], ...spec } };
    return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { selector: { matchLabels: labels }, template } };
  });
}

/** Two Deployments in one of two zones get a spread that counts both. Their old pods push both new ones into the other zone. */
export const SHARED_ROLLOUT = [
  `kubectl label node node-2 ${ZONE}=zone-a --overwrite`,
  peers({ nodeName: 'node-3' }),
  peers(spreadBy(ZONE, { labelSelector: { matchLabels: { tier: 'front' } } })),
] as const;

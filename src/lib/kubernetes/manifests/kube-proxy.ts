import { type KubernetesVersion, gitVersionOf } from '../version.ts';

export const KUBE_PROXY_CONFIG = `apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: iptables
iptables:
  minSyncPeriod: 1s
ipvs:
  scheduler: rr
`;

const NAME = { name: 'kube-proxy', namespace: 'kube-system' };
const LABELS = { 'k8s-app': 'kube-proxy' };

/** kube-proxy as a DaemonSet. Its requests are explicitly zero, so that it does not count in the scheduler's scores. */
export const kubeProxyObjects = (kubernetes: KubernetesVersion) =>
  [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: NAME },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'kube-proxy' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'system:node-proxier' },
      subjects: [{ kind: 'ServiceAccount', ...NAME }],
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { ...NAME, labels: { app: 'kube-proxy' } },
      data: { 'config.conf': KUBE_PROXY_CONFIG },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { ...NAME, labels: LABELS },
      spec: {
        selector: { matchLabels: LABELS },
        template: {
          metadata: { labels: LABELS },
          spec: {
            hostNetwork: true,
            priorityClassName: 'system-node-critical',
            serviceAccountName: 'kube-proxy',
            tolerations: [{ operator: 'Exists' }],
            containers: [
              {
                name: 'kube-proxy',
                image: `registry.k8s.io/kube-proxy:${gitVersionOf(kubernetes)}`,
                args: ['--config=/var/lib/kube-proxy/config.conf'],
                resources: { requests: { cpu: '0', memory: '0' } },
                securityContext: { privileged: true },
                volumeMounts: [{ name: 'kube-proxy', mountPath: '/var/lib/kube-proxy' }],
              },
            ],
            volumes: [{ name: 'kube-proxy', configMap: { name: 'kube-proxy' } }],
          },
        },
      },
    },
  ] as const;

// The static pod manifests of the control plane, with the flags that matter most.
import type { PlaneComponent } from '../../../wire/setup.ts';
import { API_PORT } from '../settings.ts';
import { VERSION } from './run.ts';

export interface PlaneSettings {
  readonly address: string;
  /** Empty if nodes get no pod CIDR. */
  readonly podCidr: string;
  readonly serviceCidr: string;
}

const imageOf = (component: string): string => `registry.k8s.io/${component}:${component === 'etcd' ? '3.6.8-0' : VERSION}`;

const CPU_REQUESTS: Readonly<Record<PlaneComponent, string>> = {
  etcd: '100m',
  'kube-apiserver': '250m',
  'kube-controller-manager': '200m',
  'kube-scheduler': '100m',
};

function flagsOf(component: PlaneComponent, { address, podCidr, serviceCidr }: PlaneSettings): readonly string[] {
  const client = (name: string): readonly string[] => [
    'bind-address=127.0.0.1',
    `kubeconfig=/etc/kubernetes/${name}.conf`,
    'leader-elect=true',
  ];
  switch (component) {
    case 'etcd':
      return [`advertise-client-urls=https://${address}:2379`, 'data-dir=/var/lib/etcd', 'listen-client-urls=https://127.0.0.1:2379'];
    case 'kube-apiserver':
      return [
        `advertise-address=${address}`,
        'authorization-mode=Node,RBAC',
        'client-ca-file=/etc/kubernetes/pki/ca.crt',
        'enable-bootstrap-token-auth=true',
        'etcd-servers=https://127.0.0.1:2379',
        `secure-port=${API_PORT}`,
        `service-cluster-ip-range=${serviceCidr}`,
      ];
    case 'kube-controller-manager':
      return [...(podCidr === '' ? [] : ['allocate-node-cidrs=true', `cluster-cidr=${podCidr}`]), ...client('controller-manager')];
    case 'kube-scheduler':
      return client('scheduler');
  }
}

export const staticPodManifest = (component: PlaneComponent, settings: PlaneSettings): string => `apiVersion: v1
kind: Pod
metadata:
  labels:
    component: ${component}
    tier: control-plane
  name: ${component}
  namespace: kube-system
spec:
  containers:
  - command:
    - ${component}
${flagsOf(component, settings)
  .map((flag) => `    - --${flag}\n`)
  .join('')}    image: ${imageOf(component)}
    name: ${component}
    resources:
      requests:
        cpu: ${CPU_REQUESTS[component]}
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
`;

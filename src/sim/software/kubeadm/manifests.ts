// The static pod manifests of the control plane, with the flags that matter most.
import type { PlaneComponent } from '../../wire/setup.ts';
import { PKI } from '../system/certificates.ts';
import { API_PORT } from '../bare-machine/settings.ts';
import { imageOf } from './images.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';

export const ETCD_DATA = '/var/lib/etcd';

interface Networks {
  readonly address: string;
  /** Empty if nodes get no pod CIDR. */
  readonly podCidr: string;
  readonly serviceCidr: string;
}

export interface PlaneSettings extends Networks {
  readonly repository: string;
  readonly kubernetes: KubernetesVersion;
}

const CPU_REQUESTS: Readonly<Record<PlaneComponent, string>> = {
  etcd: '100m',
  'kube-apiserver': '250m',
  'kube-controller-manager': '200m',
  'kube-scheduler': '100m',
};

/** Returns a component's flags in alphabetical order, without dashes. */
export function flagsOf(component: PlaneComponent, { address, podCidr, serviceCidr }: Networks): readonly string[] {
  const client = ['bind-address=127.0.0.1', `kubeconfig=/etc/kubernetes/${component.replace('kube-', '')}.conf`, 'leader-elect=true'];
  const serviceRange = `service-cluster-ip-range=${serviceCidr}`;
  const podRange = podCidr === '' ? [] : ['allocate-node-cidrs=true', `cluster-cidr=${podCidr}`];
  const flags: Record<PlaneComponent, readonly string[]> = {
    etcd: [
      `advertise-client-urls=https://${address}:2379`,
      `cert-file=${PKI}/etcd/server.crt`,
      'client-cert-auth=true',
      `data-dir=${ETCD_DATA}`,
      `key-file=${PKI}/etcd/server.key`,
      `listen-client-urls=https://127.0.0.1:2379,https://${address}:2379`,
      `trusted-ca-file=${PKI}/etcd/ca.crt`,
    ],
    'kube-apiserver': [
      `advertise-address=${address}`,
      'allow-privileged=true',
      'authorization-mode=Node,RBAC',
      `client-ca-file=${PKI}/ca.crt`,
      'enable-bootstrap-token-auth=true',
      `etcd-cafile=${PKI}/etcd/ca.crt`,
      `etcd-certfile=${PKI}/apiserver-etcd-client.crt`,
      `etcd-keyfile=${PKI}/apiserver-etcd-client.key`,
      'etcd-servers=https://127.0.0.1:2379',
      `secure-port=${API_PORT}`,
      serviceRange,
      `tls-cert-file=${PKI}/apiserver.crt`,
      `tls-private-key-file=${PKI}/apiserver.key`,
    ],
    'kube-controller-manager': [...podRange, ...client, serviceRange, 'use-service-account-credentials=true'],
    'kube-scheduler': client,
  };
  return flags[component].toSorted();
}

/** The host paths that each component mounts, by volume name. */
const VOLUMES: Readonly<Record<PlaneComponent, Readonly<Record<string, string>>>> = {
  etcd: { 'etcd-certs': `${PKI}/etcd`, 'etcd-data': ETCD_DATA },
  'kube-apiserver': { 'k8s-certs': PKI },
  'kube-controller-manager': { 'k8s-certs': PKI, kubeconfig: '/etc/kubernetes/controller-manager.conf' },
  'kube-scheduler': { kubeconfig: '/etc/kubernetes/scheduler.conf' },
};

function mountsOf(component: PlaneComponent): string {
  const mounts = Object.entries(VOLUMES[component]).map(
    ([name, path]) => `    - mountPath: ${path}\n      name: ${name}\n${path === ETCD_DATA ? '' : '      readOnly: true\n'}`,
  );
  return `    volumeMounts:\n${mounts.join('')}`;
}

function volumesOf(component: PlaneComponent): string {
  const volumes = Object.entries(VOLUMES[component]).map(
    ([name, path]) =>
      `  - hostPath:\n      path: ${path}\n      type: ${name === 'kubeconfig' ? 'File' : 'Directory'}OrCreate\n    name: ${name}\n`,
  );
  return `  volumes:\n${volumes.join('')}`;
}

export function staticPodManifest(component: PlaneComponent, settings: PlaneSettings): string {
  return podManifest(component, settings, flagsOf(component, settings), mountsOf(component)) + volumesOf(component);
}

export const podManifest = (
  component: PlaneComponent,
  { repository, kubernetes }: PlaneSettings,
  flags: readonly string[],
  mounts: string,
): string => `apiVersion: v1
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
${flags.map((flag) => `    - --${flag}\n`).join('')}    image: ${imageOf(component, repository, kubernetes)}
    name: ${component}
    resources:
      requests:
        cpu: ${CPU_REQUESTS[component]}
${mounts}  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
`;

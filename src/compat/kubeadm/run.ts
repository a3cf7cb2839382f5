// kubeadm before version 4. It reads none of the machine's settings, and nothing reads the credentials that it writes.
import { certificateOf } from '#sim/software/system/certificates.ts';
import type { Disk } from '#sim/software/system/disk.ts';
import { kubeletKubeconfig } from '#sim/node/machine/files.ts';
import { checkPodCidr, defaultSettings, requireValues } from '#sim/software/kubeadm/init-settings.ts';
import { KUBECONFIGS, init } from '#sim/software/kubeadm/init.ts';
import { flagsOf, podManifest, type PlaneSettings } from '#sim/software/kubeadm/manifests.ts';
import { IP_FORWARD, KUBELET_CERTIFICATE } from '#sim/software/kubeadm/phases.ts';
import { Run } from '#sim/software/kubeadm/run.ts';
import { API_PORT, CA_CERT, CA_KEY } from '#sim/software/bare-machine/settings.ts';
import { parseDurationUs } from '#sim/linux/durations.ts';
import type { PlaneComponent } from '#sim/wire/setup.ts';

export class OlderRun extends Run {
  override get disk(): Disk {
    return { ...super.disk, read: (path) => (path === IP_FORWARD ? '1' : undefined) };
  }

  override parseDurationUs(text: string): number | undefined {
    return text === '0' ? 0 : parseDurationUs(text);
  }

  override write(path: string, text?: string): void {
    if (path !== KUBELET_CERTIFICATE) super.write(path, text);
  }
}

function writePlaceholders(run: Run, endpoint: string, caHash: string): void {
  if (!run.machine.ownsCa) run.write(CA_CERT, certificateOf(caHash));
  for (const path of [CA_KEY, '/etc/kubernetes/pki/apiserver.crt', '/etc/kubernetes/pki/apiserver.key']) run.write(path);
  for (const path of KUBECONFIGS) run.write(path, kubeletKubeconfig(endpoint).replace(/ {2}user:\n[^]*/, '  user: {}\n'));
}

/** The flags in the manifests, in their order. */
const FLAG_NAMES: Readonly<Record<PlaneComponent, string>> = {
  etcd: 'advertise-client-urls data-dir listen-client-urls',
  'kube-apiserver':
    'advertise-address authorization-mode client-ca-file enable-bootstrap-token-auth etcd-servers secure-port service-cluster-ip-range',
  'kube-controller-manager': 'allocate-node-cidrs cluster-cidr bind-address kubeconfig leader-elect',
  'kube-scheduler': 'bind-address kubeconfig leader-elect',
};

function olderFlagsOf(component: PlaneComponent, settings: PlaneSettings): readonly string[] {
  // etcd listens on localhost only.
  const flags = flagsOf(component, settings).map((flag) => flag.replace(`,https://${settings.address}:2379`, ''));
  return FLAG_NAMES[component].split(' ').flatMap((name) => flags.filter((flag) => flag.startsWith(`${name}=`)));
}

export function olderInit(run: Run): void {
  const { address, name, gitVersion } = run;
  const settings = defaultSettings(run);
  requireValues(run, {
    'apiserver-advertise-address': [address],
    'control-plane-endpoint': [address, settings.endpoint, name, `${name}:${API_PORT}`],
    'service-cidr': [settings.serviceCidr],
    'kubernetes-version': [gitVersion, gitVersion.slice(1), 'stable', 'stable-1'],
  });
  init(run, checkPodCidr(settings), {
    writeCredentials: writePlaceholders,
    staticPodManifest: (component) => podManifest(component, settings, olderFlagsOf(component, settings), ''),
  });
}

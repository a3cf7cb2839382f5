// kubeadm init: turns a machine into the control plane.
import { formatDuration } from '../../../../go/duration.ts';
import type { Deployment } from '../../../api/generated/types.ts';
import { gvrOf } from '../../../api/kind.ts';
import { byKind } from '../../../api/kinds/index.ts';
import type { ApiObject } from '../../../api/meta.ts';
import { NODES } from '../../../api/resources.ts';
import { containsAddress, rangeOf } from '../../../net/addresses.ts';
import { kubeletKubeconfig } from '../../machine/files.ts';
import { STATIC_PODS } from '../../machine/paths.ts';
import { PLANE_COMPONENTS } from '../containers.ts';
import { API_PORT, CA_CERT, CA_KEY, certificateOf } from '../settings.ts';
import { staticPodManifest } from './manifests.ts';
import type { PlaneSettings } from './manifests.ts';
import { HEALTH_TIMEOUT_US, preflight, startKubelet, waitForNode } from './phases.ts';
import { KubeadmError, VERSION } from './run.ts';
import type { Run } from './run.ts';
import { chooseToken, createToken, joinCommand, ttlOf, uniqueHex } from './tokens.ts';

const ROLE = 'node-role.kubernetes.io/control-plane';
const NODE_MASK = 24;
export const KUBECONFIGS = ['admin', 'controller-manager', 'scheduler'].map((name) => `/etc/kubernetes/${name}.conf`);
const manifestPath = (component: string): string => `/${STATIC_PODS}/${component}.yaml`;

function settingsOf(run: Run): PlaneSettings {
  const { args, address } = run;
  const serviceCidr = run.machine.directory?.serviceCidr ?? '';
  const fixed = {
    'apiserver-advertise-address': [address],
    'control-plane-endpoint': [address, `${address}:${API_PORT}`, run.name, `${run.name}:${API_PORT}`],
    'service-cidr': [serviceCidr],
    'kubernetes-version': [VERSION, VERSION.slice(1), 'stable', 'stable-1'],
  };
  for (const [flag, allowed] of Object.entries(fixed))
    if (!allowed.includes(args.value(flag) ?? allowed[0] ?? ''))
      throw new KubeadmError(`Wheelhouse simulates only --${flag}=${allowed[0]} on this machine. Use that value, or leave the flag out.`);
  const podCidr = args.value('pod-network-cidr') ?? '';
  const problem = podCidr === '' ? undefined : podCidrProblem(podCidr, [address, serviceCidr]);
  if (problem) throw new KubeadmError(`networking.podSubnet: Invalid value: "${podCidr}": ${problem}`);
  return { address, podCidr, serviceCidr };
}

function podCidrProblem(cidr: string, taken: readonly string[]): string | undefined {
  const range = rangeOf(cidr);
  if (!range || cidr.split(/[./]/).some((part) => Number(part) > 255)) return "couldn't parse subnet; expected one such as 10.244.0.0/16";
  if (range.prefix > NODE_MASK)
    return `the size of podSubnet with mask ${range.prefix} is smaller than the size of node subnet with mask 24`;
  const baseOf = (text: string): string => text.split('/')[0] ?? '';
  const overlap = taken.find((each) => containsAddress(cidr, baseOf(each)) || containsAddress(each, baseOf(cidr)));
  return overlap && `it overlaps with ${overlap}`;
}

export function init(run: Run): void {
  const settings = settingsOf(run);
  const [token, ttlUs] = [chooseToken(run, run.args.value('token')), ttlOf(run, 'token-ttl')];
  const other = run.machine.directory?.controlPlane ?? '';
  if (other !== '' && other !== run.name)
    throw new KubeadmError(
      `this would start a second cluster, and Wheelhouse simulates one. Use kubeadm join here, or first run kubeadm reset on ${other}.`,
    );
  run.print(`[init] Using Kubernetes version: ${VERSION}`);
  preflight(run, 'init', PLANE_COMPONENTS.map(manifestPath));
  writeFiles(run, settings);
  startKubelet(run, `${run.address}:${API_PORT}`, 'wait-control-plane');
  waitForControlPlane(run);
  markControlPlane(run);
  run.print(`[bootstrap-token] Using token: ${token}`);
  createToken(run, token, ttlUs);
  installAddons(run);
  run.print(
    '\nYour Kubernetes control-plane has initialized successfully!\n',
    'To start using your cluster, you can run:\n\n  export KUBECONFIG=/etc/kubernetes/admin.conf\n',
    'You should now deploy a pod network to the cluster.\n',
    'Then you can join any number of worker nodes by running the following on each as root:\n',
    joinCommand(run, token),
  );
}

function writeFiles(run: Run, settings: PlaneSettings): void {
  const hasCa = run.machine.ownsCa;
  if (!hasCa) run.write(CA_CERT, certificateOf(uniqueHex(run, 'ca')));
  for (const path of [CA_KEY, '/etc/kubernetes/pki/apiserver.crt', '/etc/kubernetes/pki/apiserver.key']) run.write(path);
  run.print(
    hasCa ? '[certs] Using existing ca certificate authority' : '[certs] Generating "ca" certificate and key',
    '[certs] Generating "apiserver" certificate and key',
    '[kubeconfig] Writing "admin.conf" kubeconfig file',
  );
  for (const path of KUBECONFIGS)
    run.write(path, kubeletKubeconfig(`${run.address}:${API_PORT}`).replace(/ {2}user:\n[^]*/, '  user: {}\n'));
  for (const component of PLANE_COMPONENTS) {
    run.write(manifestPath(component), staticPodManifest(component, settings));
    run.print(
      component === 'etcd'
        ? `[etcd] Creating static Pod manifest for local etcd in "/${STATIC_PODS}"`
        : `[control-plane] Creating static Pod manifest for "${component}"`,
    );
  }
  run.record('manifestsWritten');
}

function waitForControlPlane(run: Run): void {
  run.print(`[control-plane-check] Waiting for healthy control plane components. This can take up to ${formatDuration(HEALTH_TIMEOUT_US)}`);
  const fromUs = run.unixUs;
  for (const component of PLANE_COMPONENTS.slice(1)) {
    const isHealthy = run.waitFor(component, Math.max(0, fromUs + HEALTH_TIMEOUT_US - run.unixUs));
    run.print(`[control-plane-check] ${component} is ${isHealthy ? '' : 'not '}healthy after ${formatDuration(run.unixUs - fromUs)}`);
    if (!isHealthy)
      throw new KubeadmError(
        `error execution phase wait-control-plane: failed while waiting for the control plane to start: ${component} check failed. List the containers with 'crictl ps -a'.`,
      );
  }
}

function markControlPlane(run: Run): void {
  const others = waitForNode(run, 'mark-control-plane').spec?.taints?.filter(({ key }) => key !== ROLE) ?? [];
  const body = { metadata: { labels: { [ROLE]: '' } }, spec: { taints: [...others, { key: ROLE, effect: 'NoSchedule' }] } };
  run.require({ verb: 'patch', gvr: NODES, name: run.name, body });
  run.print(`[mark-control-plane] Marking the node ${run.name} as control-plane by adding the taints [${ROLE}:NoSchedule]`);
  run.record('controlPlaneMarked');
}

/** Lets CoreDNS run on the control plane, which is the only node at first. */
function withToleration(object: ApiObject): unknown {
  if (object.kind !== 'Deployment') return object;
  const { spec } = object as Deployment;
  const podSpec = { ...spec?.template.spec, tolerations: [{ key: ROLE, effect: 'NoSchedule' }] };
  return { ...object, spec: { ...spec, template: { ...spec?.template, spec: podSpec } } };
}

function installAddons(run: Run): void {
  const addons = run.machine.directory?.addons ?? [];
  for (const object of addons) {
    const kind = byKind(object.apiVersion, object.kind);
    if (kind) run.require({ verb: 'create', gvr: gvrOf(kind), namespace: object.metadata.namespace ?? '', body: withToleration(object) });
    if (object.kind === 'Deployment') run.print('[addons] Applied essential addon: CoreDNS');
    if (object.kind === 'DaemonSet') run.print('[addons] Applied essential addon: kube-proxy');
  }
  if (addons.length > 0) run.record('addonsInstalled');
}

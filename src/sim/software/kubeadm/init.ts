// kubeadm init: turns a machine into the control plane.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { formatDuration } from '#lib/go/duration.ts';
import type { Deployment } from '../../api/generated/types.ts';
import { gvrOf } from '../../api/kind.ts';
import { byKind } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/meta.ts';
import { NODES } from '../../api/resources.ts';
import { STATIC_PODS } from '../../node/machine/paths.ts';
import { PLANE_COMPONENTS } from '../bare-machine/containers.ts';
import { ADMIN_KUBECONFIG, writeCredentials } from './credentials.ts';
import { mirrored } from './images.ts';
import { settingsOf } from './init-settings.ts';
import type { InitSettings } from './init-settings.ts';
import { staticPodManifest } from './manifests.ts';
import { HEALTH_TIMEOUT_US, dnsAddressIn, preflight, startKubelet, waitForNode } from './phases.ts';
import { KubeadmError } from './run.ts';
import type { Run } from './run.ts';
import { chooseToken, createToken, joinCommand, ttlOf, uniqueHex } from './tokens.ts';

const ROLE = 'node-role.kubernetes.io/control-plane';
const COPY_KUBECONFIG = `you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${ADMIN_KUBECONFIG} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, `;
export const KUBECONFIGS = ['admin', 'controller-manager', 'scheduler'].map((name) => `/etc/kubernetes/${name}.conf`);
const manifestPath = (component: string): string => `/${STATIC_PODS}/${component}.yaml`;

/** The steps that make the control plane's files. */
const FILE_STEPS = { writeCredentials, staticPodManifest };

export function init(run: Run, settings = settingsOf(run), steps = FILE_STEPS): void {
  const [token, ttlUs] = [chooseToken(run, run.args.value('token')), ttlOf(run, 'token-ttl')];
  const other = run.machine.directory?.controlPlane ?? '';
  if (other !== '' && other !== run.name)
    throw new KubeadmError(
      `this would start a second cluster, and ${SIMULATES} one. Use kubeadm join here, or first run kubeadm reset on ${other}.`,
    );
  run.print(`[init] Using Kubernetes version: ${run.gitVersion}`);
  const runs = (phase: string): boolean => !settings.skippedPhases.some((each) => `${phase}/`.startsWith(`${each}/`));
  if (runs('preflight')) preflight(run, 'init', PLANE_COMPONENTS.map(manifestPath));
  writeFiles(run, settings, steps);
  startKubelet(run, settings.endpoint, settings.serviceCidr, 'wait-control-plane');
  waitForControlPlane(run);
  if (runs('mark-control-plane')) markControlPlane(run);
  const showsToken = !run.args.has('skip-token-print');
  if (showsToken) run.print(`[bootstrap-token] Using token: ${token}`);
  createToken(run, token, ttlUs);
  installAddons(run, settings, runs);
  if (!runs('show-join-command')) return;
  run.print(
    '\nYour Kubernetes control-plane has initialized successfully!\n',
    `To start using your cluster, ${COPY_KUBECONFIG}you can run:\n\n  export KUBECONFIG=${ADMIN_KUBECONFIG}\n`,
    'You should now deploy a pod network to the cluster.\n',
    'Then you can join any number of worker nodes by running the following on each as root:\n',
    joinCommand(run, showsToken ? token : '<value withheld>'),
  );
}

function writeFiles(run: Run, settings: InitSettings, steps: typeof FILE_STEPS): void {
  const hasCa = run.machine.ownsCa;
  steps.writeCredentials(run, settings.endpoint, hasCa ? run.machine.caHash : uniqueHex(run, 'ca'));
  run.print(
    hasCa ? '[certs] Using existing ca certificate authority' : '[certs] Generating "ca" certificate and key',
    '[certs] Generating "apiserver" certificate and key',
    '[kubeconfig] Writing "admin.conf" kubeconfig file',
  );
  for (const component of PLANE_COMPONENTS) {
    run.write(manifestPath(component), steps.staticPodManifest(component, settings));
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

/** Gives an add-on the repository's images, and the DNS Service its address in the Service range. */
function configured(object: ApiObject, { repository, serviceCidr }: InitSettings): ApiObject {
  return JSON.parse(JSON.stringify(object), (key, value: unknown) =>
    key === 'clusterIP' ? dnsAddressIn(serviceCidr) : key === 'image' ? mirrored(String(value), repository) : value,
  ) as ApiObject;
}

function installAddons(run: Run, settings: InitSettings, runs: (phase: string) => boolean): void {
  const addons = (run.machine.directory?.addons ?? [])
    .filter(({ metadata }) => runs(metadata.name === 'kube-proxy' ? 'addon/kube-proxy' : 'addon/coredns'))
    .map((object) => configured(object, settings));
  for (const object of addons) {
    const kind = byKind(object.apiVersion, object.kind);
    if (kind) run.require({ verb: 'create', gvr: gvrOf(kind), namespace: object.metadata.namespace ?? '', body: withToleration(object) });
    if (object.kind === 'Deployment') run.print('[addons] Applied essential addon: CoreDNS');
    if (object.kind === 'DaemonSet') run.print('[addons] Applied essential addon: kube-proxy');
  }
  if (addons.length > 0) run.record('addonsInstalled');
}

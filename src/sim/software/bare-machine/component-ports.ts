// The health and diagnostic ports of the control plane's components, other than the API server.
import type { PlaneComponent } from '../../wire/setup.ts';
import type { ContainerRecord } from '../../node/runtime/state.ts';

const HEALTH_PATHS = ['healthz', 'livez', 'readyz'];
const OTHER_PATHS = ['', 'configz', 'flagz', 'health', 'metrics', 'metrics/slis', 'statusz', 'version'];

/** The first port of each listens on localhost only, as kubeadm configures it. */
const PORTS: Readonly<Partial<Record<PlaneComponent, readonly [number, ...number[]]>>> = {
  etcd: [2381, 2379, 2380],
  'kube-controller-manager': [10_257],
  'kube-scheduler': [10_259],
};

/** Opens a running component's ports. Its health checks pass, and the other paths say that they are not simulated. */
export function componentPorts(component: PlaneComponent, { plan }: ContainerRecord): Partial<ContainerRecord> {
  const ports = PORTS[component];
  if (!ports) return {};
  const endpoints = (paths: readonly string[]): readonly string[] => ports.flatMap((port) => paths.map((path) => `${port}/${path}`));
  return {
    plan: { ...plan, loopback: [ports[0]] },
    answers: Object.fromEntries(endpoints([...HEALTH_PATHS, ...OTHER_PATHS]).map((endpoint) => [endpoint, 200])),
    bodies: Object.fromEntries(endpoints(HEALTH_PATHS).map((endpoint) => [endpoint, 'ok'])),
  };
}

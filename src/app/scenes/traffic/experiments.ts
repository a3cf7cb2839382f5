// Predefined pairs of futures to compare. The two command lists in a pair differ in one respect.
import type { AppObject, AppsAnswer } from '#protocol/index.ts';
import { quote } from '#lib/shell/quote.ts';
import { LinkIndex } from '../apps/bands.ts';
import { patchCommand, rolloutCommand, scaleCommand } from '../apps/commands.ts';

export interface Experiment {
  readonly id: 'probe' | 'replicas' | 'proxy' | 'own';
  /** One command on each line. */
  readonly commands: readonly [string, string];
  /** Commands that run to completion before the two futures are forked. */
  readonly preparation?: string;
}

/** Removes the handler that a probe or a hook may already have. */
const NO_HANDLERS = { exec: null, httpGet: null };

const kubectl = (args: readonly string[]): string => ['kubectl', ...args].map(quote).join(' ');

/** Finds the first Deployment behind a Service or an Ingress, and the port on which it gets the requests. */
function backendOf(graph: AppsAnswer, target: string): { readonly deployment: AppObject; readonly port: string | number } | undefined {
  const index = new LinkIndex(graph);
  const start = index.get(target);
  const services = start?.role === 'entry' ? index.targets(start, 'routes') : start ? [start] : [];
  for (const service of services) {
    const deployment = index.targets(service, 'routes').find(({ kind }) => kind === 'Deployment');
    if (deployment) return { deployment, port: service.targetPort ?? 80 };
  }
  return undefined;
}

function patchContainer(deployment: AppObject, change: object, annotations: object = {}): string {
  const containers = [{ name: deployment.controller?.containers?.[0]?.name, ...change }];
  return kubectl(patchCommand(deployment, { spec: { template: { metadata: { annotations }, spec: { containers } } } }));
}

/** Adds a preStop pause to both futures. Without it, a rollout also loses requests to pods that stop before kube-proxy removes them. */
function addStopDelay(deployment: AppObject): string {
  const patch = patchContainer(deployment, { lifecycle: { preStop: { ...NO_HANDLERS, sleep: { seconds: 3 } } } });
  return `${patch}\n${kubectl(rolloutCommand(deployment, 'status'))}`;
}

function slowRollout(deployment: AppObject, readinessProbe: object | null, release: string): string {
  return patchContainer(deployment, { readinessProbe }, { 'wheelhouse.dev/behavior': 'ready-after=5s', release });
}

function proxyMode(mode: string): string {
  const patch = JSON.stringify({ data: { 'config.conf': `mode: ${mode}` } });
  return [
    kubectl(['-n', 'kube-system', 'patch', 'configmap', 'kube-proxy', '-p', patch]),
    kubectl(['-n', 'kube-system', 'rollout', 'restart', 'daemonset/kube-proxy']),
  ].join('\n');
}

/** @param release any text that differs from one call to the next, so that the pod template changes */
export function experimentsFor(graph: AppsAnswer, target: string, hasKubeProxy: boolean, release: string): readonly Experiment[] {
  const backend = backendOf(graph, target);
  const experiments: Experiment[] = [];
  if (backend) {
    const { deployment, port } = backend;
    const probe = { ...NO_HANDLERS, grpc: null, tcpSocket: { port }, periodSeconds: 1 };
    experiments.push(
      {
        id: 'probe',
        preparation: addStopDelay(deployment),
        commands: [slowRollout(deployment, null, release), slowRollout(deployment, probe, release)],
      },
      { id: 'replicas', commands: [kubectl(scaleCommand(deployment, 1)), kubectl(scaleCommand(deployment, 3))] },
    );
  }
  if (hasKubeProxy) experiments.push({ id: 'proxy', commands: [proxyMode('iptables'), proxyMode('ipvs')] });
  return [...experiments, { id: 'own', commands: ['', ''] }];
}

/** The test ids of the parts of the Cluster picture, by the resource that they draw. */
const CLUSTER_PARTS: Readonly<Record<string, string>> = {
  nodes: 'cluster-machine',
  pods: 'cluster-pod',
  services: 'cluster-service',
  'ingresses.networking.k8s.io': 'cluster-router',
  'httproutes.gateway.networking.k8s.io': 'cluster-router',
  'gateways.gateway.networking.k8s.io': 'cluster-router',
  persistentvolumeclaims: 'cluster-disk',
  'deployments.apps': 'cluster-workload',
  'replicasets.apps': 'cluster-workload',
  'statefulsets.apps': 'cluster-workload',
  'daemonsets.apps': 'cluster-workload',
  'jobs.batch': 'cluster-workload',
  'cronjobs.batch': 'cluster-workload',
};

/** Returns the test id of the part of the Cluster picture that draws an object or a component. */
function clusterTestId(at: string): string | undefined {
  const [resource = '', ...rest] = at.split('/');
  return rest.length > 0 ? CLUSTER_PARTS[resource] : 'cluster-component';
}

/** Returns the CSS selector for the card that an option's `at` names. */
export function cardSelector(at: string): string {
  const name = at.replace(/\*$/, '').replaceAll(/[^\w./:-]/g, '_');
  const operator = at.endsWith('*') ? '^=' : '=';
  const testIds = [`component-${name}`, `part-${name}`, name.replace('nodes//', 'decision-node-')];
  const selectors = [`[data-key${operator}"${name}"]`, ...testIds.map((id) => `[data-testid${operator}"${id}"]`)];

  const inCluster = clusterTestId(name);
  const ownName = name.slice(name.lastIndexOf('/') + 1);
  if (inCluster) selectors.push(`[data-testid="${inCluster}"]${ownName && `[data-name${operator}"${ownName}"]`}`);
  return `:is(${selectors.join(', ')})`;
}

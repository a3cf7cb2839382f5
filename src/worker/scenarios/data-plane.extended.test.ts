// Requests are served from what the nodes already know, so they succeed whichever parts of the control plane are down.
import { describe, expect, it } from 'vitest';
import { MACHINE_NAMES, machineId } from '#lib/kubernetes/control-plane.ts';
import { ingressNginx } from '#lib/catalog/addons/ingress-nginx.ts';
import { nginxGateway } from '#lib/catalog/addons/nginx-gateway.ts';
import type { WorldConfig } from '#protocol/index.ts';
import { DEFAULT_CONFIG, withControlPlanes } from '#app/state/config.ts';
import { PageCluster, pod } from '#testing/page-cluster.ts';

const APPLICATION = `
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: v1
kind: Service
metadata: {name: local}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: inner}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: closed}
spec: {selector: {app: closed}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {matchLabels: {app: closed}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: nginx
  rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: inner, port: {number: 80}}}}]}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: nginx}
spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: web}
spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec: {parentRefs: [{name: web}], rules: [{backendRefs: [{name: inner, port: 80}]}]}
`;
const WELCOME = 'Welcome to nginx!';
/** Makes its first requests after the control plane has stopped. */
const CLIENT_SCRIPT = 'sleep 100; wget -qO- inner; wget -T 2 -qO- closed; sleep 3600';

function clusterWithApplication(config: WorldConfig): PageCluster {
  const cluster = new PageCluster(config);
  for (const text of [ingressNginx.text, nginxGateway.text, APPLICATION]) {
    cluster.input({ type: 'kubectl', args: ['apply', '-f', 'app.yaml'], files: [{ name: 'app.yaml', text }] });
    cluster.play(30);
  }
  const client = pod('client', { image: 'busybox', command: ['sh', '-c', CLIENT_SCRIPT] }, { nodeName: 'node-1' });
  cluster.apply([pod('web', { image: 'nginx' }), pod('closed', { image: 'nginx' }), client], 60);
  return cluster;
}

const VISITED = [
  { kind: 'Service', name: 'web' },
  { kind: 'Service', name: 'inner' },
  { kind: 'Ingress', name: 'web' },
] as const;
const HIGHLY_AVAILABLE = withControlPlanes(DEFAULT_CONFIG, 3);

describe.each([
  ['the API server', DEFAULT_CONFIG, ['kube-apiserver']],
  ['etcd', DEFAULT_CONFIG, ['etcd']],
  ['the controller manager and the scheduler', DEFAULT_CONFIG, ['kube-controller-manager', 'kube-scheduler']],
  ['every control-plane machine', HIGHLY_AVAILABLE, MACHINE_NAMES.map(machineId)],
])('without %s', (_name, config, components) => {
  it('answers the terminal, nodes, pods and new visitors, and still enforces policies', () => {
    const cluster = clusterWithApplication(config);
    const read = (object: string, path: string): string => cluster.kubectl(`get ${object} -o jsonpath={${path}}`);
    const addresses = [
      ...['service/web', 'service/local', 'ingress/web'].map((object) => read(object, '.status.loadBalancer.ingress[0].ip')),
      read('gateway/web', '.status.addresses[0].value'),
      `${read('node/node-2', '.status.addresses[0].address')}:30080`,
    ];
    const clusterIp = read('service/inner', '.spec.clusterIP');
    for (const component of components) cluster.input({ type: 'componentStop', component });

    // Two minutes outlast every lease, and the grace period after which a node would count as unreachable.
    for (const waitSeconds of [1, 120]) {
      cluster.play(waitSeconds);
      for (const address of addresses) expect(cluster.run([`http://${address}`], 2, 'curl')).toContain(WELCOME);
      expect(cluster.run(['node-3', `curl -s ${clusterIp}`], 2, 'ssh')).toContain(WELCOME);
    }
    const log = cluster.run(['node-1', 'cat /var/log/pods/default_client_*/app/0.log'], 2, 'ssh');
    expect(log).toContain(WELCOME);
    expect(log).toContain('download timed out');

    for (const target of VISITED) cluster.input({ type: 'visitors', ...target, namespace: 'default', rate: 1 });
    cluster.play(10.5);
    expect(cluster.query({ type: 'traffic' }).visitors).toMatchObject(VISITED.map(() => ({ answered: 10, failed: 0 })));
  });
});

import { serviceAccountWith } from '#lib/kubernetes/manifests/access.ts';
import type { Manifest } from './addon.ts';

export const INGRESS_NGINX_PERMISSIONS = [
  ['networking.k8s.io', 'ingresses, ingressclasses', 'get, list, watch'],
  ['networking.k8s.io', 'ingresses/status', 'update'],
  ['', 'services', 'get, list, watch'],
  ['discovery.k8s.io', 'endpointslices', 'get, list, watch'],
  ['', 'events', 'create, patch'],
  ['coordination.k8s.io', 'leases', 'get, create, update'],
] as const;

const ACCESS = serviceAccountWith('ingress-nginx', 'ingress-nginx', INGRESS_NGINX_PERMISSIONS);

const NAME_LABEL = 'app.kubernetes.io/name: ingress-nginx';
/** Guides wait for the controller by these labels, and NetworkPolicies select it by them. */
const POD_LABELS = `${NAME_LABEL}, app.kubernetes.io/instance: ingress-nginx, app.kubernetes.io/component: controller`;

interface Variant {
  readonly podLabels: string;
  /** The fields of the Service that say how it is reached. */
  readonly exposure: readonly string[];
  /** The controller also serves the Ingresses that name no class. */
  readonly isDefault: boolean;
}

/** Writes a minimal ingress-nginx under the usual object names. The API server stands in for its admission webhook. */
const textOf = ({ podLabels, exposure, isDefault }: Variant): string => `apiVersion: v1
kind: Namespace
metadata: {name: ingress-nginx}
---
${ACCESS}---
apiVersion: v1
kind: Service
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
spec:
  ${exposure.join('\n  ')}
  selector: {app.kubernetes.io/name: ingress-nginx}
  ports:
    - {name: http, port: 80}
    - {name: https, port: 443}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: ingress-nginx}
  template:
    metadata:
      labels: {${podLabels}}
    spec:
      serviceAccountName: ingress-nginx
      containers:
        - name: controller
          image: registry.k8s.io/ingress-nginx/controller:v1.15.1
          args:
            - /nginx-ingress-controller
            - --publish-service=ingress-nginx/ingress-nginx-controller
            - --election-id=ingress-nginx-leader${isDefault ? '\n            - --watch-ingress-without-class=true' : ''}
          readinessProbe:
            httpGet: {path: /healthz, port: 10254}
            initialDelaySeconds: 10
          resources:
            requests: {cpu: 100m, memory: 90Mi}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx${isDefault ? ', annotations: {ingressclass.kubernetes.io/is-default-class: "true"}' : ''}}
spec:
  controller: k8s.io/ingress-nginx
`;

const BEHIND_LOAD_BALANCER = { exposure: ['type: LoadBalancer', 'externalTrafficPolicy: Local'], isDefault: false };

export const ingressNginx: Manifest = { name: 'ingress-nginx.yaml', text: textOf({ ...BEHIND_LOAD_BALANCER, podLabels: POD_LABELS }) };

/** The text that lessons of earlier releases include. Marking compares a set-up's files letter by letter. */
export const ingressNginxWithOneLabel: Manifest = { ...ingressNginx, text: textOf({ ...BEHIND_LOAD_BALANCER, podLabels: NAME_LABEL }) };

/**
 * minikube's add-on. There, host ports make the controller answer at the node's address; here, an external IP does. The Deployment also
 * selects its pods by only one label, where the real one uses several.
 */
export const minikubeIngress = (address: string): Manifest => ({
  name: 'ingress-deploy.yaml',
  text: textOf({ podLabels: POD_LABELS, exposure: ['type: NodePort', `externalIPs: [${address}]`], isDefault: true }),
});

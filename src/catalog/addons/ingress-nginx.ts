import { serviceAccountWith } from '../../base/manifests/access.ts';
import type { Manifest } from './addon.ts';

const ACCESS = serviceAccountWith('ingress-nginx', 'ingress-nginx', [
  ['networking.k8s.io', 'ingresses, ingressclasses', 'get, list, watch'],
  ['networking.k8s.io', 'ingresses/status', 'update'],
  ['', 'services', 'get, list, watch'],
  ['discovery.k8s.io', 'endpointslices', 'get, list, watch'],
  ['', 'events', 'create, patch'],
  ['coordination.k8s.io', 'leases', 'get, create, update'],
]);

/** A minimal ingress-nginx behind a cloud load balancer, under the usual object names. It has no admission webhook. */
export const ingressNginx: Manifest = {
  name: 'ingress-nginx.yaml',
  text: `apiVersion: v1
kind: Namespace
metadata: {name: ingress-nginx}
---
${ACCESS}---
apiVersion: v1
kind: Service
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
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
      labels: {app.kubernetes.io/name: ingress-nginx}
    spec:
      serviceAccountName: ingress-nginx
      containers:
        - name: controller
          image: registry.k8s.io/ingress-nginx/controller:v1.15.1
          args:
            - /nginx-ingress-controller
            - --publish-service=ingress-nginx/ingress-nginx-controller
            - --election-id=ingress-nginx-leader
          readinessProbe:
            httpGet: {path: /healthz, port: 10254}
            initialDelaySeconds: 10
          resources:
            requests: {cpu: 100m, memory: 90Mi}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec:
  controller: k8s.io/ingress-nginx
`,
};

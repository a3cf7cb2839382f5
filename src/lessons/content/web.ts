import type { FileText } from '../../protocol/index.ts';

/** Identical web servers, the starting point of several lessons. */
export function webServers(replicas: number): FileText {
  return {
    name: 'servers.yaml',
    text: `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
`,
  };
}

import type { FileText } from '../../protocol/index.ts';

/** Some equal web servers, which several lessons begin with. */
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

// Pods for the tests of the Node view. All are placed on node-2.

export const SIDECAR_POD = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: node-2
  volumes: [{name: logs, emptyDir: {}}]
  initContainers:
    - {name: setup, image: busybox, command: [sh, -c, 'echo hello > /logs/ready; sleep 5'], volumeMounts: [{name: logs, mountPath: /logs}]}
    - {name: reader, image: busybox, restartPolicy: Always, command: [sleep, '3600'], volumeMounts: [{name: logs, mountPath: /logs}]}
  containers:
    - name: nginx
      image: nginx:1.27
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      volumeMounts: [{name: logs, mountPath: /var/log/nginx}]
      readinessProbe: {httpGet: {port: 80}}
      livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 120}
---
`;

export const FAILING_PODS = `apiVersion: v1
kind: Pod
metadata: {name: crash}
spec:
  nodeName: node-2
  containers: [{name: app, image: busybox, command: [sh, -c, 'exit 3']}]
---
apiVersion: v1
kind: Pod
metadata: {name: typo}
spec:
  nodeName: node-2
  hostNetwork: true
  containers: [{name: app, image: 'nginx:1.277777'}]
---
`;

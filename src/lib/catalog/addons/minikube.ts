// The manifests that stand for minikube's add-ons. That of `ingress` needs a node's address, and is in ingress-nginx.ts.
import { CSI_DRIVER } from '#lib/kubernetes/storage-drivers.ts';
import type { Manifest } from './addon.ts';
import { DASHBOARD_ADDON, METRICS_SERVER_ADDON } from './monitoring.ts';

/** The class with which a cluster starts. Its fields must stay the same, because most cannot be changed. */
const DEFAULT_CLASS: Manifest = {
  name: 'default-storageclass.yaml',
  text: `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: ${CSI_DRIVER}
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
`,
};

/** The built-in driver does the provisioner's work. */
const PROVISIONER: Manifest = {
  name: 'storage-provisioner.yaml',
  text: `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: ${CSI_DRIVER}
spec:
  attachRequired: true
  podInfoOnMount: false
  fsGroupPolicy: File
`,
};

/** Guides wait for the Deployment, and look for its pod. The simulator's own metrics-server answers the requests. */
const METRICS_SERVER: Manifest = {
  name: METRICS_SERVER_ADDON.manifest.name,
  text: `apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-server
  namespace: kube-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-server
  namespace: kube-system
  labels:
    k8s-app: metrics-server
spec:
  selector:
    matchLabels:
      k8s-app: metrics-server
  template:
    metadata:
      labels:
        k8s-app: metrics-server
    spec:
      serviceAccountName: metrics-server
      priorityClassName: system-cluster-critical
      containers:
        - name: metrics-server
          image: registry.k8s.io/metrics-server/metrics-server:v0.8.1
          ports:
            - name: https
              containerPort: 10250
          resources:
            requests:
              cpu: 100m
              memory: 200Mi
---
apiVersion: v1
kind: Service
metadata:
  name: metrics-server
  namespace: kube-system
  labels:
    k8s-app: metrics-server
spec:
  selector:
    k8s-app: metrics-server
  ports:
    - name: https
      port: 443
      targetPort: https
---
${METRICS_SERVER_ADDON.manifest.text}`,
};

export const MINIKUBE_ADDONS: ReadonlyMap<string, Manifest> = new Map([
  ['dashboard', DASHBOARD_ADDON.manifest],
  ['default-storageclass', DEFAULT_CLASS],
  ['metrics-server', METRICS_SERVER],
  ['storage-provisioner', PROVISIONER],
]);

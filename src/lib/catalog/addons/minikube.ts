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

export const MINIKUBE_ADDONS: ReadonlyMap<string, Manifest> = new Map([
  ['dashboard', DASHBOARD_ADDON.manifest],
  ['default-storageclass', DEFAULT_CLASS],
  ['metrics-server', METRICS_SERVER_ADDON.manifest],
  ['storage-provisioner', PROVISIONER],
]);

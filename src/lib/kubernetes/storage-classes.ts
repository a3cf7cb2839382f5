/** The classes that clouds and local clusters have. They tell a misspelt name from one that is only unknown. */
export const KNOWN_STORAGE_CLASSES: readonly string[] =
  `gp2 gp3 io1 io2 ebs-sc efs-sc nfs-sc hostpath local-path microk8s-hostpath longhorn default managed managed-csi
  managed-premium azurefile standard-rwo standard-rwx premium-rwo premium-rwx do-block-storage csi-disk csi-nas csi-nfs csi-obs csi-sfs
  alicloud-disk-ssd alicloud-disk-essd nfs-client nfs-csi`.split(/\s+/);

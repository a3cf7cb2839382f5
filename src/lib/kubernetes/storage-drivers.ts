// The names of the CSI drivers, and of the in-tree volume plugins that such drivers replaced.

/** The kinds of storage system that the storage add-ons provide. */
export type AddonStorage = 'local' | 'disk' | 'cephfs' | 'glusterfs';

export const driverName = (storage: AddonStorage): string => `${storage}.csi.wheelhouse.dev`;

/** The two shared file systems behave alike. Their servers are not simulated, and so never fail. */
export const isSharedFileSystem = (storage: string | undefined): boolean => storage === 'cephfs' || storage === 'glusterfs';

/** Returns the storage system behind an add-on's driver, or undefined for any other driver. */
export function addonStorageOf(driver: string | undefined): AddonStorage | undefined {
  return (['local', 'disk', 'cephfs', 'glusterfs'] as const).find((storage) => driverName(storage) === driver);
}

/** The driver installed on every node. StorageClasses name it as their provisioner. */
export const CSI_DRIVER = 'csi.wheelhouse.dev';

/** The built-in driver has a disk for any handle with this prefix. It stands in for a disk that a cloud would provision. */
export const STAND_IN_HANDLE_PREFIX = 'wheelhouse.dev-';

export const isSimulatedDriver = (driver: string): boolean => driver === CSI_DRIVER || addonStorageOf(driver) !== undefined;

/** The built-in driver also stands in for the provisioners of small local clusters, which tutorials name in their StorageClasses. */
export const PROVISIONER_ALIASES: ReadonlySet<string> = new Set(['k8s.io/minikube-hostpath', 'rancher.io/local-path']);

/** Volume types that remain in the API but that the kubelet no longer supports. */
const REMOVED_PLUGINS = ['cephfs', 'flocker', 'glusterfs', 'photonPersistentDisk', 'quobyte', 'rbd', 'scaleIO', 'storageos'] as const;
export type RemovedPlugin = (typeof REMOVED_PLUGINS)[number];

/** Returns the removed plugin that a pod's volume or a PersistentVolume's spec uses. */
export function removedPluginOf(source: Partial<Readonly<Record<RemovedPlugin, unknown>>> | undefined): RemovedPlugin | undefined {
  return REMOVED_PLUGINS.find((plugin) => source?.[plugin]);
}

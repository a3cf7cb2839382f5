// Messages that carry the files in a volume between the kubelet, the runtime, the storage plugin and the storage backend.
import type { FileEvent } from './files.ts';
import type { Request } from './rpc.ts';

/** The kubelet writes into a volume of a pod: these are its files from now on. */
export interface WriteFiles {
  readonly type: 'write-files';
  readonly podUid: string;
  readonly name: string;
  readonly files: Readonly<Record<string, string | undefined>>;
}
/** The storage plugin mounts a volume with what is in it, or has heard what another machine has written there. */
export interface MountVolume {
  readonly type: 'mount-volume';
  readonly volume: string;
  readonly files: readonly FileEvent[];
  readonly isShared: boolean;
}
export interface UnmountVolume extends Request<'unmount-volume'> {
  readonly volume: string;
}
/** What has been written since the last time; the number is that of the request to unmount it, else 0. */
export interface VolumeWritten extends Request<'volume-written'> {
  readonly volume: string;
  readonly files: readonly FileEvent[];
}
export type VolumeMessage = WriteFiles | MountVolume | UnmountVolume;

/** The storage plugin of a node reads and writes the storage behind a volume. */
interface StorageRequest<T extends string> extends Request<T> {
  readonly volumeId: string;
}
export type ReadStorage = StorageRequest<'storage-read'>;
/** Number 0: another machine has written these. */
export interface StorageContent extends StorageRequest<'storage-read-response'> {
  readonly files: readonly FileEvent[];
  readonly isShared: boolean;
}
export interface WriteStorage extends StorageRequest<'storage-write'> {
  readonly files: readonly FileEvent[];
}
export type StorageWritten = StorageRequest<'storage-write-response'>;

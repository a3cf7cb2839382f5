// runc cannot mount a directory volume over a file in the image. This usually means that subPath was forgotten.
import type { CatalogueImage } from '../../../catalog/images/entry.ts';
import type { Mount } from '../../wire/files.ts';
import { contentsOf, installedServers } from './image-software.ts';

const IN_EVERY_IMAGE = ['/etc/passwd', '/etc/group'];

/** Whether any image has a file at this path, in which case the volume's host path is needed for the error. */
export function mayBeFile(path: string): boolean {
  return IN_EVERY_IMAGE.includes(path) || installedServers.get().isMountedOver(path);
}

/** Returns runc's mount error, or undefined if all mounts succeed. */
export function mountProblem(image: CatalogueImage, mounts: readonly Mount[]): string | undefined {
  for (const { containerPath, folder, readOnly } of mounts) {
    if (folder === undefined || !(IN_EVERY_IMAGE.includes(containerPath) || contentsOf(image).mountedOver?.includes(containerPath)))
      continue;
    const flags = `${readOnly ? 'MS_RDONLY|' : ''}MS_BIND|MS_REC`;
    return `error mounting "${folder}" to rootfs at "${containerPath}": mount src=${folder}, dst=${containerPath}, dstFd=/proc/thread-self/fd/16, flags=${flags}: not a directory`;
  }
  return undefined;
}

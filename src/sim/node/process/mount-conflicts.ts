// runc cannot mount a directory volume over a file in the image. This usually means that subPath was forgotten.
import type { ContainerConfig } from '../../wire/cri.ts';

/** Files that users commonly mount over, by image name suffix. */
const FILES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/./, ['/etc/passwd', '/etc/group']],
  [
    /(?:^|\/)nginx(?:[:@]|$)/,
    ['/etc/nginx/nginx.conf', '/etc/nginx/mime.types', '/etc/nginx/conf.d/default.conf', '/usr/share/nginx/html/index.html'],
  ],
  [/(?:^|\/)httpd(?:[:@]|$)/, ['/usr/local/apache2/conf/httpd.conf', '/usr/local/apache2/htdocs/index.html']],
  [/(?:^|\/)prometheus(?:[:@]|$)/, ['/etc/prometheus/prometheus.yml']],
];

/** Whether any image has a file at this path, in which case the volume's host path is needed for the error. */
export function mayBeFile(path: string): boolean {
  return FILES.some(([, paths]) => paths.includes(path));
}

/** Returns runc's mount error, or undefined if all mounts succeed. */
export function mountProblem({ image, mounts }: Pick<ContainerConfig, 'image' | 'mounts'>): string | undefined {
  for (const { containerPath, folder, readOnly } of mounts) {
    if (folder === undefined || !FILES.some(([name, paths]) => name.test(image) && paths.includes(containerPath))) continue;
    const flags = `${readOnly ? 'MS_RDONLY|' : ''}MS_BIND|MS_REC`;
    return `error mounting "${folder}" to rootfs at "${containerPath}": mount src=${folder}, dst=${containerPath}, dstFd=/proc/thread-self/fd/16, flags=${flags}: not a directory`;
  }
  return undefined;
}

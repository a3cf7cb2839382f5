// A volume is a folder: where an image has a file, runc cannot mount it. It happens to who forgets subPath.
import type { ContainerConfig } from '../../wire/cri.ts';

/** By the end of an image's name: files that people want to replace. */
const FILES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/./, ['/etc/passwd', '/etc/group']],
  [
    /(?:^|\/)nginx(?:[:@]|$)/,
    ['/etc/nginx/nginx.conf', '/etc/nginx/mime.types', '/etc/nginx/conf.d/default.conf', '/usr/share/nginx/html/index.html'],
  ],
  [/(?:^|\/)httpd(?:[:@]|$)/, ['/usr/local/apache2/conf/httpd.conf', '/usr/local/apache2/htdocs/index.html']],
  [/(?:^|\/)prometheus(?:[:@]|$)/, ['/etc/prometheus/prometheus.yml']],
];

/** Whether some image has a file there: then it matters where on the machine the volume is. */
export function mayBeFile(path: string): boolean {
  return FILES.some(([, paths]) => paths.includes(path));
}

/** In runc's words; undefined if everything can be mounted. */
export function mountProblem({ image, mounts }: Pick<ContainerConfig, 'image' | 'mounts'>): string | undefined {
  for (const { containerPath, folder, readOnly } of mounts) {
    if (folder === undefined || !FILES.some(([name, paths]) => name.test(image) && paths.includes(containerPath))) continue;
    const flags = `${readOnly ? 'MS_RDONLY|' : ''}MS_BIND|MS_REC`;
    return `error mounting "${folder}" to rootfs at "${containerPath}": mount src=${folder}, dst=${containerPath}, dstFd=/proc/thread-self/fd/16, flags=${flags}: not a directory`;
  }
  return undefined;
}

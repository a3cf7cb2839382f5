// The configuration of well-known images: their command, their volumes and their ports.
import { pulledImage } from '../../../catalog/images/registry.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import type { BuiltImage } from '../../wire/built-image.ts';
import type { Labels } from '../../wire/docker.ts';
import { SCRATCH } from './image-cache.ts';

const ENTRYPOINT = 'docker-entrypoint.sh';

const NGINX_LABELS = { maintainer: 'NGINX Docker Maintainers <docker-maint@nginx.com>' };
/** By the name of the official image. */
const DECLARED: ReadonlyMap<string, readonly [command: readonly string[], ...volumes: string[]]> = new Map([
  ['hello-world', [['/hello']]],
  ['alpine', [['/bin/sh']]],
  ['debian', [['bash']]],
  ['ubuntu', [['/bin/bash']]],
  ['centos', [['/bin/bash']]],
  ['fedora', [['/bin/bash']]],
  ['python', [['python3']]],
  ['node', [[ENTRYPOINT, 'node']]],
  ['nginx', [[`/${ENTRYPOINT}`, 'nginx', '-g', 'daemon off;']]],
  ['httpd', [['httpd-foreground']]],
  ['tomcat', [['catalina.sh', 'run']]],
  ['redis', [[ENTRYPOINT, 'redis-server'], '/data']],
  ['mysql', [[ENTRYPOINT, 'mysqld'], '/var/lib/mysql']],
  ['mariadb', [[ENTRYPOINT, 'mariadbd'], '/var/lib/mysql']],
  ['postgres', [[ENTRYPOINT, 'postgres'], '/var/lib/postgresql/data']],
  ['mongo', [[ENTRYPOINT, 'mongod'], '/data/configdb', '/data/db']],
]);

export function declaredBy(image: string): { readonly command: readonly string[] | undefined; readonly volumes: readonly string[] } {
  const [command, ...volumes] = DECLARED.get(pulledImage(image).repository.replace('docker.io/library/', '')) ?? [];
  return { command, volumes };
}

/** Returns the paths at which a container of an image gets a volume. */
export const volumePathsOf = ({ base, config }: BuiltImage): readonly string[] => [
  ...(base === SCRATCH ? [] : declaredBy(base).volumes),
  ...(config.volumes ?? []),
];

export const imageLabelsOf = ({ base, config }: BuiltImage): Labels => ({
  ...(base !== SCRATCH && pulledImage(base).repository === 'docker.io/library/nginx' && NGINX_LABELS),
  ...config.labels,
});

export const exposedPortsOf = ({ image, containerPorts }: ContainerConfig): readonly number[] => [
  ...new Set([...pulledImage(image).ports, ...containerPorts]),
];

/** Returns a container's command line. For a public image whose command is not known, returns only the program's name. */
export function argvOf({ command, args, image }: ContainerConfig): readonly string[] {
  const { kind, repository, entrypoint } = pulledImage(image);
  const declared = command.length + args.length === 0 ? declaredBy(image).command : undefined;
  if (declared) return declared;
  if (command.length > 0 || (args.length > 0 && !entrypoint)) return [...command, ...args];
  return [kind === 'shell' ? 'sh' : (/([^/:]*)(?::[^/]*)?$/.exec(repository)?.[1] ?? ''), ...args];
}

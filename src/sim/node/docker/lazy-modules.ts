import { lazyModule } from '../../../base/lazy-module.ts';
import type { DockerState } from './state.ts';

export const dockerDaemon = lazyModule(() => import('./daemon.ts'));

/** Returns the daemon if its node has a container or a network of Docker. Other nodes need no download. */
export function activeDaemon({
  docker,
  dockerd,
}: {
  readonly docker: DockerState;
  readonly dockerd: typeof dockerDaemon;
}): typeof dockerDaemon.value {
  return docker.containers.length + docker.networks.length > 0 ? dockerd.get() : undefined;
}

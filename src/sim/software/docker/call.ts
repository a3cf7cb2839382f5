// The context passed to the Docker daemon's handlers, and Docker's containers together with the runtime's records of them.
import type { Context } from '../../kernel/actor.ts';
import type { VolumeBinding } from '../../wire/docker.ts';
import type { ContainerRecord, RuntimeState } from '../../node/runtime/state.ts';
import { updateDocker } from '../../node/runtime/docker-state.ts';
import type { DockerContainer } from '../../node/runtime/docker-state.ts';

/** One call from the CLI. */
export interface DockerCall {
  readonly state: RuntimeState;
  readonly requestId: number;
  readonly ctx: Context;
}

export interface FoundContainer extends DockerContainer {
  readonly record: ContainerRecord;
}

export function dockerContainers({ docker, containers }: RuntimeState): readonly FoundContainer[] {
  return docker.containers.flatMap((each) => {
    const record = containers.get(each.id);
    return record ? [{ ...each, record }] : [];
  });
}

export function updateContainer(state: RuntimeState, id: string, change: Partial<DockerContainer>): void {
  updateDocker(state, { containers: state.docker.containers.map((each) => (each.id === id ? { ...each, ...change } : each)) });
}

export const isRunning = ({ record }: FoundContainer): boolean => record.container.state === 'CONTAINER_RUNNING';

export const mountTypeOf = ({ source, tmpfs }: VolumeBinding): 'bind' | 'volume' | 'tmpfs' =>
  tmpfs ? 'tmpfs' : source.startsWith('/') ? 'bind' : 'volume';

/** Returns where the files of a bind mount or a volume are on the node. */
export const hostPathOf = (source: string): string => (source.startsWith('/') ? source : `/var/lib/docker/volumes/${source}/_data`);

// The context passed to the Docker daemon's handlers.
import type { Context } from '../../kernel/actor.ts';
import type { ContainerRecord, RuntimeState } from '../runtime/state.ts';
import type { DockerContainer } from './state.ts';

/** One call from the CLI. */
export interface DockerCall {
  readonly state: RuntimeState;
  readonly requestId: number;
  readonly ctx: Context;
}

export interface FoundContainer extends DockerContainer {
  readonly record: ContainerRecord;
}

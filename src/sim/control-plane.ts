// Finds the instances of control-plane components, whether the cluster has one machine or three.
//
// Code outside the simulator must use these functions and never a fixed actor id, because the ids differ with three machines.
import type { Server } from './apiserver/server.ts';
import type { LeaderLoop } from './client/leader-loop.ts';
import type { ActorId } from './kernel/actor.ts';
import type { Kernel } from './kernel/kernel.ts';
import { API_SERVER, API_SERVERS, instancesOf } from './wire/actors.ts';

type World = Pick<Kernel, 'stateOf'>;

export const hasThreeMachines = (world: World): boolean => API_SERVERS.some((id) => world.stateOf(id) !== undefined);

/** Returns the API server that has seen the newest revision, preferring one that is ready. Undefined before the cluster boots. */
export function apiServerIn(world: World): Server | undefined {
  const servers = [API_SERVER, ...API_SERVERS].flatMap((id) => (world.stateOf(id) as Server | undefined) ?? []);
  return servers.sort((a, b) => Number(b.phase === 'ready') - Number(a.phase === 'ready') || b.revision - a.revision)[0];
}

export function isLeading(world: World, id: ActorId): boolean {
  return (world.stateOf(id) as { readonly leader?: LeaderLoop } | undefined)?.leader?.elector.leading ?? false;
}

/** Returns the id of the controller manager or scheduler that does the work. If no instance leads, it is `kind` itself. */
export function activeInstance(world: World, kind: string): ActorId {
  return instancesOf(kind).find((id) => isLeading(world, id)) ?? kind;
}

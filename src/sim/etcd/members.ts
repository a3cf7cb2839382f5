// Finds the etcd members: a single `etcd`, `etcd/etcd-0` to `etcd/etcd-2`, or one on each control-plane machine.
import type { ActorId } from '../kernel/actor.ts';
import { ETCD, SINGLE_ETCD_MEMBER, STACKED_ETCD_MEMBERS, THREE_ETCD_MEMBERS } from '../wire/actors.ts';
import type { EtcdState } from './state.ts';

/** The part of Kernel that gives access to actor state. */
interface World {
  stateOf(id: ActorId): unknown;
}

const CLUSTERED = [...THREE_ETCD_MEMBERS, ...STACKED_ETCD_MEMBERS];

/** Returns the member ids; empty before the cluster boots. */
export function membersIn(world: World): readonly ActorId[] {
  return world.stateOf(ETCD) === undefined ? CLUSTERED.filter((id) => world.stateOf(id) !== undefined) : SINGLE_ETCD_MEMBER;
}

/**
 * Returns the state of the member with the highest revision, even if it is stopped, since applied entries are on a majority. Returns
 * undefined before the cluster boots.
 */
export function etcdIn(world: World): EtcdState | undefined {
  let latest: EtcdState | undefined;
  for (const id of membersIn(world)) {
    const state = world.stateOf(id) as EtcdState;
    if (!latest || state.store.revision > latest.store.revision) latest = state;
  }
  return latest;
}

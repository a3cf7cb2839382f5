// Who the members are: one called `etcd`, or three, `etcd/etcd-0` to `etcd/etcd-2`.
import type { ActorId } from '../kernel/actor.ts';
import { ETCD, SINGLE_ETCD_MEMBER, THREE_ETCD_MEMBERS } from '../wire/actors.ts';
import type { EtcdState } from './state.ts';

/** Where the states of actors are: a kernel. */
interface World {
  stateOf(id: ActorId): unknown;
}

/** The members of this world; none before it is on. */
export function membersIn(world: World): readonly ActorId[] {
  return world.stateOf(ETCD) === undefined ? THREE_ETCD_MEMBERS.filter((id) => world.stateOf(id) !== undefined) : SINGLE_ETCD_MEMBER;
}

/**
 * What etcd holds, whichever member answers: that of the member which has applied most, stopped or not, since a majority has
 * it. undefined before the world is on.
 */
export function etcdIn(world: World): EtcdState | undefined {
  let latest: EtcdState | undefined;
  for (const id of membersIn(world)) {
    const state = world.stateOf(id) as EtcdState;
    if (!latest || state.store.revision > latest.store.revision) latest = state;
  }
  return latest;
}

// Who the members are: one called `etcd`, or three, `etcd/etcd-0` to `etcd/etcd-2`.
import type { ActorId } from '../kernel/actor.ts';
import { OptionError } from '../option-error.ts';
import { ETCD } from '../wire/actors.ts';
import type { EtcdState } from './state.ts';

const ALONE: readonly ActorId[] = [ETCD];
const THREE: readonly ActorId[] = [0, 1, 2].map((number) => `${ETCD}/etcd-${number}`);

/** The members of a world with these options. Throws OptionError. */
export function membersOf({ 'etcd.members': count = '1' }: Readonly<Record<string, string | undefined>>): readonly ActorId[] {
  if (count === '1') return ALONE;
  if (count === '3') return THREE;
  throw new OptionError(`etcd.members ${JSON.stringify(count)} is not supported: expected 1 or 3`);
}

/** Where the states of actors are: a kernel. */
interface World {
  stateOf(id: ActorId): unknown;
}

/** The members of this world; none before it is on. */
export function membersIn(world: World): readonly ActorId[] {
  return world.stateOf(ETCD) === undefined ? THREE.filter((id) => world.stateOf(id) !== undefined) : ALONE;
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

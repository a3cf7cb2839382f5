// Takes a program that is not simulated for the server of a container that has to keep running, and that starts no other.
import { SECOND_US } from '#lib/base/time.ts';
import type { GuessedServer } from '../../linux/guesses.ts';
import type { ShellRun } from '../../linux/host.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import { loopbackOf } from './server-ports.ts';

/** A script that goes on for longer after a program, as `./import; sleep 3600` does, keeps its container running by itself. */
const LASTING_US = 60 * SECOND_US;

/**
 * Returns the program that a working application would keep running. `redis-sentinel` and `./worker | tee log` would end their containers,
 * and `./api & sleep infinity` would leave its declared port closed. A script that fails for a reason of its own has none.
 */
export function assumedServerOf({ guesses, serving, wanted, end }: ShellRun, config: ContainerConfig): GuessedServer | undefined {
  const { server } = guesses;
  if (!server || serving || config.expectation !== 'keepsRunning') return undefined;

  const hasPorts = config.containerPorts.length > 0;
  // A script that waits for the network may yet start a server.
  if (!end) return hasPorts && (!wanted || server.isInBackground) ? server : undefined;

  return end.exitCode === 0 && (hasPorts || end.atUs - server.atUs < LASTING_US) ? server : undefined;
}

export function withServer(run: ShellRun, { name, args, atUs }: GuessedServer, ports: readonly number[]): ShellRun {
  return {
    ...run,
    end: undefined,
    guessedArgs: args,
    serving: { atUs, ports, setup: { loopback: loopbackOf(args) } },
    unsimulated: [...run.unsimulated.filter((each) => each.name !== name), { kind: 'program', name }],
  };
}

import { WorldClient, type WorkerLike } from '../state/worker-client.ts';
import { takeWorker } from '../state/world-worker.ts';

/** Starts a simulator in a worker of its own, which leaves the open cluster alone. The caller closes it. */
export function backgroundCluster(): WorldClient {
  return new WorldClient({ create: () => takeWorker() as unknown as WorkerLike, onDeath: () => undefined, onSlow: () => undefined });
}

import type { WorldClient } from '../../state/worker-client.ts';

/** A cluster that nobody watches: a worker of its own in the page, or a host in Node. A refused command rejects. */
export type ClusterDriver = Pick<WorldClient, 'open' | 'update' | 'query' | 'save'>;

/** Lets the cluster run until it is idle. One that never is stops after three virtual minutes. */
export const settle = (driver: ClusterDriver): ReturnType<ClusterDriver['update']> =>
  driver.update({ type: 'step', granularity: 'quiet', background: false, horizonUs: 600_000_000 });

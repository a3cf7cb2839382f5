import type { WorldClient } from '../../state/worker-client.ts';

/** A headless cluster: a separate worker in the page, or a host in Node. A failed command rejects its promise. */
export type ClusterDriver = Pick<WorldClient, 'open' | 'update' | 'query' | 'save'>;

/** Runs the cluster until it is idle, or for at most three virtual minutes. */
export const settle = (driver: ClusterDriver): ReturnType<ClusterDriver['update']> =>
  driver.update({ type: 'step', granularity: 'quiet', background: false, horizonUs: 600_000_000 });

// Schedules the loading of code that the first view does not need.
import { usePorts } from './ports.ts';

/** A timeout, so that a cluster that fails to start does not block the rest of the page. */
const CLUSTER_TIMEOUT_MS = 4_000;

/** A busy browser may never report that it is idle. */
const IDLE_TIMEOUT_MS = 5_000;

/** Runs when the browser is idle. */
export function whenIdle(run: () => void): void {
  const start = globalThis.requestIdleCallback ?? ((idle: () => void) => setTimeout(idle, 100));
  start(() => run(), { timeout: IDLE_TIMEOUT_MS });
}

/** Runs once the session is ready, leaving the CPU to the simulation and the first view until then. Returns a cancel function. */
export function whenClusterIsReady(run: () => void): () => void {
  const isUp = (): boolean => usePorts.getState().editor !== undefined;
  if (isUp()) {
    run();
    return () => undefined;
  }
  const stop = (): void => {
    clearTimeout(timer);
    unsubscribe();
  };
  const once = (): void => {
    stop();
    run();
  };
  const timer = setTimeout(once, CLUSTER_TIMEOUT_MS);
  const unsubscribe = usePorts.subscribe(() => {
    if (isUp()) once();
  });
  return stop;
}

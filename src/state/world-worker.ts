// Creates the simulator's worker. Its script is the largest part of the page and a cluster takes time to boot, so the first
// worker starts before the rest of the page loads.
import type { Prepare } from '../protocol/index.ts';
import { configFromAddress, DEFAULT_CONFIG } from './config.ts';

/** The name must be unique, because it also names the worker's lock, which all tabs of the origin can see. */
function makeWorker(): Worker {
  return new Worker(new URL('../worker/worker.ts', import.meta.url), {
    type: 'module',
    name: `wheelhouse-world-${Date.now()}-${Math.random()}`,
  });
}

/** Reports a failed script load in the worker with the same event that Vite uses for the page. */
function reportMissingChunks(worker: Worker): void {
  const report = (): void => void globalThis.dispatchEvent(new Event('vite:preloadError'));
  worker.addEventListener('error', (event) => {
    // A script that throws fires an ErrorEvent, and a failed download a plain Event.
    if (!(event instanceof ErrorEvent)) report();
  });
  worker.addEventListener('message', (event) => {
    if (event.data !== 'missingChunk') return;
    event.stopImmediatePropagation();
    report();
  });
}

let first: Worker | undefined;

/** Starts a worker and boots the cluster that is most likely to be opened. */
export function startWorker(): void {
  const prepare: Prepare = { type: 'prepare', config: configFromAddress() ?? DEFAULT_CONFIG };
  first = makeWorker();
  // No client is attached yet. Drop this worker, so that the client creates its own and sees the error.
  first.onerror = () => {
    first = undefined;
  };
  first.postMessage(prepare);
}

/** Returns the worker from `startWorker` on the first call, then new ones. */
export function takeWorker(): Worker {
  const worker = first ?? makeWorker();
  first = undefined;
  reportMissingChunks(worker);
  return worker;
}

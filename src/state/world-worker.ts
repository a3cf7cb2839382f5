/** Reports a failed script load in the worker with the same event that Vite uses for the page. */
function reportMissingChunks(worker: Worker): void {
  const report = (): void => void globalThis.dispatchEvent(new Event('vite:preloadError'));
  worker.addEventListener('error', (event) => {
    // A script that throws fires an ErrorEvent, and a failed download a plain Event.
    if (!(event instanceof ErrorEvent)) report();
  });
  worker.addEventListener('message', (event) => {
    if (event.data !== 'missingChunk' && event.data !== 'missingSimulator') return;
    event.stopImmediatePropagation();
    if (event.data === 'missingSimulator') worker.dispatchEvent(new Event('error'));
    else report();
  });
}

/** Starts a simulator's worker. Its name must be unique, because it also names the worker's lock, which all tabs of the origin can see. */
export function startWorker(): Worker {
  const worker = new Worker(new URL('../worker/worker.ts', import.meta.url), {
    type: 'module',
    name: `wheelhouse-world-${Date.now()}-${Math.random()}`,
  });
  reportMissingChunks(worker);
  return worker;
}

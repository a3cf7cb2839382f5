// The entry of the simulator's worker.
import { startAfterPolyfills } from '../polyfills/start-worker.ts';

/** Browsers mark a failed download of a module only by its message. */
const NOT_DOWNLOADED = /imported module|module script|load failed/i;

startAfterPolyfills(() => import('./simulator.ts')).catch((error: unknown) => {
  if (NOT_DOWNLOADED.test(String(error))) self.postMessage('missingSimulator');
  else reportError(error);
});

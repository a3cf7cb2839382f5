// The entry of the simulator's worker.
import { startAfterPolyfills } from '../polyfills/start-worker.ts';
import { EARLY_SUFFIX } from '../protocol/early-worker.ts';

/** Browsers mark a failed download of a module only by its message. */
const NOT_DOWNLOADED = /imported module|module script|load failed/i;

/** The signal is the first message, and is not a command. */
function whenSignalled(): Promise<void> {
  return new Promise((resolve) => {
    const onSignal = (event: MessageEvent<unknown>): void => {
      event.stopImmediatePropagation();
      resolve();
    };
    self.addEventListener('message', onSignal, { once: true });
  });
}

const mayDownload = self.name.endsWith(EARLY_SUFFIX) ? whenSignalled() : Promise.resolve();

startAfterPolyfills(() => mayDownload.then(() => import('./simulator.ts'))).catch((error: unknown) => {
  if (NOT_DOWNLOADED.test(String(error))) self.postMessage('missingSimulator');
  else reportError(error);
});

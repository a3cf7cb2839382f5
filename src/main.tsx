import { isWatching } from './state/watch.ts';
import { startWorker } from './state/world-worker.ts';

/** Without the page's code, only the static message in index.html can report the failure. */
const reportNotLoaded = (): void => document.getElementById('not-loaded')?.removeAttribute('hidden');

/** Loads the worker, the session and the page in parallel. */
function startSimulator(root: HTMLElement): void {
  startWorker();
  const session = import('./ui/app/connect.ts');
  const page = import('./ui/app/start.tsx');
  page.catch(reportNotLoaded);
  const shown = page.then(({ startPage }) => startPage(root));
  session
    .then(({ connectSession }) => connectSession(shown))
    .catch(async (error: unknown) => (await page).reportStartupError(error))
    // Also after a failed start, which the next release may fix.
    .finally(async () => (await page).connectToHost());
}

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id "root"');
if (isWatching) import('./ui/app/watch/start.tsx').then(({ startWatchPage }) => startWatchPage(root)).catch(reportNotLoaded);
else startSimulator(root);

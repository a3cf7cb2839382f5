import { startWorker } from './state/world-worker.ts';

// The worker, the session and the page load in parallel.
startWorker();
const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id "root"');
const session = import('./ui/session/connect.ts');
const page = import('./ui/start.tsx');
// Without the page's code, only the static message in index.html can report the failure.
page.catch(() => document.getElementById('not-loaded')?.removeAttribute('hidden'));
const shown = page.then(({ startPage }) => startPage(root));
session
  .then(({ connectSession }) => connectSession(shown))
  .catch(async (error: unknown) => (await page).reportStartupError(error))
  // Also after a failed start, which the next release may fix.
  .finally(async () => (await page).connectToHost());

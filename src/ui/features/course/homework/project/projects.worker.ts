// The entry of the worker that reads and marks students' projects.
import { startAfterPolyfills } from '../../../../../polyfills/start-worker.ts';

startAfterPolyfills(() => import('../../../../../lessons/homework/projects/tasks.ts')).catch(() => self.postMessage('notDownloaded'));

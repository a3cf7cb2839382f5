import { startAfterPolyfills } from '../../../../polyfills/start-worker.ts';

startAfterPolyfills(() => import('monaco-editor/editor/editor.worker.js')).catch(reportError);

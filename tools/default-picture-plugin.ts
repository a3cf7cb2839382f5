// Boots the default cluster in the built worker, and writes its picture into index.html for a first visit to show at once.
//
// The simulator is deterministic, so the page can treat the stored `Update` as the worker's reply to `open`. Commands queue behind the real
// reply.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { Plugin } from 'vite';
import type { Command, FromWorker, Reply } from '#protocol/index.ts';
import { DEFAULT_CONFIG, DEFAULT_PICTURE_ID } from '#app/state/config.ts';

/** Provides the globals of a Web Worker. */
const WORKER_SCOPE = `
const { parentPort, workerData } = require('node:worker_threads');
Object.defineProperty(globalThis, 'navigator', { value: {} });
const events = new EventTarget();
Object.assign(globalThis, {
  self: globalThis,
  name: '',
  importScripts() {},
  postMessage: (message) => parentPort.postMessage(message),
  addEventListener: events.addEventListener.bind(events),
  removeEventListener: events.removeEventListener.bind(events),
  dispatchEvent: events.dispatchEvent.bind(events),
  reportError: (error) => Promise.reject(error),
});
import(workerData).then(() => parentPort.on('message', (data) => events.dispatchEvent(new MessageEvent('message', { data }))));`;

async function runInWorker(script: string, command: Command): Promise<Reply> {
  const worker = new Worker(WORKER_SCOPE, { eval: true, execArgv: [], workerData: pathToFileURL(script).href });
  try {
    return await new Promise((resolve, reject) => {
      worker.on('error', reject);
      worker.on('message', (message: FromWorker | string) => {
        if (typeof message !== 'string' && 'reply' in message) resolve(message.reply);
      });
      worker.postMessage({ id: 1, command });
    });
  } finally {
    await worker.terminate();
  }
}

async function writePicture(site: string, workerScript: string | undefined): Promise<void> {
  if (workerScript === undefined) throw new Error('default-picture: the build has no worker');
  const reply = await runInWorker(join(site, workerScript), { type: 'open', config: DEFAULT_CONFIG, session: undefined });
  if (reply.type !== 'update') throw new Error(`default-picture: the default cluster did not start: ${JSON.stringify(reply)}`);
  const json = JSON.stringify({ ...reply, marks: undefined }).replaceAll('<', '\\u003c');
  const index = join(site, 'index.html');
  const tag = `<script type="application/json" id="${DEFAULT_PICTURE_ID}">${json}</script>`;
  writeFileSync(index, readFileSync(index, 'utf8').split('</body>').join(`${tag}</body>`));
}

export function defaultPicture(): Plugin {
  return {
    name: 'default-picture',
    apply: 'build',
    writeBundle({ dir = 'dist' }, bundle) {
      const workerScript = Object.keys(bundle).find((file) => /^assets\/worker-.*\.js$/.test(file));
      return writePicture(dir, workerScript);
    },
  };
}

// Runs the built simulator worker in a Node thread, for tests.
import { Worker } from 'node:worker_threads';
import { pathToFileURL } from 'node:url';
import type { Command, Reply, ReplyEnvelope } from '../src/protocol/index.ts';

/** Provides the globals of a Web Worker. Timers never fire, so nothing is prefetched. */
const WORKER_SCOPE = `
const { parentPort, workerData } = require('node:worker_threads');
Object.defineProperty(globalThis, 'navigator', { value: {} });
Object.assign(globalThis, {
  self: globalThis,
  importScripts() {},
  setTimeout() {},
  postMessage: (message) => parentPort.postMessage(message),
  addEventListener: (_, listener) => parentPort.on('message', (data) => listener({ data })),
});
import(workerData);`;

/** Sends the commands one at a time to a new worker, and returns the replies. */
export async function runInWorker(script: string, commands: readonly Command[]): Promise<readonly Reply[]> {
  const worker = new Worker(WORKER_SCOPE, { eval: true, execArgv: [], workerData: pathToFileURL(script).href });
  const replies: Reply[] = [];
  const sendNext = (): void => worker.postMessage({ id: replies.length, command: commands[replies.length] });
  try {
    return await new Promise((resolve, reject) => {
      worker.on('error', reject);
      worker.on('message', (message: ReplyEnvelope | string) => {
        if (typeof message === 'string' || !('reply' in message)) return;
        if (replies.push(message.reply) < commands.length) sendNext();
        else resolve(replies);
      });
      sendNext();
    });
  } finally {
    await worker.terminate();
  }
}

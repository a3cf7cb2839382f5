// Drives a Web Worker in Chromium, and reads its thread's CPU time and its process's memory from Linux's /proc.
import { readFileSync, readdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';

const POLL_MS = 500;

/** Returns the ids of the browser's renderer processes. */
async function rendererIds(browser: Browser): Promise<readonly number[]> {
  const devTools = await browser.newBrowserCDPSession();
  const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
  await devTools.detach();
  return processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
}

function readProc(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8');
  } catch {
    // The thread or process has ended.
    return '';
  }
}

/** Returns the CPU seconds that the browser's Web Worker threads have used so far. */
async function workerSeconds(browser: Browser): Promise<number> {
  if (process.platform !== 'linux') throw new Error('this benchmark needs Linux');
  const threads = (await rendererIds(browser)).flatMap((id) => readdirSync(`/proc/${id}/task`).map((thread) => `${id}/task/${thread}`));
  const workers = threads.filter((thread) => readProc(`${thread}/comm`).startsWith('DedicatedWorker'));
  if (workers.length === 0) throw new Error('the browser has no worker thread');
  return workers.reduce((sum, thread) => sum + Number(readProc(`${thread}/schedstat`).split(' ')[0]) / 1e9, 0);
}

/** Measures the CPU seconds that the workers' threads spend during `work`. */
export async function workerCpuSeconds(browser: Browser, work: () => Promise<unknown>): Promise<number> {
  const before = await workerSeconds(browser);
  await work();
  return (await workerSeconds(browser)) - before;
}

/**
 * Measures the peak resident memory, during `work`, of the largest renderer process, which holds both the page and its worker. It polls
 * because the kernel's high-water mark can be reset during a run.
 */
export async function peakMiB(browser: Browser, work: () => Promise<unknown>, { isPageOpen = false } = {}): Promise<number> {
  // Listing the processes costs the page a frame or two, so it is repeated only if `work` may start one.
  const knownIds = isPageOpen ? await rendererIds(browser) : undefined;
  let peak = 0;
  const sample = async (): Promise<void> => {
    const ids = knownIds ?? (await rendererIds(browser));
    for (const id of ids) peak = Math.max(peak, Number(/VmHWM:\s*(\d+)/.exec(readProc(`${id}/status`))?.[1] ?? 0));
  };
  const finished = work().then(() => true);
  while (!(await Promise.race([finished, setTimeout(POLL_MS, false)]))) await sample();
  await sample();
  return peak / 1024;
}

declare global {
  /** Posts a message to the benchmark's worker, and resolves with its reply. */
  var askWorker: (command: unknown) => Promise<unknown>;
}

/** Opens an empty page that runs `script` in a worker, with the envelopes of the simulator's protocol. */
export async function openWorker(browser: Browser, url: string, script: string): Promise<Page> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.goto(`${url}favicon.svg`);
  await page.evaluate((source) => {
    const worker = new Worker(source, { type: 'module', name: 'bench' });
    globalThis.askWorker = (command) =>
      new Promise((resolve, reject) => {
        worker.onerror = ({ message }) => reject(new Error(message));
        worker.onmessage = ({ data }: MessageEvent<{ readonly reply?: unknown }>) => data.reply !== undefined && resolve(data.reply);
        worker.postMessage({ id: 1, command });
      });
  }, url + script);
  return page;
}

// Runs V8's sampling heap profiler in a Web Worker of Chromium.
import type { Browser, CDPSession } from '@playwright/test';

/** The mean distance between samples. A rollout gives tens of thousands, so the sampling error is below one percent. */
const SAMPLING_INTERVAL_BYTES = 8192;

/** A function on a call stack, with the bytes that it allocated there. */
export interface ProfileNode {
  readonly selfSize: number;
  readonly children: readonly ProfileNode[];
}

interface Response {
  readonly id?: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

/** A DevTools session with a worker. Playwright has none, so the messages pass through the browser's session. */
class WorkerSession {
  private readonly devTools: CDPSession;
  private readonly sessionId: string;
  private lastId = 0;

  constructor(devTools: CDPSession, sessionId: string) {
    this.devTools = devTools;
    this.sessionId = sessionId;
  }

  send(method: string, params: object = {}): Promise<unknown> {
    const { devTools, sessionId } = this;
    const id = ++this.lastId;
    return new Promise((resolve, reject) => {
      const onMessage = ({ message }: { readonly message: string }): void => {
        const response = JSON.parse(message) as Response;
        if (response.id !== id) return;
        devTools.off('Target.receivedMessageFromTarget', onMessage);
        if (response.error) reject(new Error(`${method}: ${response.error.message}`));
        else resolve(response.result);
      };
      devTools.on('Target.receivedMessageFromTarget', onMessage);
      devTools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params }) }).catch(reject);
    });
  }
}

async function attachToWorker(devTools: CDPSession): Promise<WorkerSession> {
  const { targetInfos } = await devTools.send('Target.getTargets');
  const [worker, ...others] = targetInfos.filter(({ type }) => type === 'worker');
  if (!worker || others.length > 0) throw new Error('the browser must have exactly one worker');
  const { sessionId } = await devTools.send('Target.attachToTarget', { targetId: worker.targetId, flatten: false });
  return new WorkerSession(devTools, sessionId);
}

/** Samples everything that the browser's only worker allocates during `work`, including objects that are collected meanwhile. */
export async function profileAllocations(browser: Browser, work: () => Promise<unknown>): Promise<ProfileNode> {
  const devTools = await browser.newBrowserCDPSession();
  try {
    const worker = await attachToWorker(devTools);
    await worker.send('HeapProfiler.startSampling', {
      samplingInterval: SAMPLING_INTERVAL_BYTES,
      includeObjectsCollectedByMajorGC: true,
      includeObjectsCollectedByMinorGC: true,
    });
    await work();
    const { profile } = (await worker.send('HeapProfiler.stopSampling')) as { readonly profile: { readonly head: ProfileNode } };
    return profile.head;
  } finally {
    await devTools.detach();
  }
}

export function totalBytes({ selfSize, children }: ProfileNode): number {
  return children.reduce((sum, child) => sum + totalBytes(child), selfSize);
}

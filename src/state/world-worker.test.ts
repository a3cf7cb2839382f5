// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DEFAULT_CONFIG } from './config.ts';
import { startWorker, takeWorker } from './world-worker.ts';

class FakeWorker extends EventTarget {
  static readonly made: FakeWorker[] = [];
  readonly sent: unknown[] = [];
  onerror: (() => void) | null = null;

  constructor() {
    super();
    FakeWorker.made.push(this);
  }

  postMessage(message: unknown): void {
    this.sent.push(message);
  }
}

beforeEach(() => {
  FakeWorker.made.length = 0;
  vi.stubGlobal('Worker', FakeWorker);
});
afterEach(() => vi.unstubAllGlobals());

test('the prestarted worker is returned once, and has received the configuration to prepare', () => {
  startWorker();
  const [early] = FakeWorker.made;
  expect(early?.sent).toEqual([{ type: 'prepare', config: DEFAULT_CONFIG }]);
  expect(takeWorker()).toBe(early);
  expect(takeWorker()).toBe(FakeWorker.made[1]);
  expect(FakeWorker.made[1]?.sent).toEqual([]);
});

test('a prestarted worker that failed to load is not used', () => {
  startWorker();
  FakeWorker.made[0]?.onerror?.();
  expect(takeWorker()).toBe(FakeWorker.made[1]);
});

test('prepares the cluster configuration from the URL', () => {
  globalThis.history.replaceState(null, '', '?nodes=2');
  startWorker();
  expect(FakeWorker.made[0]?.sent).toEqual([
    {
      type: 'prepare',
      config: expect.objectContaining({
        nodes: [expect.objectContaining({ name: 'node-1' }), expect.objectContaining({ name: 'node-2' })],
      }) as unknown,
    },
  ]);
  takeWorker();
});

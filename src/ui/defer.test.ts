import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EditorPort } from './editor/contract.ts';
import { connectPorts } from './ports.ts';
import { constant } from './shared/live.ts';
import { whenClusterIsReady } from './defer.ts';

const editor: EditorPort = {
  apply: () => Promise.reject(new Error('not asked')),
  diff: () => Promise.reject(new Error('not asked')),
  hurry: () => undefined,
  definitions: constant([]),
};
const run = vi.fn<() => void>();

beforeEach(() => {
  vi.useFakeTimers();
  run.mockReset();
  connectPorts({});
});
afterEach(() => vi.useRealTimers());

test('waits for the session, and runs once', () => {
  whenClusterIsReady(run);
  connectPorts({});
  expect(run).not.toHaveBeenCalled();
  connectPorts({ editor });
  expect(run).toHaveBeenCalledTimes(1);
  connectPorts({ editor: { ...editor } });
  vi.advanceTimersByTime(60_000);
  expect(run).toHaveBeenCalledTimes(1);
});

test('runs immediately if the session is ready', () => {
  connectPorts({ editor });
  whenClusterIsReady(run);
  expect(run).toHaveBeenCalledTimes(1);
});

<<<<<<< HEAD:src/ui/defer.test.ts
test("times out if the cluster never starts", () => {
  whenClusterIsReady(run);
=======
test('times out if the cluster never starts', () => {
  whenWorldIsUp(run);
>>>>>>> 7d8f62c6 (Reword test titles and comments in plain technical English):src/ui/when.test.ts
  vi.advanceTimersByTime(60_000);
  expect(run).toHaveBeenCalledTimes(1);
});

<<<<<<< HEAD:src/ui/defer.test.ts
test("can be cancelled", () => {
  whenClusterIsReady(run)();
=======
test('can be cancelled', () => {
  whenWorldIsUp(run)();
>>>>>>> 7d8f62c6 (Reword test titles and comments in plain technical English):src/ui/when.test.ts
  connectPorts({ editor });
  vi.advanceTimersByTime(60_000);
  expect(run).not.toHaveBeenCalled();
});

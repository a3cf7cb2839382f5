import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EditorPort } from './session/editor-port.ts';
import { connectPorts } from './ports.ts';
import { constant } from '../kit/live.ts';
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

test('times out if the cluster never starts', () => {
  whenClusterIsReady(run);
  vi.advanceTimersByTime(60_000);
  expect(run).toHaveBeenCalledTimes(1);
});

test('can be cancelled', () => {
  whenClusterIsReady(run)();
  connectPorts({ editor });
  vi.advanceTimersByTime(60_000);
  expect(run).not.toHaveBeenCalled();
});

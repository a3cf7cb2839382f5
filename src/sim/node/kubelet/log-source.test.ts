import { expect, test } from 'vitest';
import type { ContainerStatus } from '../../api/generated/types.ts';
import { logOf } from './log-source.ts';

const lastState = { terminated: { exitCode: 1, containerID: 'last' } };

test.each([
  [{ containerID: 'now', state: { running: {} }, lastState }, false, { id: 'now' }],
  [{ containerID: 'now', state: { running: {} }, lastState }, true, { id: 'last' }],
  [{ state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState }, false, { id: 'last' }],
  [{ state: { waiting: { reason: 'ErrImagePull' } } }, false, { problem: "web is waiting to start: image can't be pulled" }],
  [{ state: { terminated: { exitCode: 137 } } }, false, { problem: 'web is terminated' }],
  [{ state: { running: {} } }, true, { problem: 'previous terminated web not found' }],
  [undefined, false, { problem: 'web is not available' }],
])('the log of %j with previous=%s', (status, ofPrevious, expected) => {
  expect(logOf(status as ContainerStatus | undefined, 'web', ofPrevious)).toEqual(expected);
});

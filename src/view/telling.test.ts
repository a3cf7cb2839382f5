import { expect, test } from 'vitest';
import type { Narration } from '../protocol/index.ts';
import { Telling } from './telling.ts';

const said = (code: string, params: Narration['params'] = {}): Narration => ({ messageId: 1, code, params });

test('shows a caption the first time that its code occurs', () => {
  const telling = new Telling();
  expect(telling.weigh(said('request', { kind: 'Pod', name: 'web-1' })).isTold).toBe(true);
  expect(telling.weigh(said('request', { kind: 'Pod', name: 'web-2' })).isTold).toBe(false);
  expect(telling.weigh(said('request', { kind: 'ReplicaSet', name: 'web' })).isTold).toBe(true);
});

test('occasionally shows a repeated caption, but never a repeated response', () => {
  const telling = new Telling();
  telling.weigh(said('bind'));
  telling.weigh(said('answered'));
  const again = Array.from({ length: 100 }, () => telling.weigh(said('bind')).isTold);
  expect(again.filter((isTold) => isTold).length).toBeGreaterThan(3);
  expect(again.filter((isTold) => isTold).length).toBeLessThan(10);
  expect(Array.from({ length: 100 }, () => telling.weigh(said('answered')).isTold)).not.toContain(true);
});

test('shows all captions again after a new input', () => {
  const telling = new Telling();
  telling.weigh(said('answered'));
  telling.restart();
  expect(telling.weigh(said('answered')).isTold).toBe(true);
});

import { expect, test } from 'vitest';
import type { Narration } from '../protocol/index.ts';
import { CaptionPacer } from './caption-pacer.ts';

const narration = (code: string, params: Narration['params'] = {}): Narration => ({ messageId: 1, code, params });

test('a sentence is told the first time, whatever it is about', () => {
  const telling = new CaptionPacer();
  expect(telling.weigh(narration('request', { kind: 'Pod', name: 'web-1' })).isTold).toBe(true);
  expect(telling.weigh(narration('request', { kind: 'Pod', name: 'web-2' })).isTold).toBe(false);
  expect(telling.weigh(narration('request', { kind: 'ReplicaSet', name: 'web' })).isTold).toBe(true);
});

test('where nothing new happens, now and then something is told all the same, but no mere answer', () => {
  const telling = new CaptionPacer();
  telling.weigh(narration('bind'));
  telling.weigh(narration('answered'));
  const again = Array.from({ length: 100 }, () => telling.weigh(narration('bind')).isTold);
  expect(again.filter((isTold) => isTold).length).toBeGreaterThan(3);
  expect(again.filter((isTold) => isTold).length).toBeLessThan(10);
  expect(Array.from({ length: 100 }, () => telling.weigh(narration('answered')).isTold)).not.toContain(true);
});

test('who gives the cluster something new to do is told everything again', () => {
  const telling = new CaptionPacer();
  telling.weigh(narration('answered'));
  telling.restart();
  expect(telling.weigh(narration('answered')).isTold).toBe(true);
});

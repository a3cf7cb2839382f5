import { expect, test } from 'vitest';
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { SeatFacts } from '#protocol/seat-inputs.ts';
import { textIn } from '#testing/cluster-picture/geometry.ts';
import { type Audience, causeText } from './words.ts';

const byKubelet = (deed: ClusterCause['deed'], detail?: ClusterCause['detail']): ClusterCause => ({
  kind: 'start',
  actor: { type: 'kubelet' },
  deed,
  detail,
  tone: 'now',
  target: { type: 'pod', key: 'default/site', uid: '1', workload: 'default/site' },
  route: [{ type: 'kubelet', node: 'node-1' }],
  messageIds: [],
});
const PULL = byKubelet({ code: 'pull', params: { image: 'nginx' } });
const STOP = byKubelet({ code: 'stopSignal' }, { code: 'grace', params: { lengthUs: 30e6 } });
const SEAT: SeatFacts = { parts: ['kubelet'], position: 1, isLeft: false };

function wordsOf(cause: ClusterCause, audience: Audience) {
  const { actor, deed, detail } = causeText(cause, textIn(), audience, false);
  return [actor, deed, detail].filter(Boolean).join(' | ');
}

test('a move in a seat is the user’s, and the rest stays the part’s', () => {
  expect(wordsOf(PULL, { seat: SEAT })).toBe('You | pull nginx');
  expect(wordsOf(STOP, { seat: SEAT })).toMatch(/^kubelet/);

  const otherSeats: SeatFacts[] = [
    { ...SEAT, node: 'node-2' },
    { ...SEAT, parts: ['scheduler'] },
    { ...SEAT, isLeft: true },
  ];
  for (const seat of otherSeats) expect(wordsOf(PULL, { seat })).toBe('kubelet | pulls nginx');
});

test('a beginner reads of neither the signal nor the grace period', () => {
  expect(wordsOf(STOP, {})).toBe('kubelet | asks it to stop: SIGTERM | it has 30 s to end');
  expect(wordsOf(STOP, { hidesSignals: true })).toBe('kubelet | asks it to stop');
});

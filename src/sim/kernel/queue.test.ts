import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { EventQueue } from './queue.ts';

/** Use few distinct times, so that many events tie. */
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ delayUs: fc.nat(6), isTimer: fc.boolean() }) },
  { weight: 3, arbitrary: fc.constant('pop' as const) },
  { weight: 1, arbitrary: fc.constantFrom('cancel' as const, 'restore' as const) },
);

it('pops events in sorted order across cancellations and snapshots', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 400, size: 'max' }), (steps) => {
      let queue = new EventQueue();
      let waiting: { timeUs: number; id: number; to: number }[] = [];
      let nowUs = 0;
      const pop = (): void => {
        const first = waiting.sort((a, b) => a.timeUs - b.timeUs || a.id - b.id).shift();
        expect(queue.pop(Infinity) ? { timeUs: queue.timeUs, id: queue.id, to: queue.to } : undefined).toEqual(first);
        nowUs = first?.timeUs ?? nowUs;
      };
      const cancel = (): void => {
        const timer = waiting.findLast(({ to }) => to === 0);
        expect(queue.cancel(timer?.id ?? steps.length + 1)).toBe(timer !== undefined);
        waiting = waiting.filter((event) => event !== timer);
      };
      steps.forEach((each, index) => {
        if (each === 'pop') pop();
        else if (each === 'restore') queue = EventQueue.restore(queue.snapshot());
        else if (each === 'cancel') cancel();
        else {
          const event = { timeUs: nowUs + each.delayUs, id: index + 1, to: each.isTimer ? 0 : 1 };
          queue.push(event.timeUs, event.id, 0, 0, event.to, 0, {}, each.isTimer);
          waiting.push(event);
        }
      });
      while (waiting.length > 0) pop();
      expect(queue.pop(Infinity)).toBe(false);
    }),
    { seed: 1 },
  );
});

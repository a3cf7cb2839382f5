import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeySpace } from './key-space.ts';

const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', '0', '-'), maxLength: 5 });
const operation = fc.record({ type: fc.constantFrom('set', 'set', 'delete', 'range', 'clone'), key, end: key });

it('returns the same ranges as a sorted list, in the original and in its clones', async () => {
  await fc.assert(
    fc.property(fc.array(operation, { minLength: 40, maxLength: 120 }), (operations) => {
      const space = new KeySpace<boolean>();
      const keys = new Set<string>();
      const copies = [{ space, keys }];
      for (const each of operations) {
        if (each.type === 'set') {
          space.set(each.key, true);
          keys.add(each.key);
        } else if (each.type === 'delete') {
          space.delete(each.key);
          keys.delete(each.key);
        } else if (each.type === 'clone') copies.push({ space: space.clone(), keys: new Set(keys) });
        for (const copy of each.type === 'range' ? copies : [])
          expect(copy.space.keysIn(each.key, each.end)).toEqual([...copy.keys].filter((one) => one >= each.key && one < each.end).sort());
      }
    }),
    { seed: 1 },
  );
});

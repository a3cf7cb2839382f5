import { expect, it } from 'vitest';
import type { RaftAppend, RaftSnapshot } from '../../wire/raft.ts';
import { receiveFromLeader } from './follower.ts';
import { newRaft } from './state.ts';

type Offer = RaftAppend<number> | RaftSnapshot<undefined>;

const append = (prevIndex: number, prevTerm: number, ...terms: readonly number[]): Offer => {
  const entries = terms.map((term, i) => ({ index: prevIndex + 1 + i, term, data: 0 }));
  return { type: 'raft-append', term: 4, prevIndex, prevTerm, entries, commit: 9 };
};
const snapshot = (index: number, indexTerm: number): Offer => ({ type: 'raft-snapshot', term: 4, index, indexTerm, data: undefined });

it.each([
  ['a repeated entry keeps the tail', append(1, 1, 1), { index: 2, rejected: false }, [2, 4, 4, false]],
  ['a conflict drops the tail', append(1, 1, 1, 4), { index: 3, rejected: false }, [3, 3, 2, false]],
  ['a rejection skips later terms', append(4, 2), { index: 2, rejected: true }, [1, 4, 4, false]],
  ['an offer below the commit index changes nothing', append(0, 0, 1), { index: 1, rejected: false }, [1, 4, 4, false]],
  ['a snapshot of known entries commits them', snapshot(3, 3), { index: 3, rejected: false }, [3, 4, 4, false]],
  ['any newer snapshot replaces the log', snapshot(7, 4), { index: 7, rejected: false }, [7, 7, 7, true]],
])('%s', (_, offer, answer, after) => {
  const raft = newRaft<number, undefined>('a', ['a', 'b', 'c']);
  for (const term of [1, 1, 3, 3]) raft.log.append({ index: raft.log.last + 1, term, data: 0 });
  raft.committed = 1;
  raft.disk.last = 4;
  const installs = receiveFromLeader(raft, 'b', offer);
  expect([...raft.out, ...raft.outAfterSync]).toMatchObject([{ to: 'b', message: answer }]);
  expect([raft.committed, raft.log.last, raft.disk.last, installs]).toEqual(after);
});

// Linearizable reads (ReadIndex): the leader returns its commit index once a quorum has confirmed that it is still the leader.
import { sendHeartbeats } from './heartbeats.ts';
import type { RaftReadIndex, RaftReadIndexResponse } from '../../wire/raft.ts';
import { quorumOf, send } from './state.ts';
import type { MemberId, Raft } from './state.ts';

/** Requests a read index. The request is dropped if there is no leader. */
export function readIndex(raft: Raft<unknown, unknown>, read: number): void {
  const question: RaftReadIndex = { type: 'raft-read-index', read };
  if (raft.role === 'leader') onReadIndex(raft, raft.id, question);
  else if (raft.lead !== '') send(raft, raft.lead, question);
}

/** Ignores the request until the leader has committed an entry in its own term, because it does not know the commit index before. */
export function onReadIndex(raft: Raft<unknown, unknown>, from: MemberId, { read }: RaftReadIndex): void {
  if (raft.role !== 'leader' || raft.log.termAt(raft.committed) !== raft.term) return;
  const number = ++raft.lastRead;
  raft.reads = [...raft.reads, { from, read, number, index: raft.committed, confirmed: new Set([raft.id]) }];
  sendHeartbeats(raft);
}

/** Records a member's confirmation of leadership for all reads up to `number`. */
export function confirmReads(raft: Raft<unknown, unknown>, by: MemberId, number: number): void {
  if (raft.reads.length === 0) return;
  const reads = raft.reads.map((read) => (read.number <= number ? { ...read, confirmed: new Set([...read.confirmed, by]) } : read));
  raft.reads = reads.filter(({ confirmed }) => confirmed.size < quorumOf(raft));
  for (const { from, read, index, confirmed } of reads) {
    if (confirmed.size < quorumOf(raft)) continue;
    const response: RaftReadIndexResponse = { type: 'raft-read-index-response', read, index };
    if (from === raft.id) onReadIndexResponse(raft, response);
    else send(raft, from, response);
  }
}

export function onReadIndexResponse(raft: Raft<unknown, unknown>, { read, index }: RaftReadIndexResponse): void {
  raft.readable = [...raft.readable, { read, index }];
}

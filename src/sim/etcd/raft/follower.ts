// The follower's side of replication. An append and a snapshot both name a point in the leader's log, and the entries that follow it.
//
// Example: the follower's entries 1 to 3 have the terms 1, 1 and 2. The leader sends entry 3 of term 3, to follow entry 2 of term 1. That
// point matches, so the follower replaces its entry 3 and answers with index 3.
import type { Entry, RaftAppend, RaftSnapshot } from '../../wire/raft.ts';
import { send } from './state.ts';
import type { MemberId, Raft } from './state.ts';

interface LogUpdate<T> extends Pick<RaftAppend<T>, 'prevIndex' | 'prevTerm' | 'entries' | 'commit'> {
  /** A snapshot also holds everything up to its point, so it needs nothing from the follower's log. */
  readonly isSnapshot: boolean;
}

interface Overlap<T> {
  /** The point is already `committed`, is `matching` in both logs, or is `unmatched` in the follower's. */
  readonly point: 'committed' | 'matching' | 'unmatched';
  /** The index up to which the logs agree once the update is accepted or, if it is rejected, up to which they may agree. */
  readonly agreedIndex: number;
  readonly missing: readonly Entry<T>[];
}

function overlapOf<T>({ log, committed }: Raft<T, unknown>, { prevIndex, prevTerm, entries, isSnapshot }: LogUpdate<T>): Overlap<T> {
  const firstUseful = isSnapshot ? committed + 1 : committed;
  if (prevIndex < firstUseful) return { point: 'committed', agreedIndex: committed, missing: [] };
  if (log.termAt(prevIndex) === prevTerm) {
    const differsAt = entries.findIndex(({ index, term }) => log.termAt(index) !== term);
    return { point: 'matching', agreedIndex: prevIndex + entries.length, missing: differsAt < 0 ? [] : entries.slice(differsAt) };
  }
  if (isSnapshot) return { point: 'unmatched', agreedIndex: prevIndex, missing: [] };
  let agreedIndex = Math.min(prevIndex - 1, log.last);
  while (agreedIndex > committed && (log.termAt(agreedIndex) ?? 0) > prevTerm) agreedIndex--;
  return { point: 'unmatched', agreedIndex, missing: [] };
}

/** Accepts or rejects a leader's update, and answers. Returns true if the log now starts at a snapshot that the caller must install. */
export function receiveFromLeader<T, S>(raft: Raft<T, S>, from: MemberId, message: RaftAppend<T> | RaftSnapshot<S>): boolean {
  const update: LogUpdate<T> =
    message.type === 'raft-append'
      ? { ...message, isSnapshot: false }
      : { prevIndex: message.index, prevTerm: message.indexTerm, entries: [], commit: message.index, isSnapshot: true };
  const { point, agreedIndex, missing } = overlapOf(raft, update);
  const startsOver = point === 'unmatched' && update.isSnapshot;
  const rejected = point === 'unmatched' && !update.isSnapshot;
  const stores = raft.writing ? [raft.disk, raft.writing] : [raft.disk];
  if (startsOver) {
    raft.log.restart(agreedIndex, update.prevTerm);
    raft.applied = agreedIndex;
    for (const store of stores) store.last = agreedIndex;
  }
  for (const entry of missing) {
    if (entry.index <= raft.log.last) {
      raft.log.cut(entry.index);
      for (const store of stores) store.last = Math.min(store.last, raft.log.last);
    }
    raft.log.append(entry);
  }
  if (!rejected) raft.committed = Math.max(raft.committed, Math.min(update.commit, agreedIndex));
  send(raft, from, { type: 'raft-append-response', term: raft.term, index: agreedIndex, rejected });
  return startsOver;
}

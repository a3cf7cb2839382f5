// Log replication and commitment.
import type { RaftAppend, RaftAppendResponse, RaftHeartbeatResponse, RaftSnapshot } from '../../wire/raft.ts';
import { confirmReads } from './reads.ts';
import { ELECTION_US, HEARTBEAT_US, quorumOf, send } from './state.ts';
import type { MemberId, RaftClock, Progress, Raft } from './state.ts';

/** Maximum number of entries in one append message. */
const ENTRIES_MAX = 256;

/** Becomes leader and appends an empty entry. Committing it also commits the entries of earlier terms. */
export function beginTerm<T, S>(raft: Raft<T, S>, moment: RaftClock): void {
  const { nowUs } = moment;
  raft.role = 'leader';
  raft.lead = raft.id;
  raft.electionUs = nowUs + ELECTION_US;
  raft.beatUs = nowUs + HEARTBEAT_US;
  raft.wokenUs = nowUs;
  const next = raft.log.last + 1;
  raft.progress = new Map(raft.peers.map((peer) => [peer, { match: 0, next, flowing: false, paused: false, heardUs: nowUs }]));
  appendAsLeader(raft, [undefined]);
}

/** Appends entries to the leader's log and replicates them. */
export function appendAsLeader<T, S>(raft: Raft<T, S>, data: readonly (T | undefined)[]): void {
  for (const each of data) raft.log.append({ index: raft.log.last + 1, term: raft.term, data: each });
  for (const peer of raft.peers) sendAppend(raft, peer, false);
}

/** Sends the entries that a follower lacks. With `always`, sends even an empty append, to update its commit index. */
function sendAppend<T, S>(raft: Raft<T, S>, to: MemberId, always: boolean): void {
  const progress = raft.progress.get(to) as Progress;
  if (progress.paused || (!always && progress.next > raft.log.last)) return;
  const prevIndex = progress.next - 1;
  const prevTerm = raft.log.termAt(prevIndex);
  if (prevTerm === undefined) return sendSnapshot(raft, to, progress);
  const entries = raft.log.from(progress.next, ENTRIES_MAX);
  const append: RaftAppend<T> = { type: 'raft-append', term: raft.term, prevIndex, prevTerm, entries, commit: raft.committed };
  send(raft, to, append);
  if (progress.flowing) progress.next += entries.length;
  else progress.paused = true;
}

/** Sends a snapshot when the needed entries are compacted. The transport fills in `data` with exactly the applied state. */
function sendSnapshot<T, S>(raft: Raft<T, S>, to: MemberId, progress: Progress): void {
  const { term, applied, log } = raft;
  const snapshot: RaftSnapshot<undefined> = {
    type: 'raft-snapshot',
    term,
    index: applied,
    indexTerm: log.termAt(applied) ?? 0,
    data: undefined,
  };
  send(raft, to, snapshot as RaftSnapshot<S>);
  progress.next = applied + 1;
  progress.paused = true;
}

export function onAppend<T, S>(raft: Raft<T, S>, from: MemberId, append: RaftAppend<T>): void {
  const { log } = raft;
  const { prevIndex, prevTerm, entries, commit } = append;
  const answer = (index: number, rejected: boolean): void => {
    const response: RaftAppendResponse = { type: 'raft-append-response', term: raft.term, index, rejected };
    send(raft, from, response);
  };
  if (prevIndex < raft.committed) return answer(raft.committed, false);
  if (log.termAt(prevIndex) !== prevTerm) return answer(lastPossible(raft, append), true);
  for (const entry of entries) {
    if (entry.index <= log.last && log.termAt(entry.index) !== entry.term) cutLog(raft, entry.index);
    if (entry.index > log.last) log.append(entry);
  }
  const index = prevIndex + entries.length;
  raft.committed = Math.max(raft.committed, Math.min(commit, index));
  answer(index, false);
}

/** Truncates conflicting entries, and caps the persisted index and the write in progress at the new end of the log. */
function cutLog({ log, disk, writing }: Raft<unknown, unknown>, index: number): void {
  log.cut(index);
  disk.last = Math.min(disk.last, log.last);
  if (writing) writing.last = Math.min(writing.last, log.last);
}

/** Returns the highest index at which the logs may still match, skipping entries with a term above `prevTerm`. */
function lastPossible({ log, committed }: Raft<unknown, unknown>, { prevIndex, prevTerm }: RaftAppend<unknown>): number {
  let index = Math.min(prevIndex - 1, log.last);
  while (index > committed && (log.termAt(index) ?? 0) > prevTerm) index--;
  return index;
}

export function onAppendResponse<T, S>(
  raft: Raft<T, S>,
  from: MemberId,
  { index, rejected }: RaftAppendResponse,
  { nowUs }: RaftClock,
): void {
  const progress = raft.progress.get(from);
  if (!progress) return;
  const missedCommits = progress.paused;
  progress.heardUs = nowUs;
  progress.paused = false;
  if (rejected) {
    // A stale rejection: the logs are already known to match further.
    if (index < progress.match) return;
    progress.flowing = false;
    progress.next = Math.min(progress.next, index + 1);
    return sendAppend(raft, from, true);
  }
  progress.match = Math.max(progress.match, index);
  progress.next = Math.max(progress.next, progress.match + 1);
  progress.flowing = true;
  if (!commit(raft)) sendAppend(raft, from, missedCommits);
}

/**
 * Commits the entries that a quorum has persisted, and notifies followers at once. Only an entry of the leader's own term is committed by
 * counting replicas; earlier ones are committed with it (Raft paper, 5.4.2).
 *
 * @returns whether the commit index advanced
 */
export function commit<T, S>(raft: Raft<T, S>): boolean {
  const matches = [raft.disk.last, ...[...raft.progress.values()].map(({ match }) => match)].sort((a, b) => b - a);
  const index = matches[quorumOf(raft) - 1] ?? 0;
  if (index <= raft.committed || raft.log.termAt(index) !== raft.term) return false;
  raft.committed = index;
  for (const peer of raft.peers) sendAppend(raft, peer, true);
  return true;
}

export function onSnapshot<T, S>(raft: Raft<T, S>, from: MemberId, { index, indexTerm }: RaftSnapshot<S>): boolean {
  const isNew = index > raft.committed && raft.log.termAt(index) !== indexTerm;
  if (isNew) {
    raft.log.restart(index, indexTerm);
    raft.applied = raft.disk.last = index;
    if (raft.writing) raft.writing.last = index;
  }
  raft.committed = Math.max(raft.committed, index);
  const response: RaftAppendResponse = { type: 'raft-append-response', term: raft.term, index: raft.committed, rejected: false };
  send(raft, from, response);
  return isNew;
}

export function onHeartbeatResponse(
  raft: Raft<unknown, unknown>,
  from: MemberId,
  { read }: RaftHeartbeatResponse,
  { nowUs }: RaftClock,
): void {
  const progress = raft.progress.get(from);
  if (!progress) return;
  progress.heardUs = nowUs;
  progress.paused = false;
  // Earlier appends may have been lost. If so, the follower rejects this one with the index to resume from.
  if (progress.match < raft.log.last) sendAppend(raft, from, true);
  confirmReads(raft, from, read);
}

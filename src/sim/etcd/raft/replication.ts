// How entries get from the leader into the logs of the others, and when they are committed.
import type { RaftAppend, RaftAppendResponse, RaftHeartbeatResponse, RaftSnapshot } from '../../wire/raft.ts';
import { confirmReads } from './reads.ts';
import { ELECTION_US, HEARTBEAT_US, quorumOf, send } from './state.ts';
import type { MemberId, Moment, Progress, Raft } from './state.ts';

/** Of a long log that somebody missed, so much goes into one message. */
const ENTRIES_MAX = 256;

/** The winner of an election leads. What earlier leaders left is committed with the empty entry that it begins with. */
export function beginTerm<T, S>(raft: Raft<T, S>, moment: Moment): void {
  const { nowUs } = moment;
  raft.role = 'leader';
  raft.lead = raft.id;
  raft.electionUs = nowUs + ELECTION_US;
  raft.beatUs = nowUs + HEARTBEAT_US;
  raft.wokenUs = nowUs;
  const next = raft.log.last + 1;
  raft.progress = new Map(raft.peers.map((peer) => [peer, { match: 0, next, flowing: false, paused: false, heardUs: nowUs }]));
  lead(raft, [undefined]);
}

/** The leader writes to its log and sends to the others. */
export function lead<T, S>(raft: Raft<T, S>, data: readonly (T | undefined)[]): void {
  for (const each of data) raft.log.append({ index: raft.log.last + 1, term: raft.term, data: each });
  for (const peer of raft.peers) sendAppend(raft, peer, false);
}

/** Sends what a member lacks; `always`: also when that is nothing, to say how far is committed. */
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

/** The log no longer goes back so far. Who carries the message puts the data in: what was applied, and nothing newer. */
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

/** Another leader's entries take the place of these; of what is being written the disk will have no more than what stays. */
function cutLog({ log, disk, writing }: Raft<unknown, unknown>, index: number): void {
  log.cut(index);
  disk.last = Math.min(disk.last, log.last);
  if (writing) writing.last = Math.min(writing.last, log.last);
}

/** Where the logs may still be equal: not after a term later than that of the entry which did not fit. */
function lastPossible({ log, committed }: Raft<unknown, unknown>, { prevIndex, prevTerm }: RaftAppend<unknown>): number {
  let index = Math.min(prevIndex - 1, log.last);
  while (index > committed && (log.termAt(index) ?? 0) > prevTerm) index--;
  return index;
}

export function onAppendResponse<T, S>(raft: Raft<T, S>, from: MemberId, { index, rejected }: RaftAppendResponse, { nowUs }: Moment): void {
  const progress = raft.progress.get(from);
  if (!progress) return;
  const missedCommits = progress.paused;
  progress.heardUs = nowUs;
  progress.paused = false;
  if (rejected) {
    // An old answer: since then more was found to be equal.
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
 * An entry is committed once a majority has it on disk. Only one of the leader's own term is counted; those before it
 * are committed with it (Raft, 5.4.2). The others are told at once.
 * @returns whether more is committed than before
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
  { nowUs }: Moment,
): void {
  const progress = raft.progress.get(from);
  if (!progress) return;
  progress.heardUs = nowUs;
  progress.paused = false;
  // What was sent may have been lost: if so, this is refused and shows from where to go on.
  if (progress.match < raft.log.last) sendAppend(raft, from, true);
  confirmReads(raft, from, read);
}

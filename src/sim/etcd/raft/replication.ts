// The leader's side of replication. Responses update each follower's progress, and `replicate` sends what the followers still need.
import type { RaftAppendResponse, RaftHeartbeatResponse } from '../../wire/raft.ts';
import { confirmReads } from './reads.ts';
import { ELECTION_US, HEARTBEAT_US, quorumOf, send } from './state.ts';
import type { MemberId, Progress, Raft, RaftClock } from './state.ts';

type Leader = Raft<unknown, unknown>;
type PeerResponse = RaftAppendResponse | RaftHeartbeatResponse;

const MAX_ENTRIES_PER_MESSAGE = 256;

/** A peer needs the entries that it has not been sent, if there are any, or a message even if it has no entries. */
type Need = 'nothing' | 'entries' | 'message';

interface ProgressUpdate {
  readonly changes?: Partial<Progress>;
  readonly need: Need;
  readonly mayCommit?: boolean;
}

/** Derives a follower's progress from its response. `last` is the end of the leader's log. */
function progressFrom(response: PeerResponse, { match, next, paused }: Progress, last: number): ProgressUpdate {
  if (response.type === 'raft-heartbeat-response') return { need: match < last ? 'message' : 'nothing' };
  const { index, rejected } = response;
  if (rejected)
    return index < match ? { need: 'nothing' } : { changes: { next: Math.min(next, index + 1), flowing: false }, need: 'message' };
  const matched = Math.max(match, index);
  return {
    changes: { match: matched, next: Math.max(next, matched + 1), flowing: true },
    need: paused ? 'message' : 'entries',
    mayCommit: true,
  };
}

export function hearFromPeer(raft: Leader, from: MemberId, response: PeerResponse, { nowUs }: RaftClock): void {
  const peer = raft.progress.get(from);
  if (!peer) return;
  const { changes, need, mayCommit } = progressFrom(response, peer, raft.log.last);
  Object.assign(peer, changes, { heardUs: nowUs, paused: false });
  const isAnnounced = mayCommit === true && commit(raft);
  if (!isAnnounced) replicate(raft, [from], need);
  if ('read' in response) confirmReads(raft, from, response.read);
}

/**
 * Commits and announces the last entry that a quorum has stored, if it is new and of this term. Returns whether it did.
 *
 * Example: three members have stored up to 9, 7 and 4. Two of them have entry 7, so it is committed.
 */
export function commit(raft: Leader): boolean {
  const stored = [raft.disk.last, ...Array.from(raft.progress.values(), ({ match }) => match)];
  const isOnQuorum = (candidate: number): boolean => stored.filter((last) => last >= candidate).length >= quorumOf(raft);
  const index = Math.max(...stored.filter(isOnQuorum));
  if (index <= raft.committed || raft.log.termAt(index) !== raft.term) return false;
  raft.committed = index;
  replicate(raft, raft.peers, 'message');
  return true;
}

export function appendAsLeader<T>(raft: Raft<T, unknown>, proposals: readonly (T | undefined)[]): void {
  for (const data of proposals) raft.log.append({ index: raft.log.last + 1, term: raft.term, data });
  replicate(raft, raft.peers, 'entries');
}

/** Makes the member leader. The empty entry lets the leader commit what earlier terms left in its log. */
export function beginTerm(raft: Leader, { nowUs }: RaftClock): void {
  const unknown: Progress = { match: 0, next: raft.log.last + 1, flowing: false, paused: false, heardUs: nowUs };
  const progress = new Map(raft.peers.map((id) => [id, { ...unknown }]));
  const timers = { electionUs: nowUs + ELECTION_US, beatUs: nowUs + HEARTBEAT_US, wokenUs: nowUs };
  Object.assign(raft, { role: 'leader', lead: raft.id, progress }, timers);
  appendAsLeader(raft, [undefined]);
}

/** Sends each follower at most one message. Only a flowing peer is sent another one before it has answered. */
function replicate(raft: Leader, followers: readonly MemberId[], need: Need): void {
  const { log, term, applied } = raft;
  const lastWorthSending = { nothing: -Infinity, entries: log.last, message: Infinity }[need];
  for (const id of followers) {
    const peer = raft.progress.get(id);
    if (!peer || peer.paused || peer.next > lastWorthSending) continue;
    const prevIndex = peer.next - 1;
    const prevTerm = log.termAt(prevIndex);
    if (prevTerm === undefined) {
      send(raft, id, { type: 'raft-snapshot', term, index: applied, indexTerm: log.termAt(applied) ?? 0, data: undefined });
      Object.assign(peer, { next: applied + 1, paused: true });
    } else {
      const entries = log.from(peer.next, MAX_ENTRIES_PER_MESSAGE);
      send(raft, id, { type: 'raft-append', term, prevIndex, prevTerm, entries, commit: raft.committed });
      Object.assign(peer, peer.flowing ? { next: peer.next + entries.length } : { paused: true });
    }
  }
}

/**
 * Raft as a state machine without clock, disk or network, in the manner of etcd-io/raft. `step` handles a message, `tick` handles timeouts,
 * `ready` returns the messages to send and whether to persist, and `nextCommitted` returns entries to apply. Terms, pre-votes, votes,
 * CheckQuorum, replication, ReadIndex and snapshots behave as in etcd. Membership changes and leadership transfer are not modelled.
 */
import { onVote, onVoteResponse, renewLeadership, standForElection } from './election.ts';
import { tickHeartbeat, onHeartbeat } from './heartbeats.ts';
import type { Entry, RaftMessage } from '../../wire/raft.ts';
import { receiveFromLeader } from './follower.ts';
import { onReadIndex, onReadIndexResponse } from './reads.ts';
import { commit, appendAsLeader, hearFromPeer } from './replication.ts';
import { ELECTION_US, HEARTBEAT_US, becomeFollower, isUnsaved, send, waitForLeader } from './state.ts';
import type { MemberId, RaftClock, OutgoingMessage, Raft } from './state.ts';
import { settleTerm } from './terms.ts';

/** Returns the time at which `tick` must next be called. */
export function dueUs({ electionUs, beatUs }: Raft<unknown, unknown>): number {
  return Math.min(electionUs, beatUs);
}

export function tick(raft: Raft<unknown, unknown>, moment: RaftClock): void {
  const { nowUs } = moment;
  if (raft.role !== 'leader') {
    if (nowUs >= raft.electionUs) standForElection(raft, moment);
    return;
  }
  if (nowUs >= raft.electionUs) renewLeadership(raft, moment);
  if (nowUs >= raft.beatUs) tickHeartbeat(raft, moment);
}

/** Proposes entries. They stay queued until there is a leader. */
export function propose<T>(raft: Raft<T, unknown>, data: readonly T[]): void {
  raft.proposals = [...raft.proposals, ...data];
}

/** Handles a message from a peer. Returns true if it is a snapshot that the caller must install. */
export function step<T, S>(raft: Raft<T, S>, from: MemberId, message: RaftMessage<T, S>, moment: RaftClock): boolean {
  if ('term' in message && message.term !== raft.term && !settleTerm(raft, from, message, moment)) return false;
  switch (message.type) {
    case 'raft-append':
    case 'raft-snapshot':
      acceptLeader(raft, from, moment);
      return receiveFromLeader(raft, from, message);
    case 'raft-heartbeat':
      acceptLeader(raft, from, moment);
      onHeartbeat(raft, from, message);
      return false;
    case 'raft-append-response':
    case 'raft-heartbeat-response':
      hearFromPeer(raft, from, message, moment);
      return false;
    case 'raft-vote':
    case 'raft-pre-vote':
      onVote(raft, from, message, moment);
      return false;
    case 'raft-vote-response':
    case 'raft-pre-vote-response':
      onVoteResponse(raft, from, message, moment);
      return false;
    case 'raft-propose':
      propose(raft, message.data);
      return false;
    case 'raft-read-index':
      onReadIndex(raft, from, message);
      return false;
    case 'raft-read-index-response':
      onReadIndexResponse(raft, message);
      return false;
  }
}

/** Accepts the sender as leader of this term. A candidate reverts to follower. */
function acceptLeader(raft: Raft<unknown, unknown>, from: MemberId, moment: RaftClock): void {
  if (raft.role !== 'follower') becomeFollower(raft, raft.term, from, moment);
  raft.lead = from;
  raft.heardUs = moment.nowUs;
  if (!raft.resting) waitForLeader(raft, moment);
}

/**
 * Returns the work to do after `step` or `tick`: send `messages` and, if `write` is set, persist the log and then call `saved`. Proposals
 * made during a disk write are batched into the next write and the next message.
 */
export function takeReady<T, S>(raft: Raft<T, S>): { readonly messages: readonly OutgoingMessage<T, S>[]; readonly write: boolean } {
  flushProposals(raft);
  const write = !raft.writing && isUnsaved(raft);
  if (!raft.writing) {
    if (write) raft.writing = { term: raft.term, vote: raft.vote, last: raft.log.last, out: raft.outAfterSync };
    else raft.out.push(...raft.outAfterSync);
    raft.outAfterSync = [];
  }
  const messages = raft.out;
  raft.out = [];
  return { messages, write };
}

function flushProposals<T, S>(raft: Raft<T, S>): void {
  const { proposals: data, role, lead: to } = raft;
  if (data.length === 0 || to === '' || (role === 'leader' && raft.writing)) return;
  if (role === 'leader') appendAsLeader(raft, data);
  else send(raft, to, { type: 'raft-propose', data });
  raft.proposals = [];
}

/** Marks the disk write in progress as complete. */
export function markPersisted(raft: Raft<unknown, unknown>): void {
  if (!raft.writing) return;
  const { term, vote, last, out } = raft.writing;
  raft.disk = { term, vote, last };
  raft.out.push(...out);
  raft.writing = undefined;
  if (raft.role === 'leader') commit(raft);
}

/** Returns the next entry to apply, which is both committed and persisted locally, or undefined if there is none. */
export function nextCommitted<T, S>(raft: Raft<T, S>): Entry<T> | undefined {
  return raft.applied < Math.min(raft.committed, raft.disk.last) ? raft.log.get(++raft.applied) : undefined;
}

/**
 * Starts or restarts the member from its persisted state. The first election timeout is shortened, so that a new cluster gets a leader
 * quickly (--initial-election-tick-advance).
 */
export function restart(raft: Raft<unknown, unknown>, moment: RaftClock): void {
  const { term, vote, last } = raft.disk;
  raft.log.cut(last + 1);
  raft.writing = undefined;
  raft.out = [];
  raft.outAfterSync = [];
  raft.readable = [];
  raft.proposals = [];
  raft.committed = raft.applied;
  raft.heardUs = -Infinity;
  becomeFollower(raft, term, '', moment);
  raft.vote = vote;
  raft.electionUs -= ELECTION_US - HEARTBEAT_US;
}

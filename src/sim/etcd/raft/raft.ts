/**
 * Raft as a state machine without clock, disk or network, in the manner of etcd-io/raft: `step` takes a message, `tick`
 * the time, and `ready` says what is to be sent and written; what is committed comes out of `nextCommitted`. Terms,
 * pre-votes and votes, CheckQuorum, replication, ReadIndex and snapshots are those of etcd; members do not change, and
 * leadership is not handed over.
 */
import { campaign, checkQuorum, hearsLeader, onVote, onVoteResponse } from './election.ts';
import { beat, onHeartbeat, wake } from './heartbeats.ts';
import type { Entry, RaftAppendResponse, RaftMessage, RaftVoteResponse } from '../../wire/raft.ts';
import { onReadIndex, onReadIndexResponse } from './reads.ts';
import { commit, lead, onAppend, onAppendResponse, onHeartbeatResponse, onSnapshot } from './replication.ts';
import { ELECTION_US, HEARTBEAT_US, becomeFollower, isUnsaved, send, waitForLeader } from './state.ts';
import type { MemberId, Moment, Outgoing, Raft } from './state.ts';

/** When time has something to do here. */
export function dueUs({ electionUs, beatUs }: Raft<unknown, unknown>): number {
  return Math.min(electionUs, beatUs);
}

export function tick(raft: Raft<unknown, unknown>, moment: Moment): void {
  const { nowUs } = moment;
  if (raft.role !== 'leader') {
    if (nowUs >= raft.electionUs) campaign(raft, 'pre-candidate', moment);
    return;
  }
  if (nowUs >= raft.electionUs) checkQuorum(raft, moment);
  if (nowUs >= raft.beatUs) beat(raft, moment);
}

/** Asks for something to be written. Without a leader it waits for one. */
export function propose<T>(raft: Raft<T, unknown>, data: readonly T[]): void {
  raft.proposals = [...raft.proposals, ...data];
}

/** Takes a message of another member; true if it is a snapshot that is to be taken over. */
export function step<T, S>(raft: Raft<T, S>, from: MemberId, message: RaftMessage<T, S>, moment: Moment): boolean {
  if ('term' in message && message.term !== raft.term && !settleTerm(raft, from, message, moment)) return false;
  switch (message.type) {
    case 'raft-append':
      follow(raft, from, moment);
      onAppend(raft, from, message);
      return false;
    case 'raft-heartbeat':
      follow(raft, from, moment);
      onHeartbeat(raft, from, message);
      return false;
    case 'raft-snapshot':
      follow(raft, from, moment);
      return onSnapshot(raft, from, message);
    case 'raft-append-response':
      onAppendResponse(raft, from, message, moment);
      return false;
    case 'raft-heartbeat-response':
      onHeartbeatResponse(raft, from, message, moment);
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

type WithTerm = Extract<RaftMessage<unknown, unknown>, { readonly term: number }>;

/** A message of another term: brings this member into a later one, or is told that its own is over. Returns whether to go on with it. */
function settleTerm(raft: Raft<unknown, unknown>, from: MemberId, message: WithTerm, moment: Moment): boolean {
  const { type, term } = message;
  const asksForVote = type === 'raft-vote' || type === 'raft-pre-vote';
  if (term < raft.term) {
    if (type === 'raft-append' || type === 'raft-heartbeat') {
      const response: RaftAppendResponse = { type: 'raft-append-response', term: raft.term, index: 0, rejected: true };
      send(raft, from, response);
    } else if (type === 'raft-pre-vote') {
      const response: RaftVoteResponse = { type: 'raft-pre-vote-response', term: raft.term, granted: false };
      send(raft, from, response);
    }
    return false;
  }
  if (asksForVote && hearsLeader(raft, moment)) {
    // Somebody no longer hears the leader: it is time for heartbeats.
    if (raft.role === 'leader') wake(raft, moment);
    return false;
  }
  if (type === 'raft-pre-vote' || (type === 'raft-pre-vote-response' && message.granted)) return true;
  const leads = type === 'raft-append' || type === 'raft-heartbeat' || type === 'raft-snapshot';
  becomeFollower(raft, term, leads ? from : '', moment);
  return true;
}

/** A leader of this term has spoken: whoever stood against it has lost. */
function follow(raft: Raft<unknown, unknown>, from: MemberId, moment: Moment): void {
  if (raft.role !== 'follower') becomeFollower(raft, raft.term, from, moment);
  raft.lead = from;
  raft.heardUs = moment.nowUs;
  if (!raft.resting) waitForLeader(raft, moment);
}

/**
 * What is to be done after a message or a moment: send `messages`, and, if `write`, bring the log to the disk and say `saved`
 * then. What is proposed while the disk is busy goes into the next write and the next message together.
 */
export function ready<T, S>(raft: Raft<T, S>): { readonly messages: readonly Outgoing<T, S>[]; readonly write: boolean } {
  place(raft);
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

function place<T, S>(raft: Raft<T, S>): void {
  const { proposals: data, role, lead: to } = raft;
  if (data.length === 0 || to === '' || (role === 'leader' && raft.writing)) return;
  if (role === 'leader') lead(raft, data);
  else send(raft, to, { type: 'raft-propose', data });
  raft.proposals = [];
}

/** The disk has what it was given. */
export function saved(raft: Raft<unknown, unknown>): void {
  if (!raft.writing) return;
  const { term, vote, last, out } = raft.writing;
  raft.disk = { term, vote, last };
  raft.out.push(...out);
  raft.writing = undefined;
  if (raft.role === 'leader') commit(raft);
}

/** The next entry to apply: one that is committed, and on the disk here as well; undefined if there is none. */
export function nextCommitted<T, S>(raft: Raft<T, S>): Entry<T> | undefined {
  return raft.applied < Math.min(raft.committed, raft.disk.last) ? raft.log.get(++raft.applied) : undefined;
}

/**
 * The process begins, or begins anew: all that it has is what the disk has. It stands for election sooner than it later
 * would, so that a new cluster soon has a leader (--initial-election-tick-advance).
 */
export function restart(raft: Raft<unknown, unknown>, moment: Moment): void {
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

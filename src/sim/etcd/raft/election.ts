// Leader election: pre-votes, votes and stepping down (as in etcd-io/raft with PreVote and CheckQuorum).
import type { RaftVote, RaftVoteResponse } from '../../wire/raft.ts';
import { beginTerm } from './replication.ts';
import { ELECTION_US, becomeFollower, quorumOf, send, waitForLeader } from './state.ts';
import type { MemberId, RaftClock, Raft } from './state.ts';

/**
 * Starts an election. The pre-vote phase comes first, so that a partitioned member cannot rejoin with a higher term and depose a healthy
 * leader.
 */
export function campaign(raft: Raft<unknown, unknown>, kind: 'pre-candidate' | 'candidate', moment: RaftClock): void {
  raft.role = kind;
  raft.lead = '';
  raft.resting = false;
  if (kind === 'candidate') {
    raft.term++;
    raft.vote = raft.id;
  }
  raft.votes = new Map([[raft.id, true]]);
  waitForLeader(raft, moment);
  const vote: RaftVote = {
    type: kind === 'candidate' ? 'raft-vote' : 'raft-pre-vote',
    term: kind === 'candidate' ? raft.term : raft.term + 1,
    lastIndex: raft.log.last,
    lastTerm: raft.log.lastTerm,
  };
  for (const peer of raft.peers) send(raft, peer, vote);
}

/** Whether this member has heard from a leader recently enough to ignore vote requests. */
export function hasRecentLeader({ lead, role, resting, heardUs }: Raft<unknown, unknown>, { nowUs }: RaftClock): boolean {
  return lead !== '' && (role === 'leader' || resting || nowUs < heardUs + ELECTION_US);
}

/** Handles a vote request whose term is at least the current one. */
export function onVote(raft: Raft<unknown, unknown>, from: MemberId, vote: RaftVote, moment: RaftClock): void {
  const pre = vote.type === 'raft-pre-vote';
  const free = raft.vote === from || (raft.vote === '' && raft.lead === '') || (pre && vote.term > raft.term);
  const { lastTerm, last } = raft.log;
  const granted = free && (vote.lastTerm > lastTerm || (vote.lastTerm === lastTerm && vote.lastIndex >= last));
  if (granted && !pre) {
    raft.vote = from;
    waitForLeader(raft, moment);
  }
  const response: RaftVoteResponse = {
    type: pre ? 'raft-pre-vote-response' : 'raft-vote-response',
    term: granted ? vote.term : raft.term,
    granted,
  };
  send(raft, from, response);
}

export function onVoteResponse(raft: Raft<unknown, unknown>, from: MemberId, response: RaftVoteResponse, moment: RaftClock): void {
  const awaited = response.type === 'raft-pre-vote-response' ? 'pre-candidate' : 'candidate';
  if (raft.role !== awaited) return;
  raft.votes.set(from, response.granted);
  const granted = [...raft.votes.values()].filter(Boolean).length;
  if (granted >= quorumOf(raft)) {
    if (awaited === 'pre-candidate') campaign(raft, 'candidate', moment);
    else beginTerm(raft, moment);
  } else if (raft.votes.size - granted >= quorumOf(raft)) becomeFollower(raft, raft.term, '', moment);
}

/** Steps down if no quorum has responded within an election timeout, so that an isolated leader stops acting as one. */
export function checkQuorum(raft: Raft<unknown, unknown>, moment: RaftClock): void {
  const { nowUs } = moment;
  let heard = 1;
  for (const progress of raft.progress.values()) {
    if (progress.heardUs > nowUs - ELECTION_US) heard++;
    else progress.flowing = false;
  }
  if (heard < quorumOf(raft)) becomeFollower(raft, raft.term, '', moment);
  else raft.electionUs = nowUs + ELECTION_US;
}

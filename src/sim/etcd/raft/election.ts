// Elections. A member wins two rounds to become leader. The first is a pre-vote, so that a member that cannot win raises nobody's term.
//
// Example: of three members in term 4, one times out and asks for pre-votes for term 5. One grant and its own make a quorum. Only then does
// it enter term 5 and ask for votes.
import type { RaftVote, RaftVoteResponse } from '../../wire/raft.ts';
import { beginTerm } from './replication.ts';
import { ELECTION_US, becomeFollower, quorumOf, send, waitForLeader } from './state.ts';
import type { MemberId, Raft, RaftClock } from './state.ts';

type Member = Raft<unknown, unknown>;

interface Round {
  readonly role: 'pre-candidate' | 'candidate';
  readonly request: RaftVote['type'];
  readonly response: RaftVoteResponse['type'];
  /** Whether the round changes terms and votes. */
  readonly isBinding: boolean;
  readonly onWin: (raft: Member, moment: RaftClock) => void;
}

const VOTE: Round = { role: 'candidate', request: 'raft-vote', response: 'raft-vote-response', isBinding: true, onWin: beginTerm };
const PRE_VOTE: Round = {
  role: 'pre-candidate',
  request: 'raft-pre-vote',
  response: 'raft-pre-vote-response',
  isBinding: false,
  onWin: (raft, moment) => startRound(VOTE, raft, moment),
};

const roundOf = ({ type }: RaftVote | RaftVoteResponse): Round =>
  type === PRE_VOTE.request || type === PRE_VOTE.response ? PRE_VOTE : VOTE;

export function standForElection(raft: Member, moment: RaftClock): void {
  startRound(PRE_VOTE, raft, moment);
}

function startRound(round: Round, raft: Member, moment: RaftClock): void {
  const term = raft.term + 1;
  Object.assign(raft, { role: round.role, lead: '', resting: false, votes: new Map() }, round.isBinding && { term, vote: raft.id });
  waitForLeader(raft, moment);
  for (const peer of raft.peers) send(raft, peer, { type: round.request, term, lastIndex: raft.log.last, lastTerm: raft.log.lastTerm });
  countVote(round, raft, raft.id, true, moment);
}

function countVote(round: Round, raft: Member, voter: MemberId, granted: boolean, moment: RaftClock): void {
  raft.votes.set(voter, granted);
  const alike = [...raft.votes.values()].filter((vote) => vote === granted);
  if (alike.length < quorumOf(raft)) return;
  if (granted) round.onWin(raft, moment);
  else becomeFollower(raft, raft.term, '', moment);
}

export function onVoteResponse(raft: Member, from: MemberId, response: RaftVoteResponse, moment: RaftClock): void {
  const round = roundOf(response);
  if (raft.role === round.role) countVote(round, raft, from, response.granted, moment);
}

/** A member has one vote in each term, and gives it only to a log that is not behind its own. */
export function onVote(raft: Member, from: MemberId, request: RaftVote, moment: RaftClock): void {
  const { isBinding, response } = roundOf(request);
  const isBehind = request.lastTerm === raft.log.lastTerm ? request.lastIndex < raft.log.last : request.lastTerm < raft.log.lastTerm;
  const mayVote = raft.vote === from || (raft.vote === '' && raft.lead === '') || (!isBinding && request.term > raft.term);
  const granted = mayVote && !isBehind;
  if (granted && isBinding) {
    raft.vote = from;
    waitForLeader(raft, moment);
  }
  send(raft, from, { type: response, term: granted ? request.term : raft.term, granted });
}

/** A leader stays leader for another timeout only if it has heard from a quorum during the last one. */
export function renewLeadership(raft: Member, moment: RaftClock): void {
  const silent = [...raft.progress.values()].filter(({ heardUs }) => moment.nowUs - heardUs >= ELECTION_US);
  for (const peer of silent) peer.flowing = false;
  if (1 + raft.progress.size - silent.length >= quorumOf(raft)) raft.electionUs = moment.nowUs + ELECTION_US;
  else becomeFollower(raft, raft.term, '', moment);
}

// A member's handling of a message from another term, as a table by message type.
import type { RaftMessage } from '../../wire/raft.ts';
import { wake } from './heartbeats.ts';
import { ELECTION_US, becomeFollower, send } from './state.ts';
import type { MemberId, Raft, RaftClock } from './state.ts';

type Message = Extract<RaftMessage<unknown, unknown>, { readonly term: number }>;

interface TermRule {
  /** The reply that tells a sender in an older term about the current one. */
  readonly correction?: (term: number) => Message;
  readonly isFromLeader?: true;
  /** A member with a live leader ignores such a request, so that one member with a bad link cannot depose the leader. */
  readonly asksForVote?: true;
}

const rejectAppend = (term: number): Message => ({ type: 'raft-append-response', term, index: 0, rejected: true });

const RULES: Readonly<Partial<Record<Message['type'], TermRule>>> = {
  'raft-append': { isFromLeader: true, correction: rejectAppend },
  'raft-heartbeat': { isFromLeader: true, correction: rejectAppend },
  'raft-snapshot': { isFromLeader: true },
  'raft-vote': { asksForVote: true },
  'raft-pre-vote': { asksForVote: true, correction: (term) => ({ type: 'raft-pre-vote-response', term, granted: false }) },
};

/** A pre-vote and its approval name a term that has not begun. */
const namesFutureTerm = (message: Message): boolean =>
  message.type === 'raft-pre-vote' || (message.type === 'raft-pre-vote-response' && message.granted);

function hasLiveLeader({ lead, role, resting, heardUs }: Raft<unknown, unknown>, { nowUs }: RaftClock): boolean {
  return lead !== '' && (role === 'leader' || resting || nowUs - heardUs < ELECTION_US);
}

/** Returns whether the message is then handled as usual. */
export function settleTerm(raft: Raft<unknown, unknown>, from: MemberId, message: Message, moment: RaftClock): boolean {
  const { correction, isFromLeader, asksForVote } = RULES[message.type] ?? {};
  const isStale = message.term < raft.term;
  const isAccepted = !isStale && !(asksForVote && hasLiveLeader(raft, moment));
  if (isAccepted && !namesFutureTerm(message)) becomeFollower(raft, message.term, isFromLeader ? from : '', moment);
  if (isStale && correction) send(raft, from, correction(raft.term));
  // The asker misses the heartbeats of a leader at rest.
  if (!isStale && !isAccepted && raft.role === 'leader') wake(raft, moment);
  return isAccepted;
}
